package io.quarkiverse.raftconfig.fleet.restarts;

import java.util.Base64;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/** The bytes of a roll call and its answer, and the text of a progress. {@code docs/formats.md} has both formats. */
public final class RestartCodec {

    private static final int PROGRESS_VERSION = 1;

    private RestartCodec() {
    }

    public static void write(ByteWriter out, ExitOrder order) {
        out.i64(order.process()).i64(order.claim()).u8(order.kind().ordinal());
    }

    public static ExitOrder order(ByteReader in) {
        return new ExitOrder(in.i64(), in.natural(), constant(ExitOrder.Kind.values(), in));
    }

    public static void write(ByteWriter out, Instance instance) {
        out.i64(instance.process()).string(instance.node()).field(instance.build(), ApplicationCodec::write)
                .flag(instance.isMember()).u8(instance.support().ordinal()).u8(instance.health().ordinal())
                .i64(instance.startRevision()).all(instance.oldValues(), ByteWriter::string).u8(instance.stage().ordinal())
                .i64(instance.claim());
    }

    public static Instance instance(ByteReader in) {
        return new Instance(in.i64(), ApplicationCodec.text(in), ApplicationCodec.build(in), in.flag(),
                constant(Instance.Support.values(), in), constant(Instance.Health.values(), in), in.natural(),
                in.all(4, ApplicationCodec::text), constant(Departure.Stage.values(), in), in.natural());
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
