package io.quarkiverse.raftconfig.fleet.followers;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;

/**
 * Decodes the command in a {@link FeedRequest}, before any rule looks at it. The APIs of a follower have lower limits than
 * these, but a follower may be faulty or compromised, and every member would keep what it sends.
 */
public final class FollowerCommand {

    /** Of the compares, and of the changes of each branch. A change of five bytes takes a hundred when it is decoded. */
    static final int COUNT_MAX = 100_000;

    /** With room for what the store adds: a plan and a proposal to a name, and the caller and its application to a key. */
    static final int NAME_LENGTH_MAX = 1_024;
    static final int COMMENT_LENGTH_MAX = 2 * WriteOptions.COMMENT_LENGTH_MAX;

    private FollowerCommand() {
    }

    /** @throws MalformedStateException if these are not the bytes of a command, or it exceeds a limit */
    public static Command decode(byte[] bytes) {
        Command command = CommandCodec.decode(bytes, COUNT_MAX);
        Command inner = command instanceof SessionCommand inSession ? inSession.write() : command;
        if (inner instanceof StampedCommand write) {
            requireShort(write.by(), NAME_LENGTH_MAX);
            requireShort(write.idempotencyKey(), NAME_LENGTH_MAX);
            requireShort(write.expectedPrefix(), NAME_LENGTH_MAX);
        }
        if (inner instanceof Transaction transaction) {
            requireShort(transaction.comment(), COMMENT_LENGTH_MAX);
            transaction.compares().forEach(it -> requireShort(it.name(), NAME_LENGTH_MAX));
            transaction.allChanges().forEach(it -> requireShort(it.name(), NAME_LENGTH_MAX));
        } else if (inner instanceof Rollback rollback) {
            requireShort(rollback.comment(), COMMENT_LENGTH_MAX);
            requireShort(rollback.prefix(), NAME_LENGTH_MAX);
        }
        return command;
    }

    private static void requireShort(@Nullable String text, int lengthMax) {
        if (text != null && text.length() > lengthMax) {
            throw new MalformedStateException(
                    "a text of " + text.length() + " characters; at most " + lengthMax + " are allowed");
        }
    }
}
