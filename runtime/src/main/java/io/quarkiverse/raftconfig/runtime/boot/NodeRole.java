package io.quarkiverse.raftconfig.runtime.boot;

import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;

import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;

/**
 * The steps of an application's start and stop that differ between a member and a follower. {@link NodeStart} chooses the
 * role once, so the classes that take these steps don't test for it.
 */
public sealed interface NodeRole permits MemberRole, FollowerRole {
    Node node();

    /** Runs {@code job} now if this node is a member. For jobs that only members have. */
    void ifMember(Consumer<MemberNode> job);

    /** For the message of a start that waits: which of the {@code listed} members are connected. May be empty. */
    String describeConnections(Set<NodeId> listed);

    /** What to do if the start has timed out. */
    String adviceAfterTimeout(RaftConfigSettings settings);

    /** What else to do if the node has started without one of its settings. May be empty. */
    String adviceAfterLateSetting(Path dataDirectory);

    /** What to do if a stored value has prevented the start. */
    String adviceAfterFailedStart(StartFailureSuspects suspects);

    /** @throws ConfigurationException if the application must not start with secrets that this node can't decrypt */
    void checkAtStart(UnreadableSecrets secrets);

    /** Called after the last observer of the application's start. */
    void startHasEnded(ApplicationReadyPhase application);

    /** Whether the node stops waiting for current values, and counts as ready without them. */
    boolean hasWaitedEnough();

    /** Calls {@code goOn} once, on any thread, when the cluster can do without this node or the timeout has passed. */
    void delayStop(long timeoutMillis, Runnable goOn);
}
