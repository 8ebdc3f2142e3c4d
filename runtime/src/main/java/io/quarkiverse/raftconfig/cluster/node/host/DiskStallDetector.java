package io.quarkiverse.raftconfig.cluster.node.host;

import io.quarkiverse.raftconfig.log.RaftConfigLog;

/**
 * Logs and reports a disk that has not answered for an election timeout. The core then stops leading, and does not campaign.
 * For a disk that fails, see {@link NodeAvailability#storeFailed}. Lives on the loop.
 */
public final class DiskStallDetector extends NodeComponent {
    private final long patienceMillis;
    private final Runnable onChange;
    private final ReschedulableTimer timer;
    private boolean silent;
    private boolean over;

    public DiskStallDetector(SharedNodeServices services, Runnable onChange) {
        super(services);
        this.patienceMillis = services.settings().raft().electionTimeoutMillis();
        this.onChange = onChange;
        this.timer = new ReschedulableTimer(loop, this::checkDisk);
    }

    public boolean isSilent() {
        return silent;
    }

    /** Checks now, and again when the oldest unfinished write will have taken too long. */
    public void checkDisk() {
        if (over) {
            return;
        }
        long since = writer.waitingSinceMillis();
        long patienceEnds = since == Long.MAX_VALUE ? Long.MAX_VALUE : since + patienceMillis;
        boolean nowSilent = loop.nowMillis() >= patienceEnds;
        timer.setTo(nowSilent ? Long.MAX_VALUE : patienceEnds);
        if (nowSilent == silent) {
            return;
        }
        silent = nowSilent;
        if (silent) {
            RaftConfigLog.LOG.diskSilent(self.node().value(), patienceMillis);
        } else {
            RaftConfigLog.LOG.diskAnswers(self.node().value());
        }
        onChange.run();
    }

    public void end() {
        over = true;
        timer.cancel();
    }
}
