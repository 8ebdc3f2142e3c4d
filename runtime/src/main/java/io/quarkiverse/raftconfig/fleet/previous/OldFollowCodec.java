package io.quarkiverse.raftconfig.fleet.previous;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.ResumePoint;
import io.quarkiverse.raftconfig.fleet.followers.codec.OutdatedNodeException;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Leadership;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldCodec;

/** The frames that begin a link, and the signs of life. */
final class OldFollowCodec {
    /** The lowest versions of these frames that the previous release sends. */
    private static final int OLDEST_RESUME = 4;
    private static final int OLDEST_ALIVE = 2;
    /** From this version on, a sign of life has its interval. */
    private static final int WITH_INTERVAL = 4;

    private OldFollowCodec() {
    }

    static void write(ByteWriter out, FeedFrame.Follow follow) {
        out.i64(follow.follower()).optional(follow.address(), ByteWriter::string).flag(follow.servesHolders());
    }

    static FeedFrame.Follow follow(ByteReader in) {
        return new FeedFrame.Follow(in.i64(), in.optional(ByteReader::string), in.hasMore() && in.flag());
    }

    static void write(ByteWriter out, FeedFrame.Resume resume) {
        out.field(resume.cluster(), FieldCodec::writeClusterId)
                .optional(resume.known(), (to, it) -> to.i64(it.revision()).i64(it.hash()).i64(it.newestKey()))
                .flag(true).flag(resume.skipsAhead());
    }

    static FeedFrame.Resume resume(ByteReader in, int version) {
        if (version < OLDEST_RESUME) {
            throw new OutdatedNodeException();
        }
        ClusterId cluster = FieldCodec.readClusterId(in);
        ResumePoint known = in.optional(from -> new ResumePoint(from.natural(), from.i64(), from.natural()));
        // It is always set.
        in.flag();
        return new FeedFrame.Resume(cluster, known, in.flag());
    }

    static void write(ByteWriter out, FeedFrame.Alive alive) {
        writeState(out, alive);
        if (alive.intervalMillis() > 0) {
            out.i32((int) alive.intervalMillis()).optional(alive.leadership(), OldFollowCodec::write);
        } else if (alive.leadership() != null) {
            write(out, alive.leadership());
        }
    }

    static FeedFrame.Alive alive(ByteReader in, int version) {
        if (version < OLDEST_ALIVE) {
            throw new OutdatedNodeException();
        }
        FeedFrame.Alive alive = state(in);
        return version < WITH_INTERVAL ? alive.after(0, in.hasMore() ? leadership(in) : null)
                : alive.after(in.count(0), in.optional(OldFollowCodec::leadership));
    }

    static void write(ByteWriter out, FeedFrame.Skip skip) {
        out.bytes(skip.step()).field(skip.alive(), OldFollowCodec::writeState).i32((int) skip.alive().intervalMillis());
    }

    static FeedFrame.Skip skip(ByteReader in) {
        Bytes step = in.bytes();
        FeedFrame.Alive alive = state(in);
        if (!in.hasMore()) {
            throw new OutdatedNodeException();
        }
        return new FeedFrame.Skip(step, alive.after(in.count(0), null));
    }

    private static void writeState(ByteWriter out, FeedFrame.Alive alive) {
        out.field(alive.cluster(), FieldCodec::writeClusterId).i64(alive.revision()).i64(alive.hash()).i64(alive.lastApplied())
                .i64(alive.ageMillis()).all(alive.path(), ByteWriter::i64)
                .all(alive.formerClusters(), FieldCodec::writeClusterId).flag(true);
    }

    private static FeedFrame.Alive state(ByteReader in) {
        FeedFrame.Alive alive = new FeedFrame.Alive(FieldCodec.readClusterId(in), in.natural(), in.i64(), in.natural(),
                in.natural(), in.all(8, ByteReader::i64), in.all(16, FieldCodec::readClusterId));
        // It is always set.
        in.flag();
        return alive;
    }

    private static void write(ByteWriter out, Leadership leadership) {
        out.optional(leadership.leader(), FieldCodec::writeNodeId).i64(leadership.term()).i32(leadership.voters())
                .i32(leadership.reachableVoters());
    }

    private static Leadership leadership(ByteReader in) {
        return new Leadership(in.optional(FieldCodec::readNodeId), in.natural(), in.count(0), in.count(0));
    }
}
