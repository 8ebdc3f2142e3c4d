package io.quarkiverse.raftconfig.fleet.checks.model;

import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.byBuild;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.first;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.optionalText;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.shortTextMap;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.text;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.textMap;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.texts;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.withBuild;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.raft.codec.FieldReader;
import io.quarkiverse.raftconfig.raft.codec.FieldWriter;

/** The fields of what applications are asked and answer. */
public final class CheckCodec {
    private static final List<CheckRequest.Topic> TOPICS = List.of(CheckRequest.Topic.SCHEMA, CheckRequest.Topic.USAGE,
            CheckRequest.Topic.TYPES, CheckRequest.Topic.NEXT_START, CheckRequest.Topic.NEW_VALUES,
            CheckRequest.Topic.STANDALONE, CheckRequest.Topic.LOGIN);
    private static final List<ChangeEffect> EFFECTS = List.of(ChangeEffect.UNKNOWN, ChangeEffect.LIVE, ChangeEffect.RESTART,
            ChangeEffect.UNUSED);
    private static final List<ChangeEffect> DECLARED_EFFECTS = List.of(ChangeEffect.LIVE, ChangeEffect.RESTART,
            ChangeEffect.UNUSED);

    private CheckCodec() {
    }

    public static void write(FieldWriter out, CheckRequest request) {
        out.constant(1, request.topic(), TOPICS).number(2, request.revision()).records(3, request.changes(), CheckCodec::write)
                .records(4, request.otherwise(), CheckCodec::write).texts(5, request.secrets()).flag(6, request.isTemporary())
                .number(7, request.proposal()).records(8, request.secretValues().entrySet(), ApplicationCodec::writeTextEntry)
                .flag(9, request.isRehearsed());
    }

    /** Null for a topic of a later version. */
    public static @Nullable CheckRequest checkRequest(FieldReader in) {
        int topic = in.count(1);
        return topic >= TOPICS.size() ? null
                : new CheckRequest(TOPICS.get(topic), in.natural(2), in.records(3, CheckCodec::change),
                        in.records(4, CheckCodec::change), new TreeSet<>(in.texts(5)), in.flag(6), in.natural(7),
                        textMap(in, 8), in.flag(9));
    }

    private static void write(FieldWriter out, Change change) {
        out.text(1, change.name()).text(2, change.value());
    }

    private static Change change(FieldReader in) {
        return new Change(in.text(1), in.optionalText(2), Expectation.none());
    }

    /** Without the violations, which a failure carries. */
    public static void write(FieldWriter out, CombinedCheckResults results) {
        out.texts(1, results.unchecked()).texts(2, results.partlyChecked()).record(3, results.byBuild(),
                (to, all) -> to.records(1, all.entrySet(), ApplicationCodec.<CheckResult> withBuild(CheckCodec::write)));
    }

    public static CombinedCheckResults checkResults(FieldReader in) {
        return new CombinedCheckResults(in.texts(1), in.texts(2),
                in.optionalRecord(3, all -> byBuild(all, 1, entry -> entry.record(2, CheckCodec::checkResult))));
    }

    /** Without the revision and the profiles of its inputs, which the member that asks knows. */
    public static void write(FieldWriter out, CheckResult result) {
        out.flag(1, result.isComplete())
                .records(2, result.propertyResults().entrySet(),
                        (to, it) -> to.text(1, it.getKey()).record(2, it.getValue(), CheckCodec::write))
                .texts(3, result.inputs().values()).texts(4, result.inputs().names()).texts(5, result.logins());
    }

    public static CheckResult checkResult(FieldReader in) {
        return new CheckResult(in.flag(1),
                in.map(2, entry -> entry.text(1), entry -> entry.record(2, CheckCodec::propertyResult)),
                new CheckInputs(0, List.of(), texts(in, 3), texts(in, 4)), texts(in, 5));
    }

    private static void write(FieldWriter out, PropertyCheckResult result) {
        out.record(1, result.usage(), CheckCodec::write).flag(2, result.needsRestart()).text(3, result.whyUnknown())
                .text(4, result.whyUnused()).flag(5, result.isEffective())
                .records(6, result.rejectedBy(), ApplicationCodec::write).record(7, result.replaced(),
                        (to, it) -> to.text(1, it.value()).text(2, it.source()).flag(3, it.isOverride()));
    }

