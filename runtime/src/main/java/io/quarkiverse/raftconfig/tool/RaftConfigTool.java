package io.quarkiverse.raftconfig.tool;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.disk.mapdb.MapDbAvailability;
import io.quarkiverse.raftconfig.cluster.disk.mapdb.OfflineStore;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.cluster.wire.tls.SharedFollowerToken;
import io.quarkiverse.raftconfig.properties.secrets.SharedSecret;
import io.quarkiverse.raftconfig.tool.ToolArguments.WrongException;
import io.quarkus.runtime.configuration.ConfigurationException;

/**
 * The offline command line:
 *
 * <pre>
 * java -cp 'quarkus-app/lib/main/*:quarkus-app/lib/boot/*' io.quarkiverse.raftconfig.tool.RaftConfigTool verify DATA-DIR
 * ./shop-runner raft-config-tool verify DATA-DIR
 * java -jar quarkus-app/quarkus-run.jar raft-config-tool check EXPORT
 * </pre>
 *
 * Its exit codes are {@link #DONE} to {@link #NOT_CHECKED}.
 */
public final class RaftConfigTool {
    /** The directory is valid, the new cluster was founded, the token was printed, or the release can start. */
    static final int DONE = 0;
    /** The directory is damaged. */
    static final int DAMAGED = 1;
    /** The command line is invalid, or the secret for a token is missing. */
    static final int WRONG_ARGUMENTS = 2;
    /** The directory does not exist, has no data, is in use or was written by a later version, or the disk fails. */
    static final int UNUSABLE = 3;
    /** Nothing was changed: {@code --yes} is missing, or the directory can't be recovered from. */
    static final int REFUSED = 4;
    /** The start of the release would fail. Java and Quarkus end with 1 for any failure, so this is another code. */
    static final int WOULD_FAIL = 5;
    /** The release could not be checked. */
    static final int NOT_CHECKED = 6;

    /** As a node reads the setting {@code peer.secret}. */
    static final String SECRET = "QUARKUS_RAFT_CONFIG_PEER_SECRET";

    private RaftConfigTool() {
    }

    public static void main(String[] args) {
        // System.exit uses a logger, and JBoss LogManager prints an error unless this property names it as the log manager.
        System.getProperties().putIfAbsent("java.util.logging.manager", "org.jboss.logmanager.LogManager");
        System.exit(run(args));
    }

    /** Outside of the packaged application. Returns the exit code. */
    public static int run(String[] args) {
        return run(args, null);
    }

    /**
     * Returns the exit code.
     *
     * @param application checks itself against an export; null outside of the packaged application
     */
    public static int run(String[] args, @Nullable Function<ExportFile, ReleaseReport> application) {
        int code = run(args, application, System.getenv(), System.out, System.err);
        System.out.flush();
        System.err.flush();
        return code;
    }

    /**
     * Returns the exit code.
     *
     * @param environment variables, by name
     */
    static int run(String[] args, @Nullable Function<ExportFile, ReleaseReport> application, Map<String, String> environment,
            PrintStream out, PrintStream err) {
        try {
            if (ToolArguments.wantToken(args)) {
                printToken(environment.get(SECRET), out);
                return DONE;
            }
            String export = ToolArguments.exportToCheck(args);
            if (export != null) {
                return check(export, application, out, err);
            }
            ToolArguments arguments = ToolArguments.of(args);
            if (MapDbAvailability.IS_MISSING) {
                err.println(MapDbAvailability.HOW_TO_ADD + ", or use the tool of a member.");
                return UNUSABLE;
            } else if (arguments.command() == ToolArguments.Command.VERIFY) {
                verify(arguments, out);
            } else {
                ClusterRecovery.run(arguments, Instant.now(), out);
            }
            return DONE;
        } catch (WrongException e) {
            err.println(e.getMessage());
            err.println(ToolArguments.USAGE);
            return WRONG_ARGUMENTS;
        } catch (StoreDamagedException e) {
            err.println(e.getMessage());
            return DAMAGED;
        } catch (ClusterRecovery.RefusedException e) {
            err.println(e.getMessage());
            return REFUSED;
        } catch (IllegalStateException e) {
            err.println(e.getMessage());
            return UNUSABLE;
        } catch (IOException | UncheckedIOException e) {
            err.println("The disk failed: " + e.getClass().getSimpleName() + ": " + e.getMessage()
                    + ". The directory is intact: unchanged, or recovered completely. Run verify to see which.");
            return UNUSABLE;
        }
    }

    /** For a command line that has the {@code name} of this tool in another place than it belongs. Returns the exit code. */
    public static int rejectMisplaced(String name) {
        System.err.println(name + " must be the first argument, so put options such as -D before -jar. If the application has "
                + "its own main method, that method must pass its arguments to Quarkus.run.");
        return WRONG_ARGUMENTS;
    }

    private static int check(String file, @Nullable Function<ExportFile, ReleaseReport> application, PrintStream out,
            PrintStream err) throws WrongException {
        ExportFile export = ExportFile.read(file, System.in);
        if (application == null) {
            throw new WrongException("check needs the application itself. Run: java -jar quarkus-app/quarkus-run.jar "
                    + "raft-config-tool check EXPORT");
        }
        try {
            ReleaseReport report = application.apply(export);
            report.print(out);
            return report.preventsStart() ? WOULD_FAIL : DONE;
        } catch (ConfigurationException e) {
            err.println("The release was not checked. " + e.getMessage());
        } catch (RuntimeException | LinkageError e) {
            // Its message may contain a value.
            err.println("The release was not checked, because its configuration can't be read: " + e.getClass().getName());
            Stream.of(e.getStackTrace()).forEach(it -> err.println("\tat " + it));
        }
        return NOT_CHECKED;
    }

    private static void verify(ToolArguments arguments, PrintStream out) throws IOException {
        try (OfflineStore store = OfflineStore.openReadOnly(arguments.directory())) {
            DataDirectoryReport.of(arguments.directory(), store).print(out);
        }
        out.println(
                "Intact: image, journal, every record and the snapshot match their checksums, and all entries can be applied.");
    }

    /** Prints the shared token, and nothing else. */
    private static void printToken(@Nullable String setting, PrintStream out) throws WrongException {
        if (setting == null || setting.isBlank()) {
            throw new WrongException("The environment variable " + SECRET + " is not set. Set it to the secret of the nodes "
                    + "that are to be followed.");
        }
        List<String> problems = new ArrayList<>();
        String secret = SharedSecret.checked(SECRET, setting, (name, problem) -> problems.add(name + " " + problem + "."));
        if (!problems.isEmpty()) {
            throw new WrongException(problems.getFirst());
        }
        out.println(SharedFollowerToken.of(secret).text());
    }
}
