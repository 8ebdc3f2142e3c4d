package io.quarkiverse.raftconfig.cli;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Request;
import picocli.CommandLine.Option;

/** The options that say which state of the properties is read. */
final class ReadOptions {
    @Option(names = "--local", description = "Read what one node has, also without a leader.")
    boolean isLocal;

    @Option(names = "--revision", paramLabel = "REVISION", description = "Read this older revision.")
    @Nullable
    Long revision;

    Request addTo(Request request) {
        return request.with("consistency", isLocal ? "local" : null).with("revision", revision);
    }
}
