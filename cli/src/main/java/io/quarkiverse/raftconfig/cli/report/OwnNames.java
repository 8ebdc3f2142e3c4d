package io.quarkiverse.raftconfig.cli.report;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Json;

/** With {@code --app orders}, reports show names as the user has typed them: without {@code %orders.} in front. */
public final class OwnNames {
    private static final Set<String> FIELDS = Set.of("name", "field", "didYouMean", "missingSecrets", "keptSecrets",
            "confirmed",
            "unresolvedVariables");

    private OwnNames() {
    }

    public static String withoutProfile(String name) {
        return name.startsWith("%") ? name.substring(name.indexOf('.') + 1) : name;
    }

    /** @param application null to change nothing */
    public static Json shorten(Json response, @Nullable String application) {
        String prefix = "%" + application + ".";
        return application == null ? response
                : response.replacing(FIELDS, name -> name.startsWith(prefix) ? name.substring(prefix.length()) : name);
    }
}
