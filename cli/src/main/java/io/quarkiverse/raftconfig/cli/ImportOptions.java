package io.quarkiverse.raftconfig.cli;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Request;
import picocli.CommandLine.Option;

/** The guards of {@code apply} and {@code promote}. */
final class ImportOptions {
    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Change only the properties below this, such as shop.")
    @Nullable
    String prefix;

    @Option(names = "--mode", paramLabel = "replace|merge", description = "With merge, keep the properties that the source lacks. Default: replace, which removes them, except secrets.")
    String mode = "replace";

    @Option(names = "--max-removals", paramLabel = "COUNT", description = "Reject more removals than this. Default: 5.")
    int removalsMax = 5;

    @Option(names = "--drift", paramLabel = "reject|keep|overwrite", description = "What happens to properties that somebody else has changed, or has overridden for a deployment. Default: reject, which writes nothing.")
    @Nullable
    String drift;

    @Option(names = "--source", paramLabel = "NAME", description = "The name by which the store recognizes earlier changes from the same source.")
    @Nullable
    String source;

    @Option(names = "--skip", paramLabel = "refused", description = "Leave out the properties that can't be stored, and list them.")
    @Nullable
    String skip;

    @Option(names = "--passwords", paramLabel = "secret|readable", description = "How to store the values that contain a password, such as postgres://ann:pw@db.")
    @Nullable
    String passwords;

    Request addTo(Request request, String defaultSource) {
        return request.with("prefix", prefix).with("mode", mode).with("maxRemovals", removalsMax).with("drift", drift)
                .with("source", source == null ? defaultSource : source).with("skip", skip).with("secrets", "missing")
                .with("passwords", passwords);
    }
}
