package io.quarkiverse.raftconfig.fleet.followers;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.restarts.ExitOrder;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;

/**
 * A request from a follower to the members, or, for {@link Check} and {@link RollCall}, the other way. Each is safe to repeat,
 * but see {@link Check#isRepeatable}.
 */
public sealed interface FeedRequest {
    /**
     * @param cluster of the state in which the write began. Its session belongs to this cluster: a member of another one can't
     *        recognize a copy, so it answers that the outcome is unknown
     * @param command an encoded {@code Command}, in a session or with an idempotency key
     * @param isCopy whether it was sent before: then it may have been made, even if this member rejects it
     * @param isRehearsed whether the applications are to rehearse it. False for a repair, with {@code broken=accept}, and from
     *        the previous release, whose callers could not overrule a rehearsal
     * @param checkedRevision of the state in which the follower has looked for other forms of its lists and maps. It is
     *        {@link #NOT_CHECKED} from the previous release, which does not look for them
     */
    record Write(ClusterId cluster, Bytes command, boolean isCopy, boolean isRehearsed, long checkedRevision)
            implements
                FeedRequest {

        public static final long NOT_CHECKED = -1;

        /** Follows each name in front of the author: the application of a holder, and the node-id of a follower. */
        public static final char NAME_END = '/';

        public Write(ClusterId cluster, Bytes command) {
            this(cluster, command, false);
        }

        public Write(ClusterId cluster, Bytes command, boolean isCopy) {
            this(cluster, command, isCopy, false);
        }

        public Write(ClusterId cluster, Bytes command, boolean isCopy, boolean isRehearsed) {
            this(cluster, command, isCopy, isRehearsed, NOT_CHECKED);
        }
    }

    /**
     * Which revision does a linearizable read need?
     *
     * @param command what a dry run would write, as in {@link Write}: the request fails if members would reject it. Null for
     *        any other read
     * @param isRehearsed as in {@link Write}
     */
    record Read(@Nullable Bytes command, boolean isRehearsed) implements FeedRequest {

        public Read(@Nullable Bytes command) {
            this(command, false);
        }
    }

    /**
     * What does this build say about values, or about its schema? Only asked if it was announced by {@link FeedFrame.Builds}.
     *
     * @param checkRequest null if its topic is unknown to this node, or to one that has passed it on
     */
    record Check(ApplicationBuild build, @Nullable CheckRequest checkRequest) implements FeedRequest {

        /** False if a second instance must not be asked, because a database counts failed logins. */
        public boolean isRepeatable() {
            return checkRequest == null || checkRequest.topic() != CheckRequest.Topic.LOGIN;
        }
    }

    /**
     * Answered when all followers that are connected now use this revision, or shortly before the timeout. A source passes it
     * down to those that have announced {@link BuildConstraints}, because the others still start.
     */
    record Await(long revision) implements FeedRequest {
        /** How long to wait, so that the answer arrives within {@code timeoutMillis}. */
        public static long shorter(long timeoutMillis) {
            return timeoutMillis - timeoutMillis / 10;
        }
    }

    /**
     * Asks each instance of an application for its state, after it has obeyed its orders.
     *
     * @param revision that the instances are to use
     */
    record RollCall(String application, long revision, List<ExitOrder> orders) implements FeedRequest {

        public RollCall {
            orders = List.copyOf(orders);
        }

        /** Only asks for the health, and changes nothing. No restart has this revision, because an empty store needs none. */
        public static RollCall look(String application) {
            return new RollCall(application, 0, List.of());
        }

        public boolean isLook() {
            return revision == 0 && orders.isEmpty();
        }
    }
}
