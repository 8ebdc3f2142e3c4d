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

import io.quarkiverse.raftconfig.cli.terminal.StreamKind;
import io.quarkiverse.raftconfig.cli.terminal.SystemKeyboard;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;
import picocli.CommandLine;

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
                .setExecutionStrategy(errors).setParameterExceptionHandler(errors).setExecutionExceptionHandler(errors)
                .execute(arguments);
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
        commands.put("plans", PlansCommand::new);
        commands.put("cancel", CancelCommand::new);
        commands.put("watch", WatchCommand::new);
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
