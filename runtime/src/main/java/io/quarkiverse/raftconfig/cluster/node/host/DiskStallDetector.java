package io.quarkiverse.raftconfig.cluster.node.host;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/**
 * Logs and reports a disk that has not answered for an election timeout. The core then may hand over, and does not campaign.
 * For a disk that fails, see {@link NodeAvailability#storeFailed}. Lives on the loop.
 * <p>
 * While the whole process is paused, the disk can't answer. So the detector counts only the time that it has watched: the
 * timeout begins with the first check of a write, and begins again if a later check comes much too late.
 */
public final class DiskStallDetector extends NodeComponent {
    private static final int CHECKS_PER_PATIENCE = 4;

    private final long patienceMillis;
    private final long intervalMillis;
    private final Runnable onChange;
    private final ReschedulableTimer timer;
    private long nextCheckMillis = Long.MAX_VALUE;
    /** Since when the process is known to run without a pause. */
    private long runningSinceMillis = Long.MIN_VALUE;
    private boolean silent;
    private boolean over;

    public DiskStallDetector(SharedNodeServices services, Runnable onChange) {
        super(services);
        this.patienceMillis = services.settings().raft().electionTimeoutMillis();
        this.intervalMillis = Math.max(1, patienceMillis / CHECKS_PER_PATIENCE);
        this.onChange = onChange;
        this.timer = new ReschedulableTimer(loop, this::checkDisk);
    }

    public boolean isSilent() {
        return silent;
    }

    /** Checks now, and again later if a write is unfinished. */
    public void checkDisk() {
        if (over) {
            return;
        }
        long now = loop.nowMillis();
        boolean wasIdle = !silent && nextCheckMillis == Long.MAX_VALUE;
        if (wasIdle || now - intervalMillis > nextCheckMillis) {
            runningSinceMillis = now;
        }
        long since = Math.max(writer.waitingSinceMillis(), runningSinceMillis);
        boolean isWaiting = since != Long.MAX_VALUE;
        boolean nowSilent = isWaiting && now - since >= patienceMillis;
        nextCheckMillis = isWaiting && !nowSilent ? Math.min(since + patienceMillis, now + intervalMillis) : Long.MAX_VALUE;
        timer.setTo(nextCheckMillis);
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
