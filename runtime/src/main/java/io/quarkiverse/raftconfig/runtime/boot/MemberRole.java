package io.quarkiverse.raftconfig.runtime.boot;

import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;

/** The role of a node that has the log: a voter or a learner. */
record MemberRole(MemberNode node) implements NodeRole {
    @Override
    public void ifMember(Consumer<MemberNode> job) {
        job.accept(node);
    }

    @Override
    public String describeConnections(Set<NodeId> listed) {
        MemberStatus status = node.status();
        return peers(listed, status, true, "Connected: ") + peers(listed, status, false, "Not connected: ");
    }

    private static String peers(Set<NodeId> listed, MemberStatus status, boolean connected, String title) {
        String names = listed.stream()
                .filter(id -> !id.equals(status.identity().nodeId()))
                .filter(id -> connected == status.connected().containsKey(id))
                .map(NodeId::value).collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : title + names + ". ";
    }

    @Override
    public String adviceAfterTimeout(RaftConfigSettings settings) {
        return " Start the nodes that are not connected, check the logs of the others, or set a longer timeout.";
    }

    @Override
    public String adviceAfterLateSetting(Path dataDirectory) {
        return " If this was the first start, empty " + dataDirectory.toAbsolutePath()
                + " before the next one: the node may have founded a cluster without this setting.";
    }

    @Override
    public String adviceAfterFailedStart(StartFailureSuspects suspects) {
        return "correct it through the HTTP API of another replica. If no majority runs, first start a majority with "
                + "QUARKUS_RAFT_CONFIG_STARTUP_VALUES=" + suspects.valuesBefore();
    }

    @Override
    public void checkAtStart(UnreadableSecrets secrets) {
        // A member starts anyway, because only running members can store a lost secret again.
    }

    @Override
    public void startHasEnded(ApplicationReadyPhase application) {
        // A member reports nothing: the others ask it.
    }

    @Override
    public boolean hasWaitedEnough() {
        return false;
    }

    @Override
    public void delayStop(long timeoutMillis, Runnable goOn) {
        node.delayStop(timeoutMillis).thenRun(goOn);
    }
}
