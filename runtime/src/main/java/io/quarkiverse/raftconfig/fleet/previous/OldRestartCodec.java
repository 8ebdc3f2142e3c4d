package io.quarkiverse.raftconfig.fleet.previous;

import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.texts;

import java.util.List;

import io.quarkiverse.raftconfig.fleet.restarts.Departure;
import io.quarkiverse.raftconfig.fleet.restarts.ExitOrder;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;

/** The bytes of a roll call and its answer. */
final class OldRestartCodec {

    /** The place of a constant in its list is its byte. */
    private static final List<ExitOrder.Kind> KINDS = List.of(ExitOrder.Kind.CLAIM, ExitOrder.Kind.DRAIN, ExitOrder.Kind.EXIT,
            ExitOrder.Kind.STAY);
    /** A node of the previous release sends 3 for a follower that is too old for a roll call. */
    private static final List<Instance.Support> SUPPORTS = List.of(Instance.Support.SUPERVISED, Instance.Support.UNSUPERVISED,
            Instance.Support.PINNED, Instance.Support.SILENT, Instance.Support.SILENT);
    private static final List<Instance.Health> HEALTHS = List.of(Instance.Health.UNKNOWN, Instance.Health.NOT_READY,
            Instance.Health.READY, Instance.Health.ESTABLISHED);
    private static final List<Departure.Stage> STAGES = List.of(Departure.Stage.STAYING, Departure.Stage.CLAIMED,
            Departure.Stage.DRAINING, Departure.Stage.DRAINED, Departure.Stage.EXITING);

    private OldRestartCodec() {
    }

    static void write(ByteWriter out, ExitOrder order) {
        out.i64(order.process()).i64(order.claim()).u8(KINDS.indexOf(order.kind()));
    }

    static ExitOrder order(ByteReader in) {
        return new ExitOrder(in.i64(), in.natural(), OldApplicationCodec.constant(KINDS, in));
    }

    static void write(ByteWriter out, Instance instance) {
        out.i64(instance.process()).string(instance.node()).field(instance.build(), OldApplicationCodec::write)
                .flag(instance.isMember()).u8(SUPPORTS.lastIndexOf(instance.support())).u8(HEALTHS.indexOf(instance.health()))
                .i64(instance.startRevision()).all(instance.oldValues(), ByteWriter::string)
                .u8(STAGES.indexOf(instance.stage()))
                .i64(instance.claim());
    }

    static Instance instance(ByteReader in) {
        return new Instance(in.i64(), OldApplicationCodec.text(in), OldApplicationCodec.build(in), in.flag(),
                OldApplicationCodec.constant(SUPPORTS, in), OldApplicationCodec.constant(HEALTHS, in), in.natural(),
                texts(in), OldApplicationCodec.constant(STAGES, in), in.natural(), null);
    }
}
