package io.quarkiverse.raftconfig.cli;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Request;
import picocli.CommandLine.Option;

/** The options that say when the change of one property begins and ends. */
final class PlanOptions {
    @Option(names = "--at", paramLabel = "TIME", description = "Make the change later: at a time such as 2999-01-01T00:00:00Z, or after a duration such as 8h.")
    @Nullable
    String at;

    @Option(names = { "--for",
            "--until" }, paramLabel = "TIME", description = "Restore the earlier value after a duration such as 10m, or at a time.")
    @Nullable
    String until;

    Request addTo(Request request) {
        return request.with("at", at).with("until", until);
    }
}
