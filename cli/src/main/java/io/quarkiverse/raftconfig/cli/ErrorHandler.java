package io.quarkiverse.raftconfig.cli;

import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.cli.client.BoundedInput;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.report.ProblemReport;
import io.quarkiverse.raftconfig.cli.terminal.StreamKind;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Turns everything that can go wrong in a run into a message and an exit code. */
record ErrorHandler(
        CommandContext context) implements IExecutionStrategy, IParameterExceptionHandler, IExecutionExceptionHandler {
    /** The commands of similar tools, with ours. */
    private static final Map<String, String> SYNONYMS = Map.of("delete", "unset", "del", "unset", "rm", "unset", "remove",
            "unset", "put", "set", "write", "set", "read", "get", "ls", "list");

    @Override
    public int execute(ParseResult parsed) {
        List<CommandLine> commands = parsed.asCommandLineList();
        try {
            CommandFailure.throwIfUndecoded("An argument", String.join(" ", parsed.originalArgs()));
            context.select(commands.getLast().getCommandSpec());
        } catch (CommandFailure failure) {
            return report(failure);
        }
        if (commands.stream().anyMatch(CommandLine::isUsageHelpRequested)) {
            HelpLayout.apply(commands.getFirst());
        }
        int exitCode;
        try {
            exitCode = new CommandLine.RunLast().execute(parsed);
        } catch (OutOfMemoryError e) {
            return report(outOfMemory());
        }
        // The reader of a pipe, such as head, may end when it has what it wants.
        boolean isOutputLost = context.terminal().isClosed() && context.terminal().outputKind().get() != StreamKind.PIPE;
        return isOutputLost ? report(lostOutput()) : context.doubts().isEmpty() ? exitCode : notInUse();
    }

    /** Also with {@code --json} this is a note, because standard output already has the response. */
    private int notInUse() {
        List<String> reasons = context.unshownDoubts();
        context.terminal().note("The store has accepted the write, but not all instances are known to use its values"
                + (reasons.isEmpty() ? "." : ":"));
        reasons.forEach(it -> context.terminal().note("! " + it));
        return ExitCode.NOT_IN_USE.number();
    }

    /** The input itself has fitted into the heap, but not what the command makes of it, such as a table. */
    private CommandFailure outOfMemory() {
        String reason = BoundedInput.exceedsHeap("The input or the response").getMessage() + ".";
        return context.hasWritten()
                ? new CommandFailure(ExitCode.OUTCOME_UNKNOWN, "The store has accepted the request.", reason)
                : CommandFailure.usage(reason);
    }

    private CommandFailure lostOutput() {
        return context.hasWritten()
                ? new CommandFailure(ExitCode.OUTCOME_UNKNOWN,
                        "The store has accepted the request, but its response can't be printed: standard output is closed or its disk is full.")
                : CommandContext.incompleteOutput();
    }

    @Override
    public int handleParseException(ParameterException error, String[] arguments) {
        List<String> lines = new ArrayList<>();
        if (error instanceof UnmatchedArgumentException unmatched) {
            lines.add(withoutValues(unmatched, arguments));
            Stream.concat(synonym(unmatched), unmatched.getSuggestions().stream()).limit(1)
                    .forEach(it -> lines.add("Did you mean " + it + "?"));
        } else {
            lines.add(error.getMessage() + ".");
        }
        lines.add("See " + error.getCommandLine().getCommandSpec().qualifiedName() + " --help.");
        context.terminal().note(lines);
        return ExitCode.USAGE.number();
    }

    private static Stream<String> synonym(UnmatchedArgumentException error) {
        boolean isOfRoot = error.getCommandLine().getParent() == null;
        return error.getUnmatched().stream().limit(isOfRoot ? 1 : 0).flatMap(it -> Stream.ofNullable(SYNONYMS.get(it)));
    }

    /** Picocli would repeat the arguments, and one of them may be a secret. */
    private static String withoutValues(UnmatchedArgumentException error, String[] arguments) {
        String first = error.getUnmatched().isEmpty() ? "" : error.getUnmatched().getFirst().replaceFirst("(?s)=.*", "");
        boolean hasDelimiter = List.of(arguments).contains("--");
        if (first.startsWith(hasDelimiter ? "--" : "-")) {
            return "Unknown option" + (first.matches("--[a-z-]+") ? " " + first : "") + "."
                    + (hasDelimiter ? "" : " Put -- before a value that begins with a hyphen.");
        }
        return error.getCommandLine().getSubcommands().isEmpty() ? "Too many arguments. Put a value with spaces in quotes."
                : "Unknown command.";
    }

    @Override
    public int handleExecutionException(Exception error, CommandLine line, ParseResult parsed) {
        if (error instanceof CommandFailure failure) {
            return report(failure);
        } else if (error instanceof InvalidPathException) {
            return report(
                    CommandFailure.usage("The path of a file has invalid characters. Correct it, or set LC_ALL=C.UTF-8."));
        }
        error.printStackTrace(context.terminal().err());
        return ExitCode.BUG.number();
    }

    private int report(CommandFailure failure) {
        if (!failure.problem().isMissing()) {
            context.terminal().note(ProblemReport.of(failure.problem(), context.application, context.remedies()));
            context.show(failure.problem(), List::of);
        }
        context.terminal().note(failure.lines());
        return failure.exitCode().number();
    }
}
