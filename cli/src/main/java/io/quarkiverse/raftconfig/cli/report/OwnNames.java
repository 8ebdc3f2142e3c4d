package io.quarkiverse.raftconfig.cli.report;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.ReasonView;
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

    static String shorten(String name, String application) {
        String prefix = "%" + application + ".";
        return name.startsWith(prefix) ? name.substring(prefix.length()) : name;
    }

    /** @param application null to change nothing */
    public static Json shorten(Json response, @Nullable String application) {
        return application == null ? response : response.replacing(FIELDS, name -> shorten(name, application));
    }

    /**
     * The store rejects a name with a profile together with {@code --app}, so the text of a reason must not suggest one.
     *
     * @param reason with the names that {@link #shorten(Json, String)} has left
     */
    static String inMessage(String message, ReasonView reason, @Nullable String application) {
        Object suggested = reason.arguments().getOrDefault("didYouMean", reason.arguments().get("name"));
        return application == null || suggested == null ? message
                : message.replace("%" + application + "." + suggested, suggested.toString());
    }
}
