package io.quarkiverse.raftconfig.writes.rules;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.properties.command.PropertyValueRules;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.name.Embedding;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.name.RestClientHeaderNames;
import io.quarkiverse.raftconfig.properties.name.StorableSettings;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;
import io.quarkiverse.raftconfig.writes.model.WriteRule;

/** What the settings and the application on this node allow: names, values and sizes. No message contains a value. */
public record WriteValidator(WriteLimits limits, ApplicationChecks values, SecretEncryption encryption) {

    /** The most violations that are reported for new values: most names of an application's own file may be protected. */
    public static final int IMPORT_VIOLATIONS_MAX = 1000;
    /** The most violations that are reported for earlier values. */
    private static final int VIOLATIONS_MAX = 20;

    public NameRules names() {
        return encryption.names();
    }

    /** Whether {@code names.trial} has the property, and running instances can try it. */
    public boolean needsTrial(String name) {
        return names().isTriedFirst(name) && !values.needsRestart(name);
    }

    /** Whether {@code name} is a setting of another application that only that one can confirm. */
    public boolean needsConfirmation(String name) {
        return values.isOfAnotherApplication(name) && names().needsOpening(name);
    }

    /** Whether a property with this name can get a value. */
    public boolean canStore(String name) {
        return nameProblem(new Change(name, "", Expectation.none())) == null;
    }

    /**
     * Why an import can't contain {@code change}; null if it can.
     *
     * @param acceptsUnknown whether the name may be one that only a later release maps
     */
    public @Nullable CodedReason problem(Change change, boolean acceptsUnknown) {
        Change meant = RecordKind.meant(change);
        try {
            checkSizes(meant);
        } catch (RejectedWrite tooLarge) {
            return tooLarge.violations().getFirst().reason();
        }
        List<CodedViolation> violations = new ArrayList<>();
        // The rules of the import decide about a value that can't be checked.
        addProblems(violations, meant, (name, value) -> problemsOfNewValue(name, value, acceptsUnknown, true),
                names()::isSecret);
        return violations.isEmpty() ? null
                : violations.getFirst().reason()
                        .withMessage(violations.stream().map(CodedViolation::message).collect(Collectors.joining("; ")));
    }

    /** Before all rules, because the work of some grows with the square of the length of a name. */
    public static void checkNameLengths(Transaction transaction) {
        List<CodedViolation> violations = new ArrayList<>();
        transaction.compares().forEach(it -> addIfTooLong(violations, it.name()));
        transaction.allChanges().forEach(it -> addIfTooLong(violations, it.name()));
        WriteErrors.refuse(violations);
    }

    private static void addIfTooLong(List<CodedViolation> violations, String stored) {
        String name = RecordKind.propertyOf(stored);
        if (name.length() > PropertyName.BYTES_MAX && violations.size() < IMPORT_VIOLATIONS_MAX) {
            addIfAny(violations, name, PropertyName.problem(name));
        }
    }

    /** {@link WriteRule#NAMES}. */
    void checkNames(Write write, WriteContext context) {
        check(write, context, ApplicationChecks.NONE::problems, IMPORT_VIOLATIONS_MAX);
    }

    /** {@link WriteRule#TYPES}. */
    void checkTypes(Write write, WriteContext context) {
        check(write, context, values::problemsWhereDeclared, VIOLATIONS_MAX);
    }

    /** {@link WriteRule#NEW_VALUES}. */
    void checkNewValues(Write write, WriteContext context) {
        boolean mayBeNew = write.kind().policy().hasNewValues();
        boolean acceptsUnchecked = write.goesBack() || write.chooses(WriteRule.CHECKED, WriteRule.Choice.ACCEPT);
        check(write, context, (name, value) -> mayBeNew && !isStoredOrPlanned(name, value, context.visible())
                ? problemsOfNewValue(name, value, write.acceptsUnknownNames(), acceptsUnchecked)
                : problems(name, value, true), IMPORT_VIOLATIONS_MAX);
        checkFlags(write, context);
    }

    private List<CodedReason> problemsOfNewValue(String name, String value, boolean acceptsUnknown, boolean acceptsUnchecked) {
        List<CodedReason> problems = problems(name, value, acceptsUnknown);
        List<CodedReason> all = problems.isEmpty() ? values.likelyMistakes(name, value) : problems;
        return all.isEmpty() || !acceptsUnchecked ? all
                : all.stream().filter(it -> !it.canBeOverruled()).toList();
    }

