package io.quarkiverse.raftconfig.cli.report;

import java.util.List;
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
        if (application == null) {
            return response;
        }
        Json shortened = response;
        for (String field : List.of("violations", "skipped")) {
            if (response.has(field)) {
                shortened = shortened.with(field, response.list(field).stream().map(it -> withSuggestion(it, prefix)).toList());
            }
        }
        return shortened.replacing(FIELDS, name -> name.startsWith(prefix) ? name.substring(prefix.length()) : name);
    }

    /** The store rejects a name with a profile together with {@code --app}, so the text of a reason must not suggest one. */
    private static Json withSuggestion(Json reason, String prefix) {
        Json arguments = reason.at("arguments");
        String suggested = arguments.text(arguments.has("didYouMean") ? "didYouMean" : "name");
        return !suggested.startsWith(prefix) ? reason
                : reason.replacing(Set.of("message", "reason"),
                        it -> it.replace(suggested, suggested.substring(prefix.length())));
    }
}
