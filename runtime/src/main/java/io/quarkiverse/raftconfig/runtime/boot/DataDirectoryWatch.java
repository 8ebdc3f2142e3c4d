package io.quarkiverse.raftconfig.runtime.boot;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.Executor;

import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/** Degrades a member whose data directory was deleted. A write would notice that too, but an idle member must report it. */
record DataDirectoryWatch(RaftNode member, RaftStore store, NodeEventLoop loop, Executor files) {

    private static final long INTERVAL_MILLIS = 2_000;

    /** Checks until the node stops or a file is missing. */
    void start() {
        checkLater(false);
    }

    private void checkLater(boolean hasMissedFile) {
        NodeEventLoop.unlessStopped(() -> loop.schedule(INTERVAL_MILLIS, () -> files.execute(() -> check(hasMissedFile))));
    }

    /** A file must be missing twice, because the store may just have replaced its snapshot. */
    private void check(boolean hasMissedFile) {
        boolean missesFile = false;
        try {
            store.requirePresent();
        } catch (NoSuchFileException e) {
            if (hasMissedFile) {
                member.storeFailed(e);
                return;
            }
            missesFile = true;
        } catch (IOException e) {
            RaftConfigLog.LOG.debugf(e, "The data directory of node %s could not be checked", member.status().nodeName());
        }
        checkLater(missesFile);
    }
}
