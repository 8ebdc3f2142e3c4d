package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.api.problems.ProblemView;

/** Ends a command, with a message for the user and an exit code. */
public final class CommandFailure extends RuntimeException {
    private static final char REPLACEMENT = 0xFFFD;

    private final ExitCode exitCode;
    private final List<String> lines;
    private final Json problem;

    public CommandFailure(ExitCode exitCode, String... lines) {
        this(exitCode, List.of(lines), Json.MISSING);
    }

    /** @param problem the response of the store, which is shown before the lines */
    CommandFailure(ExitCode exitCode, List<String> lines, Json problem) {
        super(String.join(" ", lines), null, false, false);
        this.exitCode = exitCode;
        this.lines = List.copyOf(lines);
        this.problem = problem;
    }

    public static CommandFailure usage(String... lines) {
        return new CommandFailure(ExitCode.USAGE, lines);
    }

    /**
     * Rejects text in which Java has replaced bytes that it can't decode.
     *
     * @param what such as {@code An argument}
     */
    public static void throwIfUndecoded(String what, String text) {
        if (text.indexOf(REPLACEMENT) >= 0) {
            throw usage(what + " has characters that the locale lacks. Set LC_ALL=C.UTF-8.");
        }
    }

    /** @param action such as {@code read} */
    public static CommandFailure ofFile(String action, Path file, IOException cause) {
        return ofFile(action, file.toString(), cause);
    }

    /** @param file a path, or {@code standard input} */
    public static CommandFailure ofFile(String action, String file, IOException cause) {
        String reason = switch (cause) {
            case NoSuchFileException _ -> "no such file or directory. Check the path";
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException _ -> "it exists. Choose another name";
            case FileSystemException known -> known.getReason();
            default -> cause.getMessage();
        };
        return usage("Can't " + action + " " + file + ": " + reason + ".");
    }

    /** For input that is too large to be sent. Scripts get the same exit code and type of problem as from a store. */
    public static CommandFailure tooLarge(String file, BoundedInput.TooLarge cause) {
        return new CommandFailure(ExitCode.REJECTED, List.of(),
                Json.of(ProblemView.of("too-large", "A limit is exceeded", HttpURLConnection.HTTP_ENTITY_TOO_LARGE,
                        "Can't send " + file + ": " + cause.getMessage())));
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    public List<String> lines() {
        return lines;
    }

    /** {@link Json#MISSING} unless the store has answered with a problem. */
    public Json problem() {
        return problem;
    }

    /** The same failure, with a way out that is shown after the response of the store. */
    public CommandFailure withHint(String hint) {
        return new CommandFailure(exitCode, Stream.concat(lines.stream(), Stream.of(hint)).toList(), problem);
    }

    /** @param type of a problem, such as {@code not-found} */
    public boolean is(String type) {
        return problem.as(ProblemView.class).is(type);
    }
}
