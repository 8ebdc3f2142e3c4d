package io.quarkiverse.raftconfig.cli;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Request;
import picocli.CommandLine.Option;

/** The options of every write of properties. */
final class WriteOptions {
    @Option(names = "--dry-run", description = "Check the change and show it, but don't make it.")
    boolean isDryRun;

    @Option(names = "--force", description = "Write even if an application that reads the values is down, or too slow to check them.")
    boolean isForced;

    @Option(names = "--await", description = "Wait until the running instances use the change, and list those that don't.")
    boolean awaits;

    @Option(names = "--unreadable", paramLabel = "accept", description = "Encrypt a secret although a running application lacks the key. For administrators.")
    @Nullable
    String unreadable;

    /** A dry run has no idempotency key, because it changes nothing. */
    Request addTo(Request request, boolean asDryRun) {
        request.with("unchecked", isForced ? "accept" : "reject").with("unreadable", unreadable).dryRun(asDryRun);
        return asDryRun ? request : request.with("await", awaits ? "applied" : null).idempotent();
    }
}
