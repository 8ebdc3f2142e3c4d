package io.quarkiverse.raftconfig.fleet.previous;

import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.constant;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.failedReader;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.firstTexts;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.map;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.text;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.writeMap;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyCheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyUsage;
import io.quarkiverse.raftconfig.fleet.checks.model.ReplacedValue;
import io.quarkiverse.raftconfig.fleet.checks.model.SchemaDescription;
import io.quarkiverse.raftconfig.fleet.checks.model.StaleReader;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;

/** The bytes of what applications are asked and answer, as fields of frames. */
final class OldCheckCodec {
    /** By their codes. */
    private static final List<CheckRequest.Topic> TOPICS = List.of(CheckRequest.Topic.SCHEMA, CheckRequest.Topic.USAGE,
            CheckRequest.Topic.TYPES, CheckRequest.Topic.NEXT_START, CheckRequest.Topic.NEW_VALUES);
    private static final List<ChangeEffect> EFFECTS = List.of(ChangeEffect.LIVE, ChangeEffect.RESTART, ChangeEffect.UNUSED);

    private OldCheckCodec() {
    }

    /** A newer topic gets the code 255, for which the previous release returns an incomplete result. */
    static void write(ByteWriter out, CheckRequest request) {
        out.u8(TOPICS.indexOf(request.topic())).i64(request.revision()).all(request.changes(), OldCheckCodec::write)
                .all(request.otherwise(), OldCheckCodec::write).all(request.secrets(), ByteWriter::string)
                .flag(request.isTemporary()).i64(request.proposal());
        writeMap(out, request.secretValues(), ByteWriter::string, ByteWriter::string);
    }

    /** Null for a topic of a later version. */
    static @Nullable CheckRequest checkRequest(ByteReader in) {
        int topic = in.u8();
        return topic >= TOPICS.size() ? null
                : new CheckRequest(TOPICS.get(topic), in.natural(), in.all(5, OldCheckCodec::change),
                        in.all(5, OldCheckCodec::change), new TreeSet<>(in.all(4, ByteReader::string)), in.flag(), in.natural(),
                        in.hasMore() ? map(in, ByteReader::string, ByteReader::string) : Collections.emptySortedMap(),
                        false);
    }

    private static void write(ByteWriter out, Change change) {
        out.string(change.name()).optional(change.value(), ByteWriter::string);
    }

    private static Change change(ByteReader in) {
        return new Change(in.string(), in.optional(ByteReader::string), Expectation.none());
    }

    static void write(ByteWriter out, CheckResult checkResult) {
        writeMap(out.flag(checkResult.isComplete()), checkResult.propertyResults(), ByteWriter::string,
                OldCheckCodec::write);
    }

    static CheckResult checkResult(ByteReader in) {
        return new CheckResult(in.flag(), map(in, ByteReader::string, OldCheckCodec::propertyResult));
    }

    private static void write(ByteWriter out, PropertyCheckResult propertyResult) {
        PropertyUsage usage = propertyResult.usage();
        // An unknown effect has no code. It is sent as unused, without a reason why.
        boolean isUnknown = usage.effect() == ChangeEffect.UNKNOWN;
        out.u8(EFFECTS.indexOf(isUnknown ? ChangeEffect.UNUSED : usage.effect())).all(usage.keptBy(), ByteWriter::string)
                .all(usage.ignoredBy(), ByteWriter::string).optional(usage.didYouMean(), ByteWriter::string)
                .optional(usage.shadowedBy(), (to, it) -> to.string(it.name()).string(it.source()).i32(it.ordinal()));
        out.flag(propertyResult.needsRestart()).optional(propertyResult.whyUnknown(), ByteWriter::string)
                .optional(propertyResult.whyUnused(), ByteWriter::string).flag(propertyResult.isEffective())
                .all(propertyResult.rejectedBy(), OldApplicationCodec::write);
    }

    private static PropertyCheckResult propertyResult(ByteReader in) {
        PropertyUsage usage = new PropertyUsage(constant(EFFECTS, in), firstTexts(in), firstTexts(in),
                in.optional(OldApplicationCodec::text),
                in.optional(from -> new PropertyUsage.Shadow(text(from), text(from), from.i32())));
        PropertyCheckResult result = new PropertyCheckResult(usage, in.flag(), in.optional(OldApplicationCodec::text),
                in.optional(OldApplicationCodec::text),
                in.flag(), in.all(8, OldApplicationCodec::failedReader));
        return usage.isUsed() || result.whyUnused() != null ? result : result.with(usage.with(ChangeEffect.UNKNOWN));
    }

