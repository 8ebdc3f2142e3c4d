package io.quarkiverse.raftconfig.fleet.followers.codec;

import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldReader;
import io.quarkiverse.raftconfig.raft.codec.FieldWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/** Encodes and decodes a {@link FeedFrame}: its type, its length, and its numbered fields. */
public final class FeedFrameCodec {
    private static final int VERSION = 1;

    private FeedFrameCodec() {
    }

    /** For {@code ports.PeerRequest.OfFollowers}. */
    public static Bytes encode(FeedFrame frame) {
        ByteWriter out = new ByteWriter();
        write(out, frame);
        return Bytes.wrap(out.toArray());
    }

    /** Null if this build can't read the frame. */
    public static @Nullable FeedFrame decode(Bytes frame) {
        try {
            return read(new ByteReader(frame.toArray()));
        } catch (MalformedException e) {
            return null;
        }
    }

    static void write(ByteWriter out, FeedFrame frame) {
        switch (frame) {
            case FeedFrame.Follow it -> write(out, 33, it, FollowCodec::write);
            case FeedFrame.Resume it -> write(out, 34, it, FollowCodec::write);
            case FeedFrame.Report it -> write(out, 35, it, ReportCodec::write);
            case FeedFrame.Ask it -> write(out, 36, it, RequestCodec::write);
            case FeedFrame.Alive it -> write(out, 37, it, FollowCodec::write);
            case FeedFrame.Refer it -> write(out, 38, it, (to, refer) -> to.texts(1, refer.addresses()));
            case FeedFrame.Part it -> write(out, 39, it, (to, part) -> to.flag(1, part.last()).bytes(2, part.bytes()));
            case FeedFrame.Answer it -> write(out, 40, it, ResponseCodec::write);
            case FeedFrame.Builds it -> write(out, 41, it, ReportCodec::write);
            case FeedFrame.Try it -> write(out, 42, it, TrialCodec::write);
            case FeedFrame.Tried it -> write(out, 43, it, TrialCodec::write);
            case FeedFrame.Pending it -> write(out, 44, it, ReportCodec::write);
            case FeedFrame.Census it -> write(out, 45, it, ReportCodec::write);
            case FeedFrame.Rejected it -> write(out, 46, it, (_, _) -> {
            });
            case FeedFrame.Starts it -> write(out, 47, it, ReportCodec::write);
            case FeedFrame.Skip it -> write(out, 48, it, FollowCodec::write);
            case FeedFrame.BackupOffer it -> write(out, 49, it, ReportCodec::write);
            case FeedFrame.Logins it -> write(out, 50, it, ReportCodec::write);
        }
    }

    private static <T> void write(ByteWriter out, int type, T frame, BiConsumer<FieldWriter, T> writer) {
        int start = out.u8(VERSION).u8(type).i32(0).size();
        writer.accept(new FieldWriter(out), frame);
        out.i32At(start - Integer.BYTES, out.size() - start);
    }

    /**
     * Null for a frame, a request or a response of an unknown type.
     *
     * @throws MalformedException if the bytes are anything else than one frame
     */
    static @Nullable FeedFrame read(ByteReader in) {
        int version = in.u8();
        int type = in.u8();
        if (in.i32() != in.remaining()) {
            throw new MalformedException("a frame with a wrong length");
        }
        return version == VERSION ? read(type, new FieldReader(in)) : null;
    }

    private static @Nullable FeedFrame read(int type, FieldReader in) {
        return switch (type) {
            case 33 -> FollowCodec.follow(in);
            case 34 -> FollowCodec.resume(in);
            case 35 -> ReportCodec.report(in);
            case 36 -> RequestCodec.ask(in);
            case 37 -> FollowCodec.alive(in);
            case 38 -> new FeedFrame.Refer(in.texts(1));
            case 39 -> new FeedFrame.Part(in.flag(1), in.bytes(2));
            case 40 -> ResponseCodec.answer(in);
            case 41 -> ReportCodec.builds(in);
            case 42 -> TrialCodec.request(in);
            case 43 -> TrialCodec.answer(in);
            case 44 -> ReportCodec.pending(in);
            case 45 -> ReportCodec.census(in);
            case 46 -> new FeedFrame.Rejected();
            case 47 -> ReportCodec.starts(in);
            case 48 -> FollowCodec.skip(in);
            case 49 -> ReportCodec.backupOffer(in);
            case 50 -> ReportCodec.logins(in);
            default -> null;
        };
    }
}
