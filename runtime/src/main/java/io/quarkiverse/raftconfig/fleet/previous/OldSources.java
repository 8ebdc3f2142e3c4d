package io.quarkiverse.raftconfig.fleet.previous;

import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.followers.codec.FrameFragmenter;
import io.quarkiverse.raftconfig.fleet.followers.codec.OutdatedNodeException;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;

/**
 * Recognizes the sources of a follower that are older than the previous release, although they begin with the same frames.
 * Once that release sends steps, each of its signs of life has an interval. Lives on the loop.
 */
public final class OldSources {
    /**
     * A follower that lacks no step would not recognize such a source again. So these addresses are rejected until they answer
     * in the present encoding.
     */
    private final Set<String> outdated = new HashSet<>();

    /** The frames of a new link. It throws {@link OutdatedNodeException} if the source is too old. */
    public FrameFragmenter linkTo(String address) {
        return new AnyReleaseLink(FollowerIdentity.PEER) {
            private boolean hasSteps;

            @Override
            protected @Nullable FeedFrame read(ByteReader bytes) {
                FeedFrame frame = super.read(bytes);
                hasSteps |= frame instanceof FeedFrame.Part;
                if (!isToPreviousRelease()) {
                    outdated.remove(address);
                } else if (frame instanceof FeedFrame.Alive alive && alive.intervalMillis() == 0
                        && (hasSteps || outdated.contains(address))) {
                    outdated.add(address);
                    throw new OutdatedNodeException();
                }
                return frame;
            }
        };
    }
}