    static void writeRemaining(ByteWriter out, CheckResult checkResult) {
        SortedMap<String, List<String>> remaining = new TreeMap<>();
        checkResult.propertyResults().forEach((name, result) -> remaining.put(name, result.usage().remaining()));
        remaining.values().removeIf(List::isEmpty);
        writeMap(out, remaining, ByteWriter::string, OldApplicationCodec::writeTexts);
    }

    static CheckResult withRemaining(ByteReader in, CheckResult checkResult) {
        SortedMap<String, PropertyCheckResult> all = new TreeMap<>(checkResult.propertyResults());
        map(in, ByteReader::string, OldApplicationCodec::firstTexts).forEach((name, elements) -> all.computeIfPresent(name,
                (_, result) -> result.with(result.usage().withRemaining(elements))));
        return new CheckResult(checkResult.isComplete(), all);
    }

    static void writeReplaced(ByteWriter out, CheckResult checkResult) {
        writeMap(out, checkResult.replaced(), ByteWriter::string,
                (to, it) -> to.optional(it.value(), ByteWriter::string).string(it.source()).flag(it.isOverride()));
    }

    static CheckResult withReplaced(ByteReader in, CheckResult checkResult) {
        Map<String, ReplacedValue> replaced = map(in, ByteReader::string,
                from -> new ReplacedValue(from.optional(ByteReader::string), text(from), from.flag()));
        SortedMap<String, PropertyCheckResult> all = new TreeMap<>(checkResult.propertyResults());
        all.replaceAll((name, result) -> result.replacing(replaced.get(name)));
        return new CheckResult(checkResult.isComplete(), all);
    }

    static void write(ByteWriter out, SchemaDescription description) {
        out.all(description.declarations(),
                (to, it) -> to.string(it.name()).string(it.type()).string(it.allowed()).flag(it.isOptional())
                        .u8(EFFECTS.indexOf(it.effect())).string(it.declaredBy()).flag(it.isSecret()).flag(it.isOtherName())
                        .all(it.constraints(), ByteWriter::string).all(it.values(), ByteWriter::string));
        out.all(description.mappings(), (to, it) -> to.string(it.prefix()).string(it.declaredBy()));
    }

    static SchemaDescription description(ByteReader in) {
        return new SchemaDescription(in.all(28, OldCheckCodec::declared),
                in.all(8, from -> new SchemaDescription.Mapping(text(from), text(from))));
    }

    private static SchemaDescription.Declared declared(ByteReader in) {
        return new SchemaDescription.Declared(text(in), text(in), text(in), in.flag(), constant(EFFECTS, in), text(in),
                in.flag(), in.flag(), in.all(4, OldApplicationCodec::text), in.all(4, OldApplicationCodec::text), Map.of());
    }

    static void write(ByteWriter out, SchemaDescription.Deployed deployed) {
        out.string(deployed.name()).optional(deployed.value(), ByteWriter::string).string(deployed.source())
                .i32(deployed.ordinal());
    }

    static SchemaDescription.Deployed deployed(ByteReader in) {
        return new SchemaDescription.Deployed(text(in), in.optional(ByteReader::string), text(in), in.i32());
    }

    static void writeValueTypes(ByteWriter out, SchemaDescription description) {
        description.declarations().forEach(it -> OldReasonCodec.writeArguments(out, it.valueType()));
    }

    static SchemaDescription withValueTypes(ByteReader in, SchemaDescription description) {
        List<SchemaDescription.Declared> declarations = new ArrayList<>();
        description.declarations().forEach(it -> declarations.add(it.with(OldReasonCodec.readArguments(in))));
        return new SchemaDescription(declarations, description.mappings(), description.deployed(), description.live());
    }

    static void write(ByteWriter out, StaleReader stale) {
        out.string(stale.node()).string(stale.application()).field(stale.failed(), OldApplicationCodec::write)
                .all(stale.names(), ByteWriter::string);
    }

    static StaleReader staleReader(ByteReader in) {
        return new StaleReader(text(in), text(in), failedReader(in), firstTexts(in));
    }
}
