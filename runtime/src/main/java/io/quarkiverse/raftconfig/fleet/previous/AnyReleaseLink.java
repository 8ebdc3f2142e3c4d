package io.quarkiverse.raftconfig.fleet.previous;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.followers.codec.FrameFragmenter;
import io.quarkiverse.raftconfig.fleet.followers.codec.OutdatedNodeException;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;

/**
 * The frames of a link whose other end may be of the previous release. Until that end has sent a frame, each frame is sent
 * twice: in the present encoding, and then in the old one. The previous release ignores the former, because it does not know
 * its type. Newer nodes ignore the latter. From then on, the link uses the encoding in which the other end has begun.
 */
public class AnyReleaseLink extends FrameFragmenter {
    /** In the first packet of a frame: after the mark of the last packet, and the version. */
    private static final int TYPE_AT = 2;

    private enum Release {
        UNKNOWN,
        PREVIOUS,
        NEWER
    }

    private Release otherEnd = Release.UNKNOWN;
    private boolean isFrameOld;
    private boolean hasSteps;

    public AnyReleaseLink(FollowerIdentity sender) {
        super(sender);
    }

    @Override
    public List<byte[]> packets(FeedFrame frame) {
        return switch (otherEnd) {
            case NEWER -> super.packets(frame);
            case PREVIOUS -> packets(frame, OldFrameCodec::write);
            case UNKNOWN ->
                Stream.concat(super.packets(frame).stream(), packets(frame, OldFrameCodec::write).stream()).toList();
        };
    }

    @Override
    public @Nullable FeedFrame received(byte[] packet) {
        if (!isInFrame()) {
            isFrameOld = packet.length > TYPE_AT && OldFrameCodec.isOldType(packet[TYPE_AT]);
        }
        return super.received(packet);
    }

    @Override
    protected @Nullable FeedFrame read(ByteReader frame) {
        if (!isFrameOld) {
            otherEnd = Release.NEWER;
            return super.read(frame);
        } else if (otherEnd == Release.NEWER) {
            return null;
        }
        otherEnd = Release.PREVIOUS;
        return requireNotOutdated(OldFrameCodec.read(frame));
    }

    /**
     * An older source begins with the same frames as the previous release. But once that release sends steps, each of its signs
     * of life has an interval. This says nothing about the next link to that address, where another process may answer.
     */
    private @Nullable FeedFrame requireNotOutdated(@Nullable FeedFrame frame) {
        hasSteps |= frame instanceof FeedFrame.Part;
        if (hasSteps && frame instanceof FeedFrame.Alive alive && alive.intervalMillis() == 0) {
            throw new OutdatedNodeException();
        }
        return frame;
    }
}
