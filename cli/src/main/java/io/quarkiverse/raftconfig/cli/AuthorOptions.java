package io.quarkiverse.raftconfig.cli;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Request;
import picocli.CommandLine.Option;

/** The options of a write that the caller is the author of, unlike an approval. */
final class AuthorOptions {
    @Option(names = { "-m", "--comment" }, paramLabel = "TEXT", description = "Why you make the change, for the history.")
    @Nullable
    String comment;

    @Option(names = "--approval", paramLabel = "none", description = "Write without a second person. For administrators, with --comment.")
    @Nullable
    String approval;

    Request addTo(Request request) {
        return request.with("comment", comment).with("approval", approval);
    }
}
