package io.quarkiverse.raftconfig.fleet.followers.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/**
 * Splits the frames of one connection into packets, and reassembles them. Only large writes and their responses need more than
 * one packet.
 */
public class FrameFragmenter {
    public static final int BYTES_MAX = 256 * 1024;

    /** More than the largest import. The same as between members. */
    static final int FRAME_BYTES_MAX = 40 * 1024 * 1024;

    /** From a follower that can't have others below it. Its largest frames are an import, and its check of one. */
    static final int BYTES_OF_INSTANCE_MAX = 16 * 1024 * 1024;
    static final int ELEMENTS_OF_INSTANCE_MAX = 250_000;

    private final int frameBytesMax;
    private final int elementsMax;
    private ByteWriter received = new ByteWriter();

    /** For the frames of a source. */
    public FrameFragmenter() {
        this(FollowerIdentity.PEER);
    }

    public FrameFragmenter(FollowerIdentity sender) {
        this.frameBytesMax = sender.mayServe() ? FRAME_BYTES_MAX : BYTES_OF_INSTANCE_MAX;
        this.elementsMax = sender.mayServe() ? Integer.MAX_VALUE : ELEMENTS_OF_INSTANCE_MAX;
    }

    /** The packets to send, in their order. */
    public List<byte[]> packets(FeedFrame frame) {
        return packets(frame, FeedFrameCodec::write);
    }

    protected static List<byte[]> packets(FeedFrame frame, BiConsumer<ByteWriter, FeedFrame> writer) {
        ByteWriter out = new ByteWriter();
        out.u8(0);
        writer.accept(out, frame);
        if (out.size() <= BYTES_MAX) {
            return List.of(out.toArray());
        }
        List<byte[]> packets = new ArrayList<>();
        byte[] all = out.array();
        for (int from = 1; from < out.size(); from += BYTES_MAX - 1) {
            int to = Math.min(out.size(), from + BYTES_MAX - 1);
            byte[] packet = Arrays.copyOfRange(all, from - 1, to);
            packet[0] = (byte) (to < out.size() ? 1 : 0);
            packets.add(packet);
        }
        return List.copyOf(packets);
    }

    /**
     * Takes the next packet of the connection.
     *
     * @return the frame that it completes; null if there is none, or if it is of a later version
     * @throws MalformedException if the connection must be closed
     */
    public @Nullable FeedFrame received(byte[] packet) {
        if (packet.length > BYTES_MAX || received.size() + packet.length > frameBytesMax) {
            throw new MalformedException("a frame that is too large");
        }
        ByteReader in = new ByteReader(packet);
        boolean isLast = in.u8() == 0;
        if (isLast && received.size() == 0) {
            return read(in.limitedTo(elementsMax));
        }
        while (in.remaining() > 0) {
            received.u8(in.u8());
        }
        if (!isLast) {
            return null;
        }
        ByteReader whole = new ByteReader(received.array(), 0, received.size()).limitedTo(elementsMax);
        received = new ByteWriter();
        return read(whole);
    }

    protected @Nullable FeedFrame read(ByteReader frame) {
        return FeedFrameCodec.read(frame);
    }

    /** Whether it has the beginning of a frame, and waits for more. */
    public boolean isInFrame() {
        return received.size() > 0;
    }
}
