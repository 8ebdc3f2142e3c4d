package io.quarkiverse.raftconfig.fleet.restarts;

import java.util.Base64;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/** The bytes of a roll call and its answer, and the text of a progress. {@code docs/formats.md} has both formats. */
public final class RestartCodec {

    private static final int PROGRESS_VERSION = 1;

    private RestartCodec() {
    }

    public static void write(ByteWriter out, FeedRequest.RollCall call) {
        out.string(call.application()).i64(call.revision())
                .all(call.orders(), (to, it) -> to.i64(it.process()).i64(it.claim()).u8(it.kind().ordinal()));
    }

    public static FeedRequest.RollCall rollCall(ByteReader in) {
        return new FeedRequest.RollCall(in.string(), in.natural(),
                in.all(17, from -> new ExitOrder(from.i64(), from.natural(), constant(ExitOrder.Kind.values(), from))));
    }

    public static void write(ByteWriter out, FeedResponse.Present present) {
        out.all(present.instances(),
                (to, it) -> to.i64(it.process()).string(it.node()).field(it.build(), ApplicationCodec::write)
                        .flag(it.isMember()).u8(it.support().ordinal()).u8(it.health().ordinal()).i64(it.startRevision())
                        .all(it.oldValues(), ByteWriter::string).u8(it.stage().ordinal()).i64(it.claim()));
    }

    public static FeedResponse.Present present(ByteReader in) {
        return new FeedResponse.Present(in.all(44,
                from -> new Instance(from.i64(), ApplicationCodec.text(from), ApplicationCodec.build(from), from.flag(),
                        constant(Instance.Support.values(), from), constant(Instance.Health.values(), from), from.natural(),
                        from.all(4, ApplicationCodec::text), constant(Departure.Stage.values(), from), from.natural())));
    }

    private static <E> E constant(E[] all, ByteReader in) {
        return ApplicationCodec.constant(List.of(all), in);
    }

    public static String text(RestartProgress progress) {
        ByteWriter out = new ByteWriter().u8(PROGRESS_VERSION).i64(progress.revision())
                .optional(progress.before(), (to, it) -> to.i32(it.instances()).i32(it.ready()).flag(it.isComplete()))
                .i32(progress.updated())
                .all(progress.away(), (to, it) -> to.i64(it.process()).i64(it.claim()).string(it.node())
                        .field(it.build(), ApplicationCodec::write).i64(it.sinceMillis()))
                .i64(progress.progressAtMillis());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toArray());
    }

    /** Null unless {@link #text} has made {@code text}. */
    public static @Nullable RestartProgress progress(String text) {
        try {
            ByteReader in = new ByteReader(Base64.getUrlDecoder().decode(text));
            if (in.u8() != PROGRESS_VERSION) {
                return null;
            }
            RestartProgress progress = new RestartProgress(in.natural(),
                    in.optional(from -> new RestartProgress.Before(from.count(0), from.count(0), from.flag())), in.count(0),
                    in.all(36, from -> new RestartProgress.Away(from.i64(), from.natural(), ApplicationCodec.text(from),
                            ApplicationCodec.build(from), from.natural())),
                    in.natural());
            in.end();
            return progress;
        } catch (IllegalArgumentException | MalformedException e) {
            return null;
        }
    }
}
