package io.quarkiverse.raftconfig.fleet.previous;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.raft.codec.Variants;

/** Encodes and decodes a {@link FeedFrame} as the previous release does. */
final class OldFrameCodec {
    /** Higher than each version of the previous release, which therefore reads all fields that it knows. */
    private static final int COMPLETE = 127;
    private static final int LAST_TYPE = 16;

    private static final Variants<FeedFrame, Integer> FRAMES = new Variants<FeedFrame, Integer>()
            .add(1, FeedFrame.Follow.class, OldFollowCodec::write, OldFollowCodec::follow)
            .add(2, FeedFrame.Resume.class, OldFollowCodec::write, OldFollowCodec::resume)
            .add(3, FeedFrame.Report.class, (out, it) -> out.i64(it.followers()).i64(it.lowestRevision()),
                    in -> new FeedFrame.Report(in.natural(), in.natural()))
            .add(4, FeedFrame.Ask.class, OldRequestCodec::write, OldRequestCodec::ask)
            .add(5, FeedFrame.Alive.class, OldFollowCodec::write, OldFollowCodec::alive)
            .add(6, FeedFrame.Refer.class, (out, it) -> out.all(it.addresses(), ByteWriter::string),
                    in -> new FeedFrame.Refer(in.all(4, ByteReader::string)))
            .add(7, FeedFrame.Part.class, (out, it) -> out.flag(it.last()).bytes(it.bytes()),
                    in -> new FeedFrame.Part(in.flag(), in.bytes()))
            .add(8, FeedFrame.Answer.class, OldResponseCodec::write, OldResponseCodec::answer)
            .add(9, FeedFrame.Builds.class, OldReportCodec::write, OldReportCodec::builds)
            .add(10, FeedFrame.Try.class, OldTrialCodec::write, OldTrialCodec::request)
            .add(11, FeedFrame.Tried.class, OldTrialCodec::write, OldTrialCodec::answer)
            .add(12, FeedFrame.Pending.class, (out, it) -> OldBuildCodec.write(out, it.outdated()),
                    in -> new FeedFrame.Pending(OldBuildCodec.outdated(in)))
            .add(13, FeedFrame.Census.class, (out, it) -> OldBuildCodec.writeCensus(out, it.builds()),
                    in -> new FeedFrame.Census(OldBuildCodec.census(in)))
            .add(14, FeedFrame.Rejected.class, (_, _) -> {
            }, _ -> new FeedFrame.Rejected())
            .add(15, FeedFrame.Starts.class, OldReportCodec::write, OldReportCodec::starts)
            .add(16, FeedFrame.Skip.class, OldFollowCodec::write, OldFollowCodec::skip);

    private OldFrameCodec() {
    }

    /** @param type the second byte of a frame */
    static boolean isOldType(byte type) {
        return type >= 1 && type <= LAST_TYPE;
    }

    /** Whether the previous release has frames of this type. */
    static boolean knows(FeedFrame frame) {
        return !(frame instanceof FeedFrame.BackupOffer || frame instanceof FeedFrame.Logins);
    }

    static Bytes encode(FeedFrame frame) {
        ByteWriter out = new ByteWriter();
        write(out, frame);
        return Bytes.wrap(out.toArray());
    }

    /** Null if the bytes are not a frame of the previous release. */
    static @Nullable FeedFrame decode(Bytes frame) {
        try {
            return read(new ByteReader(frame.toArray()));
        } catch (MalformedException e) {
            return null;
        }
    }

    static void write(ByteWriter out, FeedFrame frame) {
        FRAMES.writeMessage(out, version(frame), frame);
    }

    /** @throws MalformedException if the bytes are anything else than one frame */
    static @Nullable FeedFrame read(ByteReader in) {
        FeedFrame frame = FRAMES.readMessage(in, version -> version);
        in.end();
        return frame;
    }

    /** The previous release learns only from the version that these frames lack a field. */
    private static int version(FeedFrame frame) {
        return switch (frame) {
            case FeedFrame.Ask(_, _, FeedRequest.Read read) when read.command() == null -> 1;
            case FeedFrame.Ask(_, _, FeedRequest.Check check) when check.checkRequest() == null -> 1;
            case FeedFrame.Answer(_, FeedResponse.Written written) when written.checkResults().byBuild() == null -> 2;
            case FeedFrame.Answer(_, FeedResponse.ReadAt read) when read.checkResults().byBuild() == null -> 2;
            case FeedFrame.Try request when request.about() == null -> 1;
            // Followers that are too old can read these too, so they answer, and show their version.
            case FeedFrame.Alive first when first.intervalMillis() == 0 -> first.leadership() == null ? 2 : 3;
            default -> COMPLETE;
        };
    }
}
