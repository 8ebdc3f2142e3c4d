package io.quarkiverse.raftconfig.cluster.follow;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StepWriter;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;

/**
 * What one follower gets next. Only answers and questions are queued: steps are made from the present state when the connection
 * has room. So a follower that is slow or far behind needs no memory, and skips what it has missed.
 */
final class Feed {
    /** A part of a step, so that a sign of life never waits long. */
    static final int PART_BYTES_MAX = 64 * 1024;

    final long link;
    final Frame.Follow follower;
    private final Deque<Frame> queued = new ArrayDeque<>();
    /** The cluster in the last sign of life; null before the first. */
    private @Nullable ClusterId cluster;
    /** Null until the follower wants the steps of this cluster. */
    private @Nullable StepWriter steps;
    /** What the follower has, as long as this node is behind it. */
    private @Nullable ResumePoint resumePoint;
    private long confirmedAtMillis;
    private long aliveAtMillis;

    long receivedAtMillis;
    private @Nullable Long referredAtMillis;

    Feed(long now, long link, Frame.Follow follower) {
        this.link = link;
        this.receivedAtMillis = now;
        this.follower = follower;
    }

    /** The next frame; null if the follower has all that there is. */
    @Nullable
    Frame next(long now, @Nullable FeedStatus status) {
        Frame first = queued.poll();
        if (first != null || status == null || isRefused()) {
            return first;
        } else if (isAliveDue(now, status)) {
            return alive(now, status);
        }
        StepWriter writer = steps;
        if (writer == null || (!writer.isInStep() && !begin(writer, status.state()))) {
            return null;
        }
        byte[] part = writer.next(PART_BYTES_MAX);
        return new Frame.Part(!writer.isInStep(), Bytes.wrap(part));
    }

    /** Signs of life run down the tree in one wave, so that the age does not grow at each node by up to a second. */
    private boolean isAliveDue(long now, FeedStatus status) {
        return !status.cluster().equals(cluster)
                || status.confirmedAtMillis() - confirmedAtMillis >= Timing.ALIVE_MILLIS * 3 / 4
                || now - aliveAtMillis >= Timing.ALIVE_MILLIS * 3 / 2;
    }

    private Frame alive(long now, FeedStatus status) {
        if (!status.cluster().equals(cluster)) {
            steps = null;
            cluster = status.cluster();
        }
        confirmedAtMillis = status.confirmedAtMillis();
        aliveAtMillis = now;
        return new Frame.Alive(status.cluster(), status.state().revision(), status.state().propertiesHash(),
                status.state().lastApplied(), Math.max(0, now - confirmedAtMillis), status.path(),
                status.formerClusters());
    }

    private boolean begin(StepWriter writer, PublishedState state) {
        ResumePoint old = resumePoint;
        if (old != null && old.revision() > state.revision()) {
            return false;
        } else if (old != null && state.had(old.revision(), old.hash())) {
            writer.resume(state, old.revision(), old.newestKey());
        }
        resumePoint = null;
        return writer.begin(state);
    }

    /** Ignored if it is about a cluster that this node has left meanwhile. */
    void resume(Frame.Resume resume) {
        if (resume.cluster().equals(cluster)) {
            steps = new StepWriter();
            resumePoint = resume.known();
        }
    }

    /** @param frame an answer, a question, or of a trial */
    void send(Frame frame) {
        queued.add(frame);
    }

    /** Asks the follower to leave. If it was accepted, it is served until it does. */
    void refer(long now, List<String> addresses) {
        queued.add(new Frame.Refer(addresses));
        referredAtMillis = now;
    }

    boolean isReferred() {
        return referredAtMillis != null;
    }

    /** Whether it was referred before it was accepted. Then it is never served. */
    boolean isRefused() {
        return isReferred() && cluster == null;
    }

    /** Whether the connection is to be closed: the follower is silent, or has not left in time. */
    boolean isOver(long now) {
        return now - receivedAtMillis > Timing.AGE_MILLIS_MAX
                || (referredAtMillis != null && now - referredAtMillis > Timing.LEAVE_MILLIS_MAX);
    }
}