    /** A property counts as unused only with a reason. */
    private static PropertyCheckResult propertyResult(FieldReader in) {
        PropertyUsage usage = in.record(1, CheckCodec::usage);
        PropertyCheckResult result = new PropertyCheckResult(usage, in.flag(2), optionalText(in, 3), optionalText(in, 4),
                in.flag(5), in.records(6, ApplicationCodec::failedReader),
                in.optionalRecord(7, from -> new ReplacedValue(from.optionalText(1), text(from, 2), from.flag(3))));
        return usage.isUsed() || result.whyUnused() != null ? result : result.with(usage.with(ChangeEffect.UNKNOWN));
    }

    private static void write(FieldWriter out, PropertyUsage usage) {
        out.constant(1, usage.effect(), EFFECTS).texts(2, usage.keptBy()).texts(3, usage.ignoredBy())
                .text(4, usage.didYouMean())
                .record(5, usage.shadowedBy(), (to, it) -> to.text(1, it.name()).text(2, it.source()).number(3, it.ordinal()))
                .texts(6, usage.remaining());
    }

    private static PropertyUsage usage(FieldReader in) {
        return new PropertyUsage(in.constant(1, EFFECTS), first(texts(in, 2)), first(texts(in, 3)), optionalText(in, 4),
                in.optionalRecord(5, from -> new PropertyUsage.Shadow(text(from, 1), text(from, 2), (int) from.number(3))),
                first(texts(in, 6)));
    }

    public static void write(FieldWriter out, SchemaDescription description) {
        out.records(1, description.declarations(), CheckCodec::write)
                .records(2, description.mappings(), (to, it) -> to.text(1, it.prefix()).text(2, it.declaredBy()))
                .record(3, description.deployed(), (to, all) -> to.records(1, all, CheckCodec::write))
                .record(4, description.live(), (to, all) -> to.texts(1, all));
    }

    public static SchemaDescription description(FieldReader in) {
        return new SchemaDescription(in.records(1, CheckCodec::declared),
                in.records(2, from -> new SchemaDescription.Mapping(text(from, 1), text(from, 2))),
                in.optionalRecord(3, all -> all.records(1, CheckCodec::deployed)), in.optionalRecord(4, all -> all.texts(1)));
    }

    private static void write(FieldWriter out, SchemaDescription.Declared declared) {
        out.text(1, declared.name()).text(2, declared.type()).text(3, declared.allowed()).flag(4, declared.isOptional())
                .constant(5, declared.effect(), DECLARED_EFFECTS).text(6, declared.declaredBy()).flag(7, declared.isSecret())
                .flag(8, declared.isOtherName()).texts(9, declared.constraints()).texts(10, declared.values())
                .records(11, new TreeMap<>(declared.valueType()).entrySet(), ApplicationCodec::writeTextEntry);
    }

    private static SchemaDescription.Declared declared(FieldReader in) {
        return new SchemaDescription.Declared(text(in, 1), text(in, 2), text(in, 3), in.flag(4),
                in.constant(5, DECLARED_EFFECTS), text(in, 6), in.flag(7), in.flag(8), texts(in, 9), texts(in, 10),
                ReasonCodec.valid(shortTextMap(in, 11)));
    }

    private static void write(FieldWriter out, SchemaDescription.Deployed deployed) {
        out.text(1, deployed.name()).text(2, deployed.value()).text(3, deployed.source()).number(4, deployed.ordinal());
    }

    private static SchemaDescription.Deployed deployed(FieldReader in) {
        return new SchemaDescription.Deployed(text(in, 1), in.optionalText(2), text(in, 3), (int) in.number(4));
    }

    public static void write(FieldWriter out, StandaloneValues values) {
        out.text(1, values.profile()).number(2, values.ordinal())
                .records(3, values.stored().entrySet(), ApplicationCodec::writeTextEntry)
                .records(4, values.variables().entrySet(), ApplicationCodec::writeTextEntry)
                .records(5, values.settings().entrySet(), ApplicationCodec::writeTextEntry)
                .records(6, values.differences().entrySet(), ApplicationCodec::writeTextEntry);
    }

    public static StandaloneValues standalone(FieldReader in) {
        return new StandaloneValues(in.text(1), (int) in.number(2), textMap(in, 3), textMap(in, 4), textMap(in, 5),
                shortTextMap(in, 6));
    }

    public static void write(FieldWriter out, StaleReader stale) {
        out.text(1, stale.node()).text(2, stale.application()).record(3, stale.failed(), ApplicationCodec::write)
                .texts(4, stale.names());
    }

    public static StaleReader staleReader(FieldReader in) {
        return new StaleReader(text(in, 1), text(in, 2), in.record(3, ApplicationCodec::failedReader), texts(in, 4));
    }
}
