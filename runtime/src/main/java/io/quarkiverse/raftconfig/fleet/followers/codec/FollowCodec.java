package io.quarkiverse.raftconfig.fleet.followers.codec;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.ResumePoint;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Leadership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.codec.FieldReader;
import io.quarkiverse.raftconfig.raft.codec.FieldWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/** The frames that begin a link, and the signs of life. */
final class FollowCodec {
    private FollowCodec() {
    }

    static void write(FieldWriter out, FeedFrame.Follow follow) {
        out.number(1, follow.follower()).text(2, follow.address()).flag(3, follow.servesHolders());
    }

    static FeedFrame.Follow follow(FieldReader in) {
        return new FeedFrame.Follow(in.number(1), in.optionalText(2), in.flag(3));
    }

    static void write(FieldWriter out, FeedFrame.Resume resume) {
        out.record(1, resume.cluster(), FollowCodec::write)
                .record(2, resume.known(),
                        (to, it) -> to.number(1, it.revision()).number(2, it.hash()).number(3, it.newestKey()))
                .flag(3, resume.skipsAhead());
    }

    static FeedFrame.Resume resume(FieldReader in) {
        return new FeedFrame.Resume(in.record(1, FollowCodec::cluster),
                in.optionalRecord(2, from -> new ResumePoint(from.natural(1), from.number(2), from.natural(3))), in.flag(3));
    }

    static void write(FieldWriter out, FeedFrame.Alive alive) {
        out.record(1, alive.cluster(), FollowCodec::write).number(2, alive.revision()).number(3, alive.hash())
                .number(4, alive.lastApplied()).number(5, alive.ageMillis())
                .records(6, alive.path(), (to, process) -> to.number(1, process))
                .records(7, alive.formerClusters(), FollowCodec::write).record(8, alive.leadership(), FollowCodec::write)
                .number(9, alive.intervalMillis());
    }

    static FeedFrame.Alive alive(FieldReader in) {
        return new FeedFrame.Alive(in.record(1, FollowCodec::cluster), in.natural(2), in.number(3), in.natural(4),
                in.natural(5), in.records(6, process -> process.number(1)), in.records(7, FollowCodec::cluster),
                in.optionalRecord(8, FollowCodec::leadership), in.count(9));
    }

    static void write(FieldWriter out, FeedFrame.Skip skip) {
        out.bytes(1, skip.step()).record(2, skip.alive(), FollowCodec::write);
    }

    static FeedFrame.Skip skip(FieldReader in) {
        return new FeedFrame.Skip(in.bytes(1), in.record(2, FollowCodec::alive));
    }

    static void write(FieldWriter out, ClusterId cluster) {
        out.number(1, cluster.high()).number(2, cluster.low());
    }

    static ClusterId cluster(FieldReader in) {
        return new ClusterId(in.number(1), in.number(2));
    }

    private static void write(FieldWriter out, Leadership leadership) {
        out.text(1, leadership.leader() == null ? null : leadership.leader().value()).number(2, leadership.term())
                .number(3, leadership.voters()).number(4, leadership.reachableVoters());
    }

    private static Leadership leadership(FieldReader in) {
        String leader = in.optionalText(1);
        if (leader != null && !NodeId.isValid(leader)) {
            throw new MalformedException("a node id that is not valid");
        }
        return new Leadership(leader == null ? null : new NodeId(leader), in.natural(2), in.count(3), in.count(4));
    }
}