    /** An unknown name below a mapping does no harm, because the config source hides it from this build. */
    private List<CodedReason> problems(String name, String value, boolean acceptsUnknown) {
        return values.problems(name, value).stream().filter(it -> !(acceptsUnknown && it.is(ReasonCode.UNMAPPED_NAME)))
                .toList();
    }

    /** Such a value is not new: the temporary write of a follower repeats it as the value to which the property returns. */
    static boolean isStoredOrPlanned(String name, String value, ClientVisibleState state) {
        PlannedChange planned = state.planOf(name);
        return state.get(name).filter(it -> it.value().equals(value)).isPresent()
                || (planned != null && value.equals(planned.value()));
    }

    private void checkFlags(Write write, WriteContext context) {
        List<Change> flags = write.changes().stream().filter(it -> FeatureFlags.isName(it.name())).toList();
        if (!flags.isEmpty()) {
            Set<String> removed = flags.stream().filter(it -> it.value() == null).map(Change::name).collect(Collectors.toSet());
            FlagChecks checks = new FlagChecks(this, context.visible().table(), removed::contains);
            List<CodedViolation> violations = new ArrayList<>();
            flags.forEach(it -> addIfAny(violations, it.name(), checks.problem(it)));
            WriteErrors.refuse(violations.subList(0, Math.min(violations.size(), IMPORT_VIOLATIONS_MAX)));
        }
    }

    private void check(Write write, WriteContext context, BiFunction<String, String, List<CodedReason>> ofApplication,
            int violationsMax) {
        List<CodedViolation> violations = new ArrayList<>();
        Predicate<String> isSecret = name -> context.visible().get(name).map(encryption::isSecret)
                .orElseGet(() -> names().isSecret(name));
        for (Compare compare : write.transaction().compares()) {
            addIfAny(violations, compare.name(), PropertyName.problem(compare.name()));
            addIfAny(violations, compare.name(), expectationProblem(compare.name(), compare.expectation(), isSecret));
        }
        write.concerned().stream().takeWhile(it -> violations.size() < violationsMax)
                .filter(it -> write.kind().validates(it.name(), names()))
                .forEach(it -> addProblems(violations, it, ofApplication, isSecret));
        String comment = write.transaction().comment();
        addIfAny(violations, "comment",
                comment == null || PropertyValueRules.isUnicode(comment) ? null : ReasonCode.NOT_UNICODE.of());
        WriteErrors.refuse(violations);
    }

    /** The rules of the application are only checked for names and values that are valid otherwise. */
    private void addProblems(List<CodedViolation> violations, Change change,
            BiFunction<String, String, List<CodedReason>> ofApplication, Predicate<String> isSecret) {
        int before = violations.size();
        addIfAny(violations, change.name(), nameProblem(change));
        String value = change.value();
        if (value != null) {
            addIfAny(violations, change.name(), PropertyValueRules.problem(value));
            addIfAny(violations, change.name(), LogLevelNames.problem(change.name(), value));
            addIfAny(violations, change.name(), RestClientHeaderNames.problem(change.name(), value));
        }
        if (value != null && violations.size() == before) {
            ofApplication.apply(change.name(), value).forEach(it -> addIfAny(violations, change.name(), it));
        }
        addIfAny(violations, change.name(), expectationProblem(change.name(), change.expectation(), isSecret));
    }

    /** Secret values are not compared: a caller could guess them by trying. */
    private static @Nullable CodedReason expectationProblem(String name, Expectation expectation, Predicate<String> isSecret) {
        if (!(expectation instanceof Expectation.WithValue with)) {
            return null;
        } else if (isSecret.test(name)) {
            return ReasonCode.SECRET_COMPARED.of();
        }
        return PropertyValueRules.isUnicode(with.value()) ? null : ReasonCode.NOT_UNICODE.of();
    }

