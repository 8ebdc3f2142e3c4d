package io.quarkiverse.raftconfig.tool;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * The parsed command line of {@link RaftConfigTool}.
 *
 * @param nodeId the node that the directory should belong to; null for {@code verify}
 * @param address the new address of the node; null to keep the old one
 * @param backup the target of the backup; null for a directory beside the data directory
 */
record ToolArguments(Command command, Path directory, @Nullable NodeId nodeId, @Nullable String address, @Nullable Path backup,
        boolean confirmed) {

    static final String USAGE = """
            usage: verify DATA-DIR
                   recover DATA-DIR --node-id ID [--address HOST:PORT] [--backup DIRECTORY] [--yes]
                   token
                   check EXPORT

            verify   checks the data directory of a node that is not running, and changes nothing.
            recover  founds a new cluster with one member from it. Use it only if the majority of the old cluster is lost
                     for good. Without --yes it prints what it would do and what may be lost, and changes nothing.
            token    prints the shared token, with which any application can read all properties (quarkus.raft-config.follow-token).
                     It reads the secret of the nodes from the environment variable QUARKUS_RAFT_CONFIG_PEER_SECRET.
            check    says whether this build would start with the values in EXPORT, a .properties file of raft-config export, or
                     - for standard input. It uses the profile and the variables of this process, and starts nothing.

            exit codes: 0 intact, or done; 1 damaged; 2 wrong arguments; 3 missing, in use, or written by a later version;
                        4 rejected, nothing was changed; 5 the start would fail; 6 the release was not checked""";

    enum Command {
        VERIFY,
        RECOVER
    }

    /** The command line is invalid. */
    static final class WrongException extends Exception {
        WrongException(String message) {
            super(message);
        }
    }

    /**
     * Whether the command line asks for a follow token. That command has no arguments: other users of the machine could see a
     * secret there.
     */
    static boolean wantToken(String[] args) throws WrongException {
        String name = args.length == 0 ? null : args[0];
        if (!"token".equals(name)) {
            return false;
        } else if (args.length > 1) {
            throw new WrongException("token has no arguments. Set the secret as the environment variable "
                    + RaftConfigTool.SECRET + ".");
        }
        return true;
    }

    /** The argument of {@code check}; null for another command. */
    static @Nullable String exportToCheck(String[] args) throws WrongException {
        String name = args.length == 0 ? null : args[0];
        if (!"check".equals(name)) {
            return null;
        } else if (args.length != 2 || args[1].startsWith("--")) {
            throw new WrongException("check has one argument: the export. Give the profile and other settings as at a start, "
                    + "for instance in the environment variable QUARKUS_PROFILE.");
        }
        return args[1];
    }

    static ToolArguments of(String[] args) throws WrongException {
        Queue<String> left = new ArrayDeque<>(List.of(args));
        Command command = command(left.poll());
        Path directory = path(left.poll(), "the data directory");
        NodeId nodeId = null;
        String address = null;
        Path backup = null;
        boolean confirmed = false;
        while (!left.isEmpty()) {
            String option = left.remove();
            if (command == Command.VERIFY) {
                throw new WrongException("verify has no option " + option + ".");
            }
            switch (option) {
                case "--node-id" -> nodeId = nodeId(left.poll());
                case "--address" -> address = address(left.poll());
                case "--backup" -> backup = path(left.poll(), option);
                case "--yes" -> confirmed = true;
                default -> throw new WrongException("There is no option " + option + ".");
            }
        }
        if (command == Command.RECOVER && nodeId == null) {
            throw new WrongException("--node-id is missing: the node whose data directory this is.");
        }
        return new ToolArguments(command, directory, nodeId, address, backup, confirmed);
    }

    private static Command command(@Nullable String name) throws WrongException {
        if ("verify".equals(name)) {
            return Command.VERIFY;
        } else if ("recover".equals(name)) {
            return Command.RECOVER;
        }
        throw new WrongException(name == null ? "No command was given." : "There is no command " + name + ".");
    }

    private static Path path(@Nullable String value, String of) throws WrongException {
        if (value == null || value.isEmpty() || value.startsWith("--")) {
            throw new WrongException("The path of " + of + " is missing.");
        }
        try {
            return Path.of(value);
        } catch (InvalidPathException e) {
            throw new WrongException(value + " is not a valid path.");
        }
    }

    private static NodeId nodeId(@Nullable String value) throws WrongException {
        if (value == null || !NodeId.isValid(value)) {
            throw new WrongException("--node-id must be the id of a node, not " + value + ".");
        }
        return new NodeId(value);
    }

    private static String address(@Nullable String value) throws WrongException {
        if (value == null || !HostAndPort.isValid(value)) {
            throw new WrongException("--address must be host:port, with an IPv6 address in brackets, not " + value + ".");
        }
        return value;
    }
}
