package io.quarkiverse.raftconfig.cli;

import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.report.ProblemReport;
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
    @Override
    public int execute(ParseResult parsed) {
        try {
            CommandFailure.throwIfUndecoded("An argument", String.join(" ", parsed.originalArgs()));
        } catch (CommandFailure failure) {
            return report(failure);
        }
        List<CommandLine> commands = parsed.asCommandLineList();
        context.select(commands.get(commands.size() - 1).getCommandSpec());
        return new CommandLine.RunLast().execute(parsed);
    }

    @Override
    public int handleParseException(ParameterException error, String[] arguments) {
        List<String> lines = new ArrayList<>();
        if (error instanceof UnmatchedArgumentException unmatched) {
            lines.add(withoutValues(unmatched));
            unmatched.getSuggestions().stream().limit(1).forEach(it -> lines.add("Did you mean " + it + "?"));
        } else {
            lines.add(error.getMessage() + ".");
        }
        lines.add("See " + error.getCommandLine().getCommandSpec().qualifiedName() + " --help.");
        context.terminal().note(lines);
        return ExitCode.USAGE.number();
    }

    /** Picocli would repeat the arguments, and one of them may be a secret. */
    private static String withoutValues(UnmatchedArgumentException error) {
        String first = error.getUnmatched().isEmpty() ? "" : error.getUnmatched().get(0).replaceFirst("(?s)=.*", "");
        if (first.startsWith("-")) {
            return "Unknown option" + (first.matches("--[a-z-]+") ? " " + first : "")
                    + ". Put -- before a value that begins with a hyphen.";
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
        context.terminal().note(failure.lines());
        if (!failure.problem().isMissing()) {
            context.terminal().note(ProblemReport.of(failure.problem(), context.remedies()));
            context.show(failure.problem(), List::of);
        }
        return failure.exitCode().number();
    }
}
