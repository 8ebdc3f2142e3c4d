package io.quarkiverse.raftconfig.fleet.restarts;

import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.texts;

import java.util.Base64;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec;
import io.quarkiverse.raftconfig.fleet.restarts.RestartProgress.Away;
import io.quarkiverse.raftconfig.fleet.restarts.RestartProgress.Before;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldReader;
import io.quarkiverse.raftconfig.raft.codec.FieldWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/** The fields of a roll call and its answer, and the text of a progress. {@code docs/formats.md} has both formats. */
public final class RestartCodec {
    private static final int PROGRESS_VERSION = 3;

    private static final List<ExitOrder.Kind> KINDS = List.of(ExitOrder.Kind.CLAIM, ExitOrder.Kind.DRAIN, ExitOrder.Kind.EXIT,
            ExitOrder.Kind.STAY);
    private static final List<Instance.Support> SUPPORTS = List.of(Instance.Support.SILENT, Instance.Support.SUPERVISED,
            Instance.Support.UNSUPERVISED, Instance.Support.PINNED);
    private static final List<Instance.Health> HEALTHS = List.of(Instance.Health.UNKNOWN, Instance.Health.NOT_READY,
            Instance.Health.READY, Instance.Health.ESTABLISHED);
    private static final List<Departure.Stage> STAGES = List.of(Departure.Stage.STAYING, Departure.Stage.CLAIMED,
            Departure.Stage.DRAINING, Departure.Stage.DRAINED, Departure.Stage.EXITING);
    private static final List<ServiceStatus.State> STATES = List.of(ServiceStatus.State.NO_ANSWER, ServiceStatus.State.READY,
            ServiceStatus.State.DOWN, ServiceStatus.State.STARTING, ServiceStatus.State.NO_CHECKS);

    private RestartCodec() {
    }

    public static void write(FieldWriter out, ExitOrder order) {
        out.number(1, order.process()).number(2, order.claim()).constant(3, order.kind(), KINDS);
    }

    public static ExitOrder order(FieldReader in) {
        return new ExitOrder(in.number(1), in.natural(2), in.constant(3, KINDS));
    }

    public static void write(FieldWriter out, Instance instance) {
        out.number(1, instance.process()).text(2, instance.node()).record(3, instance.build(), ApplicationCodec::write)
                .flag(4, instance.isMember()).constant(5, instance.support(), SUPPORTS).constant(6, instance.health(), HEALTHS)
                .number(7, instance.startRevision()).texts(8, instance.oldValues()).constant(9, instance.stage(), STAGES)
                .number(10, instance.claim()).record(11, instance.details(), RestartCodec::write);
    }

    public static Instance instance(FieldReader in) {
        return new Instance(in.number(1), ApplicationCodec.text(in, 2), in.record(3, ApplicationCodec::build), in.flag(4),
                in.constant(5, SUPPORTS), in.constant(6, HEALTHS), in.natural(7), texts(in, 8), in.constant(9, STAGES),
                in.natural(10), in.optionalRecord(11, RestartCodec::details));
    }

    private static void write(FieldWriter out, InstanceDetails details) {
        out.record(1, details.origin(), ApplicationCodec::write).number(2, details.probationMillis())
                .number(3, details.drainMillis()).texts(4, details.changed()).texts(5, details.downChecks())
                .texts(6, details.failedBeans()).flag(7, details.hasOpenChecks())
                .record(8, details.service(), RestartCodec::write);
    }

    private static InstanceDetails details(FieldReader in) {
        return new InstanceDetails(in.record(1, ApplicationCodec::origin), in.natural(2), in.natural(3), texts(in, 4),
                texts(in, 5), texts(in, 6), in.flag(7), in.optionalRecord(8, RestartCodec::service));
    }

    private static void write(FieldWriter out, ServiceStatus service) {
        out.text(1, service.version()).constant(2, service.state(), STATES).texts(3, service.downChecks());
    }

    private static ServiceStatus service(FieldReader in) {
        return new ServiceStatus(ApplicationCodec.text(in, 1), in.constant(2, STATES), texts(in, 3));
    }

    public static String text(RestartProgress progress) {
        ByteWriter out = new ByteWriter().u8(PROGRESS_VERSION);
        // As one record, whose length shows if the text was cut off.
        new FieldWriter(out).record(1, progress, RestartCodec::write);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toArray());
    }

    /** Null unless {@link #text} has made {@code text}. */
    public static @Nullable RestartProgress progress(String text) {
        try {
            ByteReader in = new ByteReader(Base64.getUrlDecoder().decode(text));
            return in.u8() == PROGRESS_VERSION ? new FieldReader(in).optionalRecord(1, RestartCodec::progressFields) : null;
        } catch (IllegalArgumentException | MalformedException e) {
            return null;
        }
    }

    private static void write(FieldWriter out, RestartProgress progress) {
        out.text(1, progress.cluster()).number(2, progress.revision()).record(3, progress.before(), RestartCodec::write)
                .number(4, progress.updated()).records(5, progress.away(), RestartCodec::write)
                .record(6, progress.first(), RestartCodec::write).number(7, progress.progressAtMillis());
    }

    private static RestartProgress progressFields(FieldReader in) {
        return new RestartProgress(ApplicationCodec.text(in, 1), in.natural(2), in.optionalRecord(3, RestartCodec::before),
                in.count(4), in.records(5, RestartCodec::away), in.optionalRecord(6, RestartCodec::away), in.natural(7));
    }

    private static void write(FieldWriter out, Before before) {
        out.number(1, before.instances()).number(2, before.ready()).flag(3, before.isComplete()).texts(4, before.names())
                .texts(5, before.failedBeans());
    }

    private static Before before(FieldReader in) {
        return new Before(in.count(1), in.count(2), in.flag(3), texts(in, 4), texts(in, 5));
    }

    private static void write(FieldWriter out, Away away) {
        out.number(1, away.process()).number(2, away.claim()).text(3, away.node())
                .record(4, away.build(), ApplicationCodec::write).record(5, away.origin(), ApplicationCodec::write)
                .flag(6, away.isWriteOnlySuspect()).texts(7, away.untriedNames()).number(8, away.sinceMillis());
    }

    private static Away away(FieldReader in) {
        return new Away(in.number(1), in.natural(2), ApplicationCodec.text(in, 3), in.record(4, ApplicationCodec::build),
                in.optionalRecord(5, ApplicationCodec::origin), in.flag(6), texts(in, 7), in.natural(8));
    }
}
