package io.quarkiverse.raftconfig.runtime.boot;

import java.io.IOException;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.disk.FollowerDirectory;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.state.DeltaEncoder;
import io.quarkiverse.raftconfig.raft.Bytes;

/** Writes the state of a follower to its data directory: soon after a change, but not after each one. Lives on the loop. */
final class FollowerStateSaver implements FollowerNode.Keeper {
    private static final long DELAY_MILLIS = 2_000;

    private final String nodeId;
    private final NodeEventLoop loop;
    private final Executor files;
    private final FollowerDirectory directory;
    /** As in {@link FollowerDirectory.Kept}. */
    private final String scope;
    /** To be written; null if nothing has changed since the last write. */
    private @Nullable FeedStatus latest;

    FollowerStateSaver(String nodeId, NodeEventLoop loop, Executor files, FollowerDirectory directory, String scope) {
        this.nodeId = nodeId;
        this.loop = loop;
        this.files = files;
        this.directory = directory;
        this.scope = scope;
    }

    @Override
    public void changed(FeedStatus now) {
        boolean isScheduled = latest != null;
        latest = now;
        if (!isScheduled) {
            loop.schedule(DELAY_MILLIS, this::write);
        }
    }

    @Override
    public void stop(FeedStatus last) {
        latest = last;
        write();
    }

    private void write() {
        FeedStatus status = latest;
        latest = null;
        if (status != null) {
            long confirmedAtMillis = loop.wallClockMillis() - (loop.nowMillis() - status.confirmedAtMillis());
            files.execute(() -> write(status, confirmedAtMillis));
        }
    }

    private void write(FeedStatus status, long confirmedAtMillis) {
        try {
            DeltaEncoder encoder = new DeltaEncoder(!scope.isEmpty());
            encoder.begin(status.state());
            directory.write(new FollowerDirectory.Kept(scope, status.cluster(), status.formerClusters(),
                    Bytes.wrap(encoder.next(Integer.MAX_VALUE)), confirmedAtMillis,
                    Bytes.wrap(DeltaEncoder.causesOf(status.state()))));
        } catch (IOException | RuntimeException e) {
            RaftConfigLog.LOG.followerStateNotKept(nodeId, String.valueOf(e.getMessage()));
        }
    }
}
