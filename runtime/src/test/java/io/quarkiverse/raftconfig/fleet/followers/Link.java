package io.quarkiverse.raftconfig.fleet.followers;

import io.quarkiverse.raftconfig.fleet.followers.codec.FrameFragmenter;
import io.quarkiverse.raftconfig.sim.VirtualTime;

/** A connection between a follower and its source: frames arrive in order, or the connection is dead. */
final class Link {
    private static final int ROOM_BYTES = 64 * 1024;

    final Node above;
    final Follower below;
    /** Its number at the source, and at the follower. */
    final long aboveId;
    final long belowId;
    boolean isDead;
    private boolean isClosed;
    int bytesPerMilli = 100_000;
    private final VirtualTime time;
    private final long latencyMicros;
    private final FrameFragmenter up = new FrameFragmenter();
    private final FrameFragmenter down = new FrameFragmenter();
    private long sentUntilMicros;
    private int inBuffer;
    /** Whether the first step after the connection was opened has begun. */
    boolean hasBegun;

    Link(VirtualTime time, Node above, Follower below, long aboveId, long belowId, long latencyMicros) {
        this.time = time;
        this.above = above;
        this.below = below;
        this.aboveId = aboveId;
        this.belowId = belowId;
        this.latencyMicros = latencyMicros;
    }

    boolean isFast() {
        return isUsable() && bytesPerMilli > 1;
    }

    boolean hasRoom() {
        return inBuffer < ROOM_BYTES && !isClosed;
    }

    /** From the source to the follower. */
    void sendDown(FeedFrame frame) {
        for (byte[] packet : new FrameFragmenter().packets(frame)) {
            if (below.scope != null) {
                above.tree.holders().requireNoMark(below, packet, "a frame to a holder");
            }
            inBuffer += packet.length;
            above.bytesSent += packet.length;
            above.tree.traffic.count(frame, packet.length);
            sentUntilMicros = Math.max(sentUntilMicros, time.nowMicros()) + packet.length * 1_000L / bytesPerMilli;
            long sentMicros = sentUntilMicros - time.nowMicros();
            if (sentMicros > 1_000) {
                time.schedule(sentMicros, () -> left(packet));
                time.schedule(sentMicros + latencyMicros, () -> arriveBelow(packet));
            } else {
                inBuffer -= packet.length;
                time.schedule(sentMicros + latencyMicros, () -> arriveBelow(packet));
            }
        }
    }

    private void left(byte[] packet) {
        inBuffer -= packet.length;
        above.drain();
    }

    private void arriveBelow(byte[] packet) {
        FeedFrame frame = isUsable() ? down.received(packet) : null;
        if (frame != null) {
            below.receivedFromAbove(this, frame);
        }
    }

    void sendUp(FeedFrame frame) {
        for (byte[] packet : new FrameFragmenter().packets(frame)) {
            above.tree.traffic.count(frame, packet.length);
            time.schedule(latencyMicros, () -> {
                FeedFrame received = isUsable() ? up.received(packet) : null;
                if (received != null) {
                    above.receivedFromBelow(this, received);
                }
            });
        }
    }

    /** A frame that is lost once makes the connection useless: TCP delivers all or nothing. */
    private boolean isUsable() {
        isDead |= above.isCut != below.isCut;
        return !isDead && !isClosed && above.isUp && below.isUp;
    }

    /** One side closes it, or is killed. The other learns of it, unless it is cut off. */
    void close() {
        if (!isClosed) {
            isClosed = true;
            time.schedule(isDead ? 20_000_000 : latencyMicros, () -> {
                above.closedBelow(this);
                below.closedAbove(this);
            });
        }
    }
}
