package io.quarkiverse.raftconfig.fleet.previous;

import java.util.HexFormat;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldCodec;
import io.quarkiverse.raftconfig.raft.codec.Variants;

/** The frame {@link FeedFrame.Ask}, with each {@link FeedRequest}. */
final class OldRequestCodec {
    private static final long TIMEOUT_MILLIS_MAX = 86_400_000;
    /** An empty transaction. The previous release checks it in place of a request whose topic it does not know. */
    private static final Bytes NO_VALUES = Bytes
            .wrap(HexFormat.of().parseHex("020000ffffffffffffffff7fe8078090fbd3098080800800000000000000"));

    private static final Variants<FeedRequest, Integer> REQUESTS = new Variants<FeedRequest, Integer>()
            .add(1, FeedRequest.Write.class, OldRequestCodec::write, OldRequestCodec::writeRequest)
            .add(2, FeedRequest.Read.class, OldRequestCodec::write, OldRequestCodec::read)
            .add(3, FeedRequest.Await.class, (out, it) -> out.i64(it.revision()), in -> new FeedRequest.Await(in.natural()))
            .add(4, FeedRequest.Check.class, OldRequestCodec::write, OldRequestCodec::check)
            .add(5, FeedRequest.RollCall.class,
                    (out, it) -> out.string(it.application()).i64(it.revision()).all(it.orders(), OldRestartCodec::write),
                    in -> new FeedRequest.RollCall(in.string(), in.natural(), in.all(17, OldRestartCodec::order)));

    private OldRequestCodec() {
    }

    static void write(ByteWriter out, FeedFrame.Ask ask) {
        out.i64(ask.id()).i64(ask.timeoutMillis()).field(ask.request(), REQUESTS::write);
    }

    static FeedFrame.Ask ask(ByteReader in, int version) {
        return new FeedFrame.Ask(in.i64(), Math.min(in.natural(), TIMEOUT_MILLIS_MAX), REQUESTS.read(in, version));
    }

    private static void write(ByteWriter out, FeedRequest.Write write) {
        out.field(write.cluster(), FieldCodec::writeClusterId).bytes(write.command()).flag(write.isCopy()).bytes(Bytes.EMPTY);
    }

    private static FeedRequest.Write writeRequest(ByteReader in) {
        ClusterId cluster = FieldCodec.readClusterId(in);
        Bytes rest = in.bytes();
        boolean isCopy = in.hasMore() && in.flag();
        // The previous release sends the cause, with which a command begins, as a field of its own.
        Bytes cause = in.hasMore() ? in.bytes() : Bytes.EMPTY;
        byte[] command = new byte[cause.length() + rest.length()];
        cause.copyTo(command, 0);
        rest.copyTo(command, cause.length());
        return new FeedRequest.Write(cluster, Bytes.wrap(command), isCopy);
    }

    private static void write(ByteWriter out, FeedRequest.Read read) {
        if (read.command() != null) {
            out.bytes(read.command());
        }
    }

    private static FeedRequest.Read read(ByteReader in) {
        return new FeedRequest.Read(in.hasMore() ? in.bytes() : null);
    }

    private static void write(ByteWriter out, FeedRequest.Check check) {
        out.field(check.build(), OldApplicationCodec::write).bytes(NO_VALUES);
        if (check.checkRequest() != null) {
            OldCheckCodec.write(out, check.checkRequest());
        }
    }

    private static FeedRequest.Check check(ByteReader in) {
        ApplicationBuild build = OldApplicationCodec.build(in);
        // The check request has these values too.
        in.slice(in.i32());
        return new FeedRequest.Check(build, in.hasMore() ? OldCheckCodec.checkRequest(in) : null);
    }
}
