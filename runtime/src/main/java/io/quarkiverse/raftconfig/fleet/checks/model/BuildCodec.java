package io.quarkiverse.raftconfig.fleet.checks.model;

import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.name;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.shortTextMap;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.text;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.textMap;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.texts;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldReader;
import io.quarkiverse.raftconfig.raft.codec.FieldWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/** The fields of what instances report without being asked. */
public final class BuildCodec {
    private static final List<InstanceStart.Outcome> OUTCOMES = List.of(InstanceStart.Outcome.OPEN, InstanceStart.Outcome.LOST,
            InstanceStart.Outcome.STOPPED, InstanceStart.Outcome.FAILED, InstanceStart.Outcome.EXITED,
            InstanceStart.Outcome.GOOD);

    private BuildCodec() {
    }

    public static void write(FieldWriter out, OutdatedInstances outdated) {
        out.number(1, outdated.instances()).records(2, outdated.byName().entrySet(), BuildCodec::writeCount);
    }

    public static OutdatedInstances outdated(FieldReader in) {
        return new OutdatedInstances(in.natural(1), counts(in, 2));
    }

    private static void writeCount(FieldWriter out, Map.Entry<String, Long> count) {
        out.text(1, count.getKey()).number(2, count.getValue());
    }

    private static SortedMap<String, Long> counts(FieldReader in, int field) {
        return in.map(field, entry -> entry.text(1), entry -> entry.natural(2));
    }

    public static void write(FieldWriter out, BuildConstraints constraints) {
        out.records(1, constraints.held().entrySet(), ApplicationCodec::writeTextEntry)
                .records(2, constraints.keys(), (to, key) -> to.number(1, key))
                .bytes(3, bytesOf(constraints.used()))
                .records(4, constraints.overrides().byNode().entrySet(),
                        (to, it) -> to.text(1, it.getKey()).bytes(2, bytesOf(it.getValue())))
                .record(5, constraints.login(), (to, globs) -> to.texts(1, globs));
    }

    public static BuildConstraints constraints(FieldReader in) {
        return new BuildConstraints(textMap(in, 1), new TreeSet<>(in.records(2, key -> (int) key.number(1))), usedNames(in, 3),
                new OverriddenNames(in.map(4, entry -> text(entry, 1), entry -> usedNames(entry, 2))),
                in.optionalRecord(5, globs -> texts(globs, 1)));
    }

    /** Checksums are random and many, so each takes just its four bytes. */
    private static Bytes bytesOf(UsedNames names) {
        return Bytes.wrap(new ByteWriter().all(names.checksums(), ByteWriter::i32).toArray());
    }

    private static UsedNames usedNames(FieldReader in, int field) {
        ByteReader checksums = new ByteReader(in.bytes(field).toArray());
        return UsedNames.ofChecksums(IntStream.range(0, checksums.count(Integer.BYTES)).map(_ -> checksums.i32()));
    }

    public static void write(FieldWriter out, LoginNames.Known known) {
        out.number(1, known.version()).texts(2, known.names().profiles()).texts(3, known.names().globs());
    }

    public static LoginNames.Known knownLogin(FieldReader in) {
        return new LoginNames.Known(in.natural(1), new LoginNames(texts(in, 2), texts(in, 3)));
    }

    public static void write(FieldWriter out, InstanceStart start) {
        out.number(1, start.id()).record(2, start.build(), ApplicationCodec::write).text(3, start.node())
                .number(4, start.revision()).number(5, start.beganAtMillis()).number(6, start.link())
                .constant(7, start.outcome(), OUTCOMES).record(8, start.inputs(), BuildCodec::write)
                .record(9, start.origin(), ApplicationCodec::write);
    }

    public static InstanceStart instanceStart(FieldReader in) {
        return new InstanceStart(in.number(1), in.record(2, ApplicationCodec::build), name(in, 3), in.natural(4),
                in.natural(5), in.natural(6), in.constant(7, OUTCOMES), in.optionalRecord(8, BuildCodec::inputs),
                in.optionalRecord(9, ApplicationCodec::origin));
    }

    private static void write(FieldWriter out, StartInputs inputs) {
        out.number(1, inputs.fromRevision()).texts(2, inputs.changed()).texts(3, inputs.missing()).texts(4, inputs.invalid());
    }

    private static StartInputs inputs(FieldReader in) {
        StartInputs inputs = new StartInputs(in.natural(1), in.texts(2), in.texts(3), StartInputs.fitting(in.texts(4)));
        if (!inputs.isWithinLimit()) {
            throw new MalformedException("a start with too many names");
        }
        return inputs;
    }

    public static void write(FieldWriter out, BuildInstances instances) {
        out.number(1, instances.count()).number(2, instances.lowestRevision())
                .record(3, instances.outdated(), BuildCodec::write).texts(4, instances.outdatedNodes())
                .records(5, instances.failed().entrySet(),
                        (to, it) -> to.record(1, it.getKey(), ApplicationCodec::write).number(2, it.getValue()))
                .records(6, instances.rejectedNames().entrySet(),
                        (to, it) -> to.record(1, it.getKey(), ApplicationCodec::write).texts(2, it.getValue()))
                .records(7, instances.startupValues().entrySet(), ApplicationCodec::writeTextEntry)
                .records(8, instances.credentials().entrySet(), BuildCodec::writeCount).texts(9, instances.warnings())
                .number(10, instances.notReady());
    }

    public static BuildInstances instances(FieldReader in) {
        return new BuildInstances(in.natural(1), in.natural(2), in.record(3, BuildCodec::outdated), texts(in, 4),
                in.map(5, entry -> entry.record(1, ApplicationCodec::failedReader), entry -> entry.natural(2)),
                in.map(6, entry -> entry.record(1, ApplicationCodec::failedReader), entry -> texts(entry, 2)),
                shortTextMap(in, 7), counts(in, 8), texts(in, 9), in.natural(10));
    }
}
