package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.raft.NodeId;

/** Writes one value after another, through leaders and followers, without retries. */
final class SteadyWriter {
    private final VirtualCluster cluster;
    private final NodeId through;
    private final List<String> acknowledged = new ArrayList<>();
    final List<RequestFailure> failures = new ArrayList<>();
    long longestMillis;
    private int count;
    private boolean stopped;

    SteadyWriter(VirtualCluster cluster, NodeId through) {
        this.cluster = cluster;
        this.through = through;
        next();
    }

    private void next() {
        if (stopped) {
            return;
        }
        String name = "w" + count++;
        long begunAt = cluster.time().nowMillis();
        cluster.put(through, name, "v").whenComplete((outcome, failure) -> {
            longestMillis = Math.max(longestMillis, cluster.time().nowMillis() - begunAt);
            if (failure == null) {
                acknowledged.add(name);
            } else if (RequestFailedException.cause(failure) instanceof RequestFailedException failed) {
                failures.add(failed.kind());
            }
            cluster.time().schedule(1_000, this::next);
        });
    }

    /** All that was acknowledged is on each of {@code nodes}. */
    void check(List<NodeId> nodes) {
        stopped = true;
        cluster.time().passMillis(500);
        assertThat(failures).isEmpty();
        assertThat(acknowledged).isNotEmpty();
        for (NodeId node : nodes) {
            for (String name : acknowledged) {
                assertThat(cluster.value(node, name)).as(name + " on " + node).isEqualTo("v");
            }
        }
    }
}
