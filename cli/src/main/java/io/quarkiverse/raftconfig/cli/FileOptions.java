package io.quarkiverse.raftconfig.cli;

import java.nio.file.Path;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Body;
import io.quarkiverse.raftconfig.cli.client.Request;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The file of {@code apply} and {@code import}, and how the store reads it. */
final class FileOptions {
    @Parameters(paramLabel = "FILE", description = "A .properties, .yaml, .json or .env file, or ConfigMaps. - is standard input.")
    Path path = Path.of("");

    @Option(names = "--format", paramLabel = "FORMAT", description = "properties, yaml, json, env or flagd. Default: the extension of the file.")
    @Nullable
    String format;

    @Option(names = "--profile", paramLabel = "PROFILES", description = "The profiles of the file whose values apply. Default with --app: prod.")
    @Nullable
    String profile;

    Body content(CommandContext context) {
        return new FileArgument(path).body(context, FileArgument.TEXT_BYTES_MAX);
    }

    /** @param hasSource whether the user has named the source, so that the path does not matter */
    GitFile origin(boolean hasSource) {
        return new FileArgument(path).isStandard() ? new GitFile("standard-input", null) : GitFile.of(path, hasSource);
    }

    Request request(CommandContext context, Body content, GitFile origin) {
        FileArgument file = new FileArgument(path);
        return context.request("POST", "import").body(file.mediaType(), content)
                .with("format", format == null && file.isEnv() ? "env" : format).with("profile", profile)
                .with("commit", origin.commit());
    }
}
