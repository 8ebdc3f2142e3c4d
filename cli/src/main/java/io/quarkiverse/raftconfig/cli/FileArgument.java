package io.quarkiverse.raftconfig.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;

/** A file that a command reads or writes. The name {@code -} stands for standard input or output. */
record FileArgument(Path path) {
    static final FileArgument STANDARD = new FileArgument(Path.of("-"));

    boolean isStandard() {
        return equals(STANDARD);
    }

    byte[] read(CommandContext context) {
        if (isStandard()) {
            return context.readInput();
        }
        try {
            return Files.readAllBytes(path);
        } catch (IOException e) {
            throw CommandFailure.ofFile("read", path, e);
        }
    }

    /** By the extension. */
    String mediaType() {
        if (name().endsWith(".yaml") || name().endsWith(".yml")) {
            return "application/yaml";
        }
        return name().endsWith(".json") ? "application/json" : "text/plain";
    }

    /** Such as {@code .env}, {@code prod.env} or {@code .env.prod}. */
    boolean isEnv() {
        return name().endsWith(".env")
                || (name().startsWith(".env.") && mediaType().equals("text/plain") && !name().endsWith(".properties"));
    }

    private String name() {
        return String.valueOf(path.getFileName()).toLowerCase(Locale.ROOT);
    }
}
