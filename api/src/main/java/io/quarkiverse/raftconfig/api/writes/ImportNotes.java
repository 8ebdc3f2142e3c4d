package io.quarkiverse.raftconfig.api.writes;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.ReasonView;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;

/** What an import reports besides its changes. A list is null if the request has not asked for it. */
public record ImportNotes(
        @Nullable List<Skipped> skipped,
        @IfAny List<String> keptSecrets,
        @IfAny List<String> unresolvedVariables,
        @Nullable List<DriftView> drift,
        @Nullable List<String> confirmed,
        @IfAny List<String> missingSecrets) {

    public record Skipped(String name, String reason, @Inline ReasonView details) {
    }
}
