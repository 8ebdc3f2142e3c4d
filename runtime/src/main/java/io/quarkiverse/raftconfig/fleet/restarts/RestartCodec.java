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
    /** The place of a constant in its list is its byte. */
    private static final List<ExitOrder.Kind> KINDS = List.of(ExitOrder.Kind.CLAIM, ExitOrder.Kind.DRAIN, ExitOrder.Kind.EXIT,
            ExitOrder.Kind.STAY);
    private static final List<Instance.Support> SUPPORTS = List.of(Instance.Support.SUPERVISED, Instance.Support.UNSUPERVISED,
            Instance.Support.PINNED, Instance.Support.EARLIER_VERSION, Instance.Support.SILENT);
    private static final List<Instance.Health> HEALTHS = List.of(Instance.Health.UNKNOWN, Instance.Health.NOT_READY,
            Instance.Health.READY, Instance.Health.ESTABLISHED);
    private static final List<Departure.Stage> STAGES = List.of(Departure.Stage.STAYING, Departure.Stage.CLAIMED,
            Departure.Stage.DRAINING, Departure.Stage.DRAINED, Departure.Stage.EXITING);

    private RestartCodec() {
    }

    public static void write(ByteWriter out, ExitOrder order) {
        out.i64(order.process()).i64(order.claim()).u8(KINDS.indexOf(order.kind()));
    }

    public static ExitOrder order(ByteReader in) {
        return new ExitOrder(in.i64(), in.natural(), ApplicationCodec.constant(KINDS, in));
    }

    public static void write(ByteWriter out, Instance instance) {
        out.i64(instance.process()).string(instance.node()).field(instance.build(), ApplicationCodec::write)
                .flag(instance.isMember()).u8(SUPPORTS.indexOf(instance.support())).u8(HEALTHS.indexOf(instance.health()))
                .i64(instance.startRevision()).all(instance.oldValues(), ByteWriter::string)
                .u8(STAGES.indexOf(instance.stage()))
                .i64(instance.claim());
    }

    public static Instance instance(ByteReader in) {
        return new Instance(in.i64(), ApplicationCodec.text(in), ApplicationCodec.build(in), in.flag(),
                ApplicationCodec.constant(SUPPORTS, in), ApplicationCodec.constant(HEALTHS, in), in.natural(),
                in.all(4, ApplicationCodec::text), ApplicationCodec.constant(STAGES, in), in.natural());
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