    /** Protected properties may be removed: they may have been written when they were not protected. */
    private @Nullable CodedReason nameProblem(Change change) {
        CodedReason problem = PropertyName.problem(change.name());
        if (problem == null && change.value() != null && names().isProtected(change.name())) {
            String logLevel = LogLevelNames.withQuotes(change.name());
            if (logLevel != null) {
                return ReasonCode.NAME_NEEDS_QUOTES.of(PropertyName.printable(logLevel));
            }
            if (values.isOfAnotherApplication(change.name()) && names().isStorableForOthers(change.name())
                    && (values.storesSettingsOfOthers() || StorableSettings.haveFormOf(change.name()))) {
                return values.storesSettingsOfOthers() ? null
                        : ReasonCode.PROTECTED_FOR_OTHERS.of();
            }
            String setting = names().referringSetting(change.name());
            if (setting != null) {
                return ReasonCode.PROTECTED_BY_REFERENCE.of(PropertyName.printable(setting),
                        PropertyName.printable(change.name()));
            }
            CodedReason ofApplication = values.isOfAnotherApplication(change.name()) ? null
                    : values.whyProtected(change.name());
            if (lacksApplication(change.name()) && (ofApplication == null || !ofApplication.is(ReasonCode.FIXED_BY_BUILD))) {
                return ReasonCode.NEEDS_APPLICATION.of();
            } else if (ofApplication != null) {
                return ofApplication;
            } else if (needsConfirmation(change.name()) && names().isStorableForOthers(change.name())) {
                return ReasonCode.PROTECTED_UNLESS_OPENED.of();
            }
            return names().isStorableForOthers(change.name()) ? ReasonCode.PROTECTED_SETTING.of() : ReasonCode.PROTECTED.of();
        }
        return problem;
    }

    /** In a store for other applications, its own build says nothing about a setting that one of them may take. */
    private boolean lacksApplication(String name) {
        return values.storesSettingsOfOthers() && !names().embedding().isEmbedded() && Embedding.hasNoOwner(name)
                && names().isStorableForOthers(name);
    }

    private static void addIfAny(List<CodedViolation> violations, String name, @Nullable CodedReason problem) {
        if (problem != null) {
            violations.add(problem.at(PropertyName.printable(name)));
        }
    }

    /** @throws RejectedWrite if a name or value is too large, or all are together */
    public void checkSizesOfImport(Stream<Change> changes) {
        checkSizesOfMany("an import has ", changes.map(RecordKind::meant));
    }

    void checkSizesOfMany(String what, Stream<Change> changes) {
        long total = changes.mapToLong(this::checkSizes).sum();
        if (total > limits.importBytes()) {
            throw tooLarge(what + total + " bytes of names and values", limits.importBytes(), "limits.import-size");
        }
    }

    public void checkSizesOfTransaction(Write write) {
        Transaction transaction = write.transaction();
        int operations = transaction.compares().size() + transaction.changes().size() + transaction.otherwise().size()
                + write.internal().size();
        if (operations > limits.transactionOperations()) {
            RejectedWrite tooMany = tooManyOperations(String.valueOf(operations));
            // A member can't tell the changes of the caller from those that the follower has computed.
            throw write.origin() != Write.Origin.FOLLOWER ? tooMany
                    : tooLarge(tooMany.violations().getFirst().reason()
                            .withMessage(tooMany.getMessage() + ". Send it to a member"));
        }
        long total = transaction.compares().stream()
                .mapToLong(it -> checkSizes(new Change(it.name(), null, it.expectation()))).sum()
                + write.concerned().stream().mapToLong(this::checkSizes).sum();
        if (total > limits.transactionBytes()) {
            throw tooLarge("a write has " + total + " bytes of names and values", limits.transactionBytes(),
                    "limits.transaction-size");
        }
    }

    /** @param count of the compares and changes of a write */
    public RejectedWrite tooManyOperations(String count) {
        return tooLarge("a write has " + count + " compares and changes", limits.transactionOperations(),
                "limits.transaction-operations");
    }

    /** @return the bytes of the name, the value and the expected value together */
    long checkSizes(Change change) {
        long nameBytes = bytes(change.name());
        if (nameBytes > limits.nameBytes() && nameBytes <= PropertyName.BYTES_MAX) {
            throw tooLarge("a name has " + nameBytes + " bytes", limits.nameBytes(), "limits.name-size");
        }
        long valueBytes = change.value() == null ? 0 : bytes(change.value());
        if (valueBytes > limits.valueBytes()) {
            throw tooLarge(ReasonCode.VALUE_TOO_LARGE.of(PropertyName.printable(change.name()), valueBytes, limits.valueBytes(),
                    "quarkus.raft-config.limits.value-size"));
        }
        return nameBytes + valueBytes + (change.expectation() instanceof Expectation.WithValue with ? bytes(with.value()) : 0);
    }

    private static RejectedWrite tooLarge(String what, long allowed, String setting) {
        return tooLarge(ReasonCode.LIMIT_EXCEEDED.of(what, allowed, "quarkus.raft-config." + setting));
    }

    private static RejectedWrite tooLarge(CodedReason reason) {
        return RejectedWrite.of(RejectedWrite.Reason.TOO_LARGE, reason);
    }

    private static long bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
