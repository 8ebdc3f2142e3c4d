package io.quarkiverse.raftconfig.cli;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;

/**
 * Where a file is in its Git repository.
 *
 * @param path from the root of the repository, with percent-encoding; only the name of a file outside of a repository
 * @param commit that is checked out, with {@code -dirty} if the file differs from it; null if there is none
 */
record GitFile(String path, @Nullable String commit) {

    /** @param hasSource whether the user has named the source, so that the path does not matter */
    static GitFile of(Path file, boolean hasSource) {
        String name = String.valueOf(file.getFileName());
        String directory = String.valueOf(file.toAbsolutePath().getParent());
        Optional<String> prefix = git(directory, "rev-parse", "--show-prefix");
        if (prefix.isEmpty() && !hasSource) {
            requireNoRepository(file.toAbsolutePath().normalize());
        }
        String path = prefix.orElse("") + name;
        String commit = git(directory, "rev-parse", "--short", "HEAD").map(
                it -> git(directory, "status", "--porcelain", "--ignored", "--untracked-files", "--", name)
                        .equals(Optional.of(""))
                                ? it
                                : it + "-dirty")
                .orElse(null);
        return new GitFile(encoded(path), commit);
    }

    /** Otherwise the file would have another source than in a run with Git, and each would take the other for drift. */
    private static void requireNoRepository(Path file) {
        for (Path root = file.getParent(); root != null; root = root.getParent()) {
            if (Files.exists(root.resolve(".git"))) {
                throw CommandFailure.usage(
                        "The file is in the Git repository " + root + ", but Git is missing, or refuses that directory.",
                        "Make git status work there (see safe.directory), or add: --source "
                                + encoded(root.relativize(file).toString().replace(File.separatorChar, '/')));
            }
        }
    }

    private static String encoded(String path) {
        return URLEncoder.encode(path, StandardCharsets.UTF_8).replace("%2F", "/");
    }

    /** Empty if Git fails, or is not installed. */
    private static Optional<String> git(String directory, String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "-C", directory));
        command.addAll(List.of(arguments));
        try {
            Process git = new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();
            String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return git.onExit().join().exitValue() == 0 ? Optional.of(output.strip()) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
