package io.quarkiverse.raftconfig.fleet.followers.codec;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckCodec;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.restarts.RestartCodec;
import io.quarkiverse.raftconfig.raft.codec.FieldReader;
import io.quarkiverse.raftconfig.raft.codec.FieldWriter;

/** The frame {@link FeedFrame.Ask}, with each {@link FeedRequest}. */
final class RequestCodec {
    private static final long TIMEOUT_MILLIS_MAX = 86_400_000;

    private RequestCodec() {
    }

    static void write(FieldWriter out, FeedFrame.Ask ask) {
        out.number(1, ask.id()).number(2, ask.timeoutMillis()).record(3, ask.request(), RequestCodec::writeRequest);
    }

    /** Null for a request of a later version. */
    static FeedFrame.@Nullable Ask ask(FieldReader in) {
        long id = in.number(1);
        long timeoutMillis = Math.min(in.natural(2), TIMEOUT_MILLIS_MAX);
        FeedRequest request = in.optionalRecord(3, RequestCodec::request);
        return request == null ? null : new FeedFrame.Ask(id, timeoutMillis, request);
    }

    private static void writeRequest(FieldWriter out, FeedRequest request) {
        switch (request) {
            case FeedRequest.Write write -> out.record(1, write, (to, it) -> to.record(1, it.cluster(), FollowCodec::write)
                    .bytes(2, it.command()).flag(3, it.isCopy()).flag(4, it.isRehearsed())
                    .number(5, it.checkedRevision() + 1));
            case FeedRequest.Read read -> out.record(2, read, (to, it) -> to.bytes(1, it.command()).flag(2, it.isRehearsed()));
            case FeedRequest.Await await -> out.record(3, await, (to, it) -> to.number(1, it.revision()));
            case FeedRequest.Check check -> out.record(4, check,
                    (to, it) -> to.record(1, it.build(), ApplicationCodec::write).record(2, it.checkRequest(),
                            CheckCodec::write));
            case FeedRequest.RollCall call -> out.record(5, call,
                    (to, it) -> to.text(1, it.application()).number(2, it.revision()).records(3, it.orders(),
                            RestartCodec::write));
        }
    }

    private static @Nullable FeedRequest request(FieldReader in) {
        return switch (in.nextField()) {
            case 1 -> in.record(1, from -> new FeedRequest.Write(from.record(1, FollowCodec::cluster), from.bytes(2),
                    from.flag(3), from.flag(4), from.natural(5) - 1));
            case 2 -> in.record(2, from -> new FeedRequest.Read(from.optionalBytes(1), from.flag(2)));
            case 3 -> in.record(3, from -> new FeedRequest.Await(from.natural(1)));
            case 4 -> in.record(4, from -> new FeedRequest.Check(from.record(1, ApplicationCodec::build),
                    from.optionalRecord(2, CheckCodec::checkRequest)));
            case 5 -> in.record(5,
                    from -> new FeedRequest.RollCall(from.text(1), from.natural(2), from.records(3, RestartCodec::order)));
            default -> null;
        };
    }
}
