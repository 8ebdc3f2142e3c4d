package io.quarkiverse.raftconfig.fleet.followers.codec;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.CheckCodec;
import io.quarkiverse.raftconfig.fleet.checks.model.ReasonCodec;
import io.quarkiverse.raftconfig.fleet.followers.ClusterRevision;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse.FailureCause;
import io.quarkiverse.raftconfig.fleet.restarts.RestartCodec;
import io.quarkiverse.raftconfig.raft.Answer;
import io.quarkiverse.raftconfig.raft.codec.FieldReader;
import io.quarkiverse.raftconfig.raft.codec.FieldWriter;

/** The frame {@link FeedFrame.Answer}, with each {@link FeedResponse}. */
final class ResponseCodec {
    private static final List<FailureCause> KINDS = List.of(FailureCause.OUTCOME_UNKNOWN, FailureCause.UNAVAILABLE,
            FailureCause.STORE_FULL, FailureCause.TOO_MANY_REQUESTS, FailureCause.REFUSED);

    private ResponseCodec() {
    }

    static void write(FieldWriter out, FeedFrame.Answer answer) {
        out.number(1, answer.id()).record(2, answer.response(), ResponseCodec::writeResponse);
    }

    /** Null for a response of a later version. */
    static FeedFrame.@Nullable Answer answer(FieldReader in) {
        long id = in.number(1);
        FeedResponse response = in.optionalRecord(2, ResponseCodec::response);
        return response == null ? null : new FeedFrame.Answer(id, response);
    }

    private static void writeResponse(FieldWriter out, FeedResponse response) {
        switch (response) {
            case FeedResponse.Written written -> out.record(1, written, ResponseCodec::write);
            case FeedResponse.ReadAt read -> out.record(2, read, ResponseCodec::write);
            case FeedResponse.Awaited awaited -> out.record(3, awaited, ResponseCodec::write);
            case FeedResponse.Failed failed -> out.record(4, failed, ResponseCodec::write);
            case FeedResponse.Checked checked -> out.record(5, checked, ResponseCodec::write);
            case FeedResponse.Present present ->
                out.record(6, present, (to, it) -> to.records(1, it.instances(), RestartCodec::write));
        }
    }

    private static @Nullable FeedResponse response(FieldReader in) {
        return switch (in.nextField()) {
            case 1 -> in.record(1, ResponseCodec::written);
            case 2 -> in.record(2, ResponseCodec::readAt);
            case 3 -> in.record(3, ResponseCodec::awaited);
            case 4 -> in.record(4, ResponseCodec::failed);
            case 5 -> in.record(5, ResponseCodec::checked);
            case 6 -> in.record(6, from -> new FeedResponse.Present(from.records(1, RestartCodec::instance)));
            default -> null;
        };
    }

    private static void write(FieldWriter out, FeedResponse.Written written) {
        out.record(1, written.clusterRevision(), ResponseCodec::write).bytes(2, written.outcome())
                .record(3, written.checkResults(), CheckCodec::write);
    }

    private static FeedResponse.Written written(FieldReader in) {
        return new FeedResponse.Written(in.record(1, ResponseCodec::clusterRevision), in.bytes(2),
                in.record(3, CheckCodec::checkResults));
    }

    private static void write(FieldWriter out, FeedResponse.ReadAt read) {
        out.record(1, read.clusterRevision(), ResponseCodec::write).record(2, read.checkResults(), CheckCodec::write);
    }

    private static FeedResponse.ReadAt readAt(FieldReader in) {
        return new FeedResponse.ReadAt(in.record(1, ResponseCodec::clusterRevision), in.record(2, CheckCodec::checkResults));
    }

    private static void write(FieldWriter out, ClusterRevision clusterRevision) {
        out.record(1, clusterRevision.cluster(), FollowCodec::write).number(2, clusterRevision.revision());
    }

    private static ClusterRevision clusterRevision(FieldReader in) {
        return new ClusterRevision(in.record(1, FollowCodec::cluster), in.natural(2));
    }

    private static void write(FieldWriter out, FeedResponse.Awaited awaited) {
        out.number(1, awaited.followers()).number(2, awaited.behind()).number(3, awaited.lost())
                .records(4, awaited.stale(), CheckCodec::write);
    }

    private static FeedResponse.Awaited awaited(FieldReader in) {
        return new FeedResponse.Awaited(in.natural(1), in.natural(2), in.natural(3), in.records(4, CheckCodec::staleReader));
    }

    private static void write(FieldWriter out, FeedResponse.Failed failed) {
        out.constant(1, failed.kind(), KINDS).text(2, failed.reason()).records(3, failed.violations(), ReasonCodec::write);
    }

    /** A kind of a later version may mean that the request was carried out. */
    private static FeedResponse.Failed failed(FieldReader in) {
        int kind = in.count(1);
        return new FeedResponse.Failed(kind < KINDS.size() ? KINDS.get(kind) : FailureCause.OUTCOME_UNKNOWN, in.text(2),
                in.records(3, ReasonCodec::violation));
    }

    private static void write(FieldWriter out, FeedResponse.Checked checked) {
        out.records(1, checked.problems(), ReasonCodec::write).record(2, checked.checkResult(), CheckCodec::write)
                .record(3, checked.description(), CheckCodec::write).record(4, checked.standalone(), CheckCodec::write);
    }

    private static FeedResponse.Checked checked(FieldReader in) {
        return new FeedResponse.Checked(in.records(1, ReasonCodec::violation), in.record(2, CheckCodec::checkResult),
                in.optionalRecord(3, CheckCodec::description), in.optionalRecord(4, CheckCodec::standalone));
    }
}
