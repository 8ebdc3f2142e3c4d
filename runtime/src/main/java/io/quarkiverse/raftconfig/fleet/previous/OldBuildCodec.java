package io.quarkiverse.raftconfig.fleet.previous;

import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.build;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.constant;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.firstTexts;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.map;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.texts;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.writeMap;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.OutdatedInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.OverriddenNames;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.fleet.checks.model.UsedNames;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/**
 * The bytes of what instances report without being asked, as fields of frames. Some fields of the elements of a list follow the
 * whole list, and may be missing.
 */
final class OldBuildCodec {
    /** By their codes. */
    private static final List<InstanceStart.Outcome> OUTCOMES = List.of(InstanceStart.Outcome.OPEN, InstanceStart.Outcome.LOST,
            InstanceStart.Outcome.STOPPED, InstanceStart.Outcome.FAILED, InstanceStart.Outcome.EXITED,
            InstanceStart.Outcome.GOOD);

    private OldBuildCodec() {
    }

    static void write(ByteWriter out, OutdatedInstances outdated) {
        writeMap(out.i64(outdated.instances()), outdated.byName(), ByteWriter::string, ByteWriter::i64);
    }

    static OutdatedInstances outdated(ByteReader in) {
        return new OutdatedInstances(in.natural(), map(in, ByteReader::string, ByteReader::natural));
    }

    /** Without their overrides. */
    static void writeConstraints(ByteWriter out, SortedMap<ApplicationBuild, BuildConstraints> all) {
        writeMap(out, all, OldApplicationCodec::write, OldBuildCodec::write);
        all.values().forEach(it -> write(out, it.used()));
    }

    static SortedMap<ApplicationBuild, BuildConstraints> constraints(ByteReader in) {
        SortedMap<ApplicationBuild, BuildConstraints> all = map(in, OldApplicationCodec::build,
                OldBuildCodec::constraintsOfBuild);
        if (in.hasMore()) {
            all.replaceAll((_, it) -> it.with(usedNames(in), it.overrides()));
        }
        return all;
    }

    private static void write(ByteWriter out, BuildConstraints constraints) {
        writeMap(out, constraints.held(), ByteWriter::string, ByteWriter::string);
        out.all(constraints.keys(), ByteWriter::i32);
    }

    private static BuildConstraints constraintsOfBuild(ByteReader in) {
        return new BuildConstraints(map(in, ByteReader::string, ByteReader::string), new TreeSet<>(in.all(4, ByteReader::i32)),
                UsedNames.ANY, OverriddenNames.NONE, null);
    }

    static void writeOverrides(ByteWriter out, SortedMap<ApplicationBuild, BuildConstraints> all) {
        all.values().forEach(it -> writeMap(out, it.overrides().byNode(), ByteWriter::string, OldBuildCodec::write));
    }

    static void readOverrides(ByteReader in, SortedMap<ApplicationBuild, BuildConstraints> into) {
        into.replaceAll(
                (_, it) -> it.with(it.used(),
                        new OverriddenNames(map(in, OldApplicationCodec::text, OldBuildCodec::usedNames))));
    }

    private static void write(ByteWriter out, UsedNames names) {
        out.all(names.checksums(), ByteWriter::i32);
    }

    private static UsedNames usedNames(ByteReader in) {
        return UsedNames.ofChecksums(in.all(4, ByteReader::i32).stream().mapToInt(Integer::intValue));
    }

    /** Without its inputs. */
    static void write(ByteWriter out, InstanceStart start) {
        out.i64(start.id()).field(start.build(), OldApplicationCodec::write).string(start.node()).i64(start.revision())
                .i64(start.beganAtMillis()).i64(start.link()).u8(OUTCOMES.indexOf(start.outcome()));
    }

    static InstanceStart instanceStart(ByteReader in) {
        InstanceStart start = new InstanceStart(in.i64(), build(in), in.string(), in.natural(), in.natural(), in.natural(),
                constant(OUTCOMES, in), null, null);
        if (start.node().length() > ApplicationBuild.TEXT_MAX) {
            throw new MalformedException("a node with a long name");
        }
        return start;
    }

    static void writeInputs(ByteWriter out, List<InstanceStart> starts) {
        starts.forEach(start -> out.optional(start.inputs(), (to, it) -> to.i64(it.fromRevision())
                .all(it.changed(), ByteWriter::string).all(it.missing(), ByteWriter::string)));
        starts.forEach(it -> out.all(it.inputs() == null ? List.<String> of() : it.inputs().invalid(), ByteWriter::string));
    }

    static void readInputs(ByteReader in, List<InstanceStart> into) {
        if (in.hasMore()) {
            into.replaceAll(it -> it.withInputs(in.optional(OldBuildCodec::inputs)));
        }
        if (in.hasMore()) {
            into.replaceAll(it -> withInvalid(it, in.all(4, ByteReader::string)));
        }
    }

    private static StartInputs inputs(ByteReader in) {
        StartInputs inputs = new StartInputs(in.natural(), in.all(4, ByteReader::string), in.all(4, ByteReader::string));
        if (!inputs.isWithinLimit()) {
            throw new MalformedException("a start with too many names");
        }
        return inputs;
    }

    private static InstanceStart withInvalid(InstanceStart start, List<String> names) {
        return start.inputs() == null ? start : start.withInputs(start.inputs().withInvalid(names));
    }

    static void writeCensus(ByteWriter out, SortedMap<ApplicationBuild, BuildInstances> census) {
        writeMap(out, census, OldApplicationCodec::write, OldBuildCodec::write);
        for (BuildInstances instances : census.values()) {
            writeMap(out, instances.rejectedNames(), OldApplicationCodec::write, OldApplicationCodec::writeTexts);
            writeMap(out, instances.startupValues(), ByteWriter::string, ByteWriter::string);
        }
        census.values().forEach(it -> out.all(it.warnings(), ByteWriter::string));
        census.values().forEach(it -> writeMap(out, it.credentials(), ByteWriter::string, ByteWriter::i64));
    }

    static SortedMap<ApplicationBuild, BuildInstances> census(ByteReader in) {
        SortedMap<ApplicationBuild, BuildInstances> builds = map(in, OldApplicationCodec::build, OldBuildCodec::instances);
        if (in.hasMore()) {
            builds.replaceAll((_, it) -> it.with(map(in, OldApplicationCodec::failedReader, OldApplicationCodec::texts),
                    map(in, OldApplicationCodec::text, OldApplicationCodec::text)));
        }
        if (in.hasMore()) {
            builds.replaceAll((_, it) -> it.withWarnings(firstTexts(in)));
        }
        if (in.hasMore()) {
            builds.replaceAll((_, it) -> it.withCredentials(map(in, ByteReader::string, ByteReader::natural)));
        }
        return builds;
    }

    private static void write(ByteWriter out, BuildInstances instances) {
        out.i64(instances.count()).i64(instances.lowestRevision()).field(instances.outdated(), OldBuildCodec::write)
                .all(instances.outdatedNodes(), ByteWriter::string);
        writeMap(out, instances.failed(), OldApplicationCodec::write, ByteWriter::i64);
    }

    private static BuildInstances instances(ByteReader in) {
        return new BuildInstances(in.natural(), in.natural(), outdated(in), texts(in),
                map(in, OldApplicationCodec::failedReader, ByteReader::natural), new TreeMap<>(), new TreeMap<>(),
                new TreeMap<>(), List.of(), 0);
    }
}
