package io.quarkiverse.raftconfig.runtime.boot;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;

import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.feed.FollowerNode;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;

/** The role of a node that follows a store. */
record FollowerRole(FollowerNode node) implements NodeRole {
    @Override
    public void ifMember(Consumer<MemberNode> job) {
    }

    @Override
    public String describeConnections(Set<NodeId> listed) {
        // The settings of a follower list no members.
        return "";
    }

    @Override
    public String adviceAfterTimeout(RaftConfigSettings settings) {
        if (node.isRejected()) {
            String credentials = settings.followToken().isPresent() ? key("follow-token") : "the credentials";
            return " Check " + key("follow") + " and " + credentials + ".";
        }
        return " Check that the store runs, and that " + key("follow")
                + " has its address. To start while the store is down, set " + key("data-dir")
                + " for the last known values, or " + key("startup.mode") + "=best-effort for the deployed ones.";
    }

    @Override
    public String adviceAfterLateSetting(Path dataDirectory) {
        return "";
    }

    @Override
    public String adviceAfterFailedStart(StartFailureSuspects suspects) {
        return "correct it in the store. \"raft-config status\" shows how to roll back";
    }

    @Override
    public void checkAtStart(UnreadableSecrets secrets) {
        secrets.requireNone();
    }

    @Override
    public void startHasEnded(ApplicationReadyPhase application) {
        new ConditionReporter(application, node).start();
        node.workers().execute(application::warmUpChecks);
    }

    @Override
    public boolean hasWaitedEnough() {
        return node.hasWaitedEnough();
    }

    @Override
    public void delayStop(long timeoutMillis, Runnable goOn) {
        node.handOver().whenComplete((done, failure) -> goOn.run());
    }
}
