package io.quarkiverse.raftconfig.fleet.previous;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.codec.FrameFragmenter;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;

/** For tests that play a node of the previous release. */
public final class OldLinks {
    private OldLinks() {
    }

    /** An end of a link that knows only the old encoding. */
    public static FrameFragmenter end() {
        return new FrameFragmenter() {
            @Override
            public List<byte[]> packets(FeedFrame frame) {
                return packets(frame, OldFrameCodec::write);
            }

            @Override
            protected @Nullable FeedFrame read(ByteReader frame) {
                return OldFrameCodec.read(frame);
            }
        };
    }

    public static Bytes encode(FeedFrame frame) {
        return OldFrameCodec.encode(frame);
    }

    public static @Nullable FeedFrame decode(Bytes frame) {
        return OldFrameCodec.decode(frame);
    }
}
