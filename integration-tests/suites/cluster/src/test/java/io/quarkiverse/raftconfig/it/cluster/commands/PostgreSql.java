package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.SystemCommand;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;

/** A server of PostgreSQL with an empty database. Its clients need a password. Needs its programs on the {@code PATH}. */
final class PostgreSql implements AutoCloseable {
    /** PostgreSQL refuses to run as root. */
    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");
    private static final String AS_OWNER = IS_ROOT ? "setpriv --reuid=65534 --regid=65534 --clear-groups " : "";

    private final int port = Ports.free();
    /** Not in the project, which its owner may be unable to read. The path of a socket must also be short. */
    private final Path directory = Files.createTempDirectory("postgresql");
    private final Shell shell = new Shell(directory);
    private final Process server;

    PostgreSql(Path log) throws IOException {
        shell.set("LC_ALL", "C");
        shell.run((IS_ROOT ? "chown 65534 . && " : "") + AS_OWNER
                + "initdb --no-sync --username=admin --auth-local=trust --auth-host=scram-sha-256 data").success();
        server = shell.start("exec " + AS_OWNER + "postgres -D data -F -h 127.0.0.1 -p " + port + " -k \"$PWD\"", log);
        soon().until(() -> !server.isAlive() || psql("select 1").exitCode() == 0);
    }

    /** Without {@code jdbc:}. */
    String url() {
        return "postgresql://127.0.0.1:" + port + "/postgres";
    }

    /** Runs statements as the administrator, and returns their rows. */
    List<String> execute(String sql) {
        return psql(sql).success().lines().toList();
    }

    /** The users that have a connection, except the administrator. */
    List<String> connectedUsers() {
        return execute("select distinct usename from pg_stat_activity where client_addr is not null and usename is not null");
    }

    private Shell.Run psql(String sql) {
        shell.set("SQL", sql);
        return shell.run("psql -XAtq -h \"$PWD\" -p " + port + " -U admin -d postgres -c \"$SQL\"");
    }

    @Override
    public void close() {
        if (server.isAlive()) {
            // After SIGTERM, it would wait for its clients.
            SystemCommand.run(server.toHandle(), "kill", "-INT");
            soon().until(() -> !server.isAlive());
        }
        Cluster.delete(directory);
    }
}
