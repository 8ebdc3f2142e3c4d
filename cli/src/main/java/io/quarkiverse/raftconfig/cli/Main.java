package io.quarkiverse.raftconfig.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.terminal.StreamKind;
import io.quarkiverse.raftconfig.cli.terminal.SystemKeyboard;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses the arguments, and runs the command that they name. */
public final class Main {
    private Main() {
    }

    public static void main(String[] arguments) {
        // Picocli would load these classes for converters that no option needs.
        System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
        Terminal terminal = new Terminal(System.in,
                new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8),
                writer(new FileOutputStream(FileDescriptor.err)), new SystemKeyboard(), () -> StreamKind.of(0),
                () -> StreamKind.of(1));
        System.exit(run(terminal, System.getenv(), arguments));
    }

    /** It writes UTF-8 in every locale. */
    private static PrintWriter writer(OutputStream stream) {
        return new PrintWriter(stream, true, StandardCharsets.UTF_8);
    }

    /** Returns the exit code. */
    static int run(Terminal terminal, Map<String, String> environment, String... arguments) {
        if (arguments.length > 0 && arguments[0].equals("help")) {
            return run(terminal, environment,
                    Stream.concat(Stream.of(arguments).skip(1), Stream.of("--help")).toArray(String[]::new));
        }
        return run(terminal, environment, arguments, true);
    }

    private static int run(Terminal terminal, Map<String, String> environment, String[] arguments, boolean mayReorder) {
        CommandContext context = new CommandContext(terminal, environment);
        Map<String, Function<CommandContext, Object>> commands = commands();
        if (arguments.length > 0 && commands.containsKey(arguments[0]) && !arguments[0].equals("completion")) {
            // Reading the annotations of all commands would take most of the time of a run.
            commands.keySet().retainAll(List.of(arguments[0]));
        }
        CommandLine line = new CommandLine(context);
        commands.forEach((name, command) -> line.addSubcommand(name, command.apply(context)));
        ErrorHandler errors = new ErrorHandler(context);
        // Otherwise the value -hello would be the option -h, and the command would succeed without a write.
        line.setPosixClusteredShortOptionsAllowed(false);
        // A value may begin with @, so that is not the name of a file with arguments.
        return line.setExpandAtFiles(false).setOut(writer(terminal.out())).setErr(terminal.err())
                .setExecutionStrategy(errors).setExecutionExceptionHandler(errors)
                .setParameterExceptionHandler((error, given) -> {
                    String[] reordered = mayReorder ? withOptionsBeforeDelimiter(error, List.of(given)) : null;
                    return reordered == null ? errors.handleParseException(error, given)
                            : run(terminal, environment, reordered, false);
                }).execute(arguments);
    }

    /**
     * Allows options after the last parameter, as in {@code set NAME -- -Xmx512m --app orders}. Picocli takes all arguments
     * after {@code --} for parameters, and rejects those that are left over.
     *
     * @return null unless the left-over arguments begin with an option of the command
     */
    private static String @Nullable [] withOptionsBeforeDelimiter(ParameterException error, List<String> arguments) {
        List<String> rest = error instanceof UnmatchedArgumentException unmatched ? unmatched.getUnmatched() : List.of();
        int delimiter = arguments.indexOf("--");
        int start = arguments.size() - rest.size();
        if (rest.isEmpty() || delimiter < 0 || start <= delimiter || !arguments.subList(start, arguments.size()).equals(rest)) {
            return null;
        }
        OptionSpec first = error.getCommandLine().getCommandSpec().optionsMap()
                .get(rest.getFirst().replaceFirst("(?s)=.*", ""));
        // A value that lacks its quotes may end with -h, and the help would succeed without a write.
        return first == null || first.usageHelp() ? null
                : Stream.of(arguments.subList(0, delimiter), rest, arguments.subList(delimiter, start)).flatMap(List::stream)
                        .toArray(String[]::new);
    }

    private static Map<String, Function<CommandContext, Object>> commands() {
        Map<String, Function<CommandContext, Object>> commands = new LinkedHashMap<>();
        commands.put("get", GetCommand::new);
        commands.put("set", SetCommand::new);
        commands.put("unset", UnsetCommand::new);
        commands.put("list", ListCommand::new);
        commands.put("history", HistoryCommand::new);
        commands.put("rollback", RollbackCommand::new);
        commands.put("undo", UndoCommand::new);
        commands.put("restart", RestartCommand::new);
        commands.put("plans", PlansCommand::new);
        commands.put("cancel", CancelCommand::new);
        commands.put("watch", WatchCommand::new);
        commands.put("import", ImportCommand::new);
        commands.put("apply", ApplyCommand::new);
        commands.put("export", ExportCommand::new);
        commands.put("diff", DiffCommand::new);
        commands.put("promote", PromoteCommand::new);
        commands.put("proposals", ProposalsCommand::new);
        commands.put("approve", ApproveCommand::new);
        commands.put("reject", RejectCommand::new);
        commands.put("token", TokenCommand::new);
        commands.put("webhook", WebhookCommand::new);
        commands.put("status", StatusCommand::new);
        commands.put("backup", BackupCommand::new);
        commands.put("restore", RestoreCommand::new);
        commands.put("login", LoginCommand::new);
        commands.put("logout", LogoutCommand::new);
        commands.put("completion", context -> new CompletionCommand());
        return commands;
    }
}
