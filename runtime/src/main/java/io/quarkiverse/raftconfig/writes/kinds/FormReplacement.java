package io.quarkiverse.raftconfig.writes.kinds;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.properties.state.CollectionForms;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;
import io.quarkiverse.raftconfig.writes.model.WritePolicy;

/**
 * Completes a write of new values, so that each of its lists and maps has one form afterwards, also after its plans
 * (docs/design/config-source.md).
 *
 * <pre>
 * stored      the write                        it also
 * elements    puts the whole                   removes the elements, or is rejected if another application reads one
 * the whole   puts an element                  is rejected. An import removes the whole
 * both        changes the form that wins       removes the other one
 * plans       puts the other form, or          cancels them. A temporary write gives their ends its own time
 *             changes a list that has
 *             plans for both forms
 * </pre>
 */
public final class FormReplacement {
    private final Write write;
    private final WriteContext context;
    private final CollectionForms forms;
    private final NavigableMap<String, Property> stored;
    private final NavigableMap<String, Change> asked = new TreeMap<>();
    private final NavigableMap<String, PlannedChange> plans = new TreeMap<>();
    private final Map<String, Change> added = new LinkedHashMap<>();
    private final Set<String> cancelled = new LinkedHashSet<>();
    private final List<CodedViolation> violations = new ArrayList<>();
    /** The wholes that the write expects to exist, and that exist as elements. */
    private final Set<String> present = new LinkedHashSet<>();
    private final List<Compare> heldCompares;
    private boolean meetsOtherForm;

    /** @param branch of the transaction of {@code write} */
    private FormReplacement(Write write, List<Change> branch, WriteContext context) {
        this.write = write;
        this.context = context;
        this.forms = context.forms();
        this.stored = context.stored().properties();
        this.heldCompares = branch.equals(write.transaction().changes()) ? write.transaction().compares() : List.of();
        branch.forEach(it -> asked.put(it.name(), it));
        Set<String> wholes = new LinkedHashSet<>();
        asked.keySet().forEach(name -> wholes.addAll(forms.wholesOf(name, any -> true)));
        wholes.addAll(asked.keySet());
        context.visible().plansAmong(name -> wholes.contains(name) || !forms.wholesOf(name, wholes::contains).isEmpty())
                .forEach(it -> plans.put(it.name(), it));
        wholes.forEach(this::complete);
    }

    /** Whether {@code write} meets the other form of a list or map, so that {@link #completed} may change or reject it. */
    public static boolean concerns(Write write, WriteContext context) {
        List<Change> otherwise = write.transaction().otherwise();
        return hasNewValues(write) && (!new FormReplacement(write, write.transaction().changes(), context).isEmpty()
                || (!otherwise.isEmpty() && !new FormReplacement(write, otherwise, context).isEmpty()));
    }

    /** The added changes follow those of the caller. */
    public static Write completed(Write write, WriteContext context) {
        if (!concerns(write, context)) {
            return write;
        }
        Transaction sent = write.transaction();
        FormReplacement success = new FormReplacement(write, sent.changes(), context);
        FormReplacement failure = new FormReplacement(write, sent.otherwise(), context);
        write.rights().requireWrite(
                Stream.of(success.added.keySet(), success.cancelled, failure.added.keySet()).flatMap(Set::stream).toList());
        WriteErrors.refuse(Stream.concat(success.violations.stream(), failure.violations.stream()).distinct().toList());
        Stream<Change> cancellations = success.cancelled.stream()
                .flatMap(name -> Stream.ofNullable(Plans.cancelled(context.stored(), name)))
                .flatMap(it -> it.changes().stream()).map(it -> removal(it.name()))
                .filter(it -> write.internal().stream().noneMatch(other -> other.name().equals(it.name())));
        return write.with(sent.with(sent.changes(), failure.after(sent.otherwise())))
                .changing(Stream.of(success.after(sent.changes()).stream(), write.internal().stream(), cancellations)
                        .flatMap(it -> it).toList());
    }

    /**
     * Makes the leader send {@code command} back if another write puts the other form of one of its lists or maps first.
     */
    public static CheckInputs inputs(Write write, StampedCommand command, CollectionForms forms) {
        // The writes that make a plan have kept the other form away.
        if (write.origin() == Write.Origin.LEADER || !(command instanceof Transaction sent)) {
            return CheckInputs.NONE;
        }
        Set<String> others = new LinkedHashSet<>();
        for (Change change : write.concerned()) {
            if (change.value() == null) {
                continue;
            }
            List<String> ofChange = forms.otherFormsOf(change.name(), change.value());
            if (sent.expectedRevision() != Transaction.ANY_REVISION) {
                // The condition covers the names below its prefix. The wholes above it are the same for all changes.
                return CheckInputs.ofOtherForms(ofChange.stream().filter(it -> !it.startsWith(sent.expectedPrefix())).toList());
            }
            others.addAll(ofChange);
        }
        return CheckInputs.ofOtherForms(List.copyOf(others));
    }

    /**
     * A stored property or plan that {@code command} would leave beside the other form of its list or map; null if there is
     * none. An undo and a rollback may leave one on purpose, so for them only one counts that is newer than {@code inputs}.
     */
    public static @Nullable Property inTheWay(Write write, StampedCommand command, CheckInputs inputs, WriteContext context) {
        Transaction meant = write.transaction();
        Property leftBehind = !hasNewValues(write) && !write.is(Write.Option.COMPLETED_BY_FOLLOWER) ? null
                : Stream.of(meant.changes(), meant.otherwise()).flatMap(branch -> leftBehind(branch, context)).findFirst()
                        .orElse(null);
        return leftBehind == null && command instanceof Transaction sent ? inputs.newOtherForm(sent, context.stored())
                : leftBehind;
    }

    private static Stream<Property> leftBehind(List<Change> branch, WriteContext context) {
        Set<String> written = branch.stream().map(Change::name).collect(Collectors.toSet());
        NavigableMap<String, Property> stored = context.stored().properties();
        return branch.stream().filter(it -> it.value() != null).map(Change::name)
                .flatMap(name -> Stream.concat(context.forms().elementsOf(name, stored).stream(),
                        context.forms().wholesOf(name, stored::containsKey).stream()
                                .flatMap(whole -> Stream.ofNullable(stored.get(whole)))))
                .filter(it -> !written.contains(it.name()));
    }

    /** A member can't change the command of a follower. An undo and a rollback restore the form that was in use. */
    private static boolean hasNewValues(Write write) {
        WritePolicy policy = write.kind().policy();
        return (write.origin() == Write.Origin.HTTP || write.origin() == Write.Origin.JAVA) && !write.goesBack()
                && (policy == WritePolicy.CHANGE || policy == WritePolicy.IMPORT || policy == WritePolicy.APPROVE);
    }

    private boolean isEmpty() {
        return !meetsOtherForm && added.isEmpty() && cancelled.isEmpty() && violations.isEmpty();
    }

    private List<Change> after(List<Change> branch) {
        return Stream.concat(
                branch.stream()
                        .map(it -> present.contains(it.name()) ? new Change(it.name(), it.value(), Expectation.none()) : it),
                added.values().stream()).toList();
    }

    private boolean isImport() {
        return write.intent().operation().kind() == Cause.Kind.IMPORT || write.kind().policy() == WritePolicy.IMPORT;
    }

    /** @param whole may also be the name of a single value */
    private void complete(String whole) {
        List<Property> elements = forms.elementsOf(whole, stored);
        List<Change> written = forms.elementsOf(whole, asked);
        List<PlannedChange> planned = forms.elementsOf(whole, plans);
        if (elements.isEmpty() && written.isEmpty() && planned.isEmpty()) {
            return;
        }
        Change ofWhole = asked.get(whole);
        meetsOtherForm |= (ofWhole != null && !elements.isEmpty()) || (!written.isEmpty() && stored.containsKey(whole));
        boolean putsWhole = ofWhole != null && ofWhole.value() != null;
        Change putElement = written.stream().filter(it -> it.value() != null).findFirst().orElse(null);
        boolean wholeWins = CollectionForms.wins(stored.get(whole), elements);
        if (putElement != null && putsWhole) {
            reject(putElement, ReasonCode.BOTH_FORMS, whole);
            return;
        } else if (putElement != null && ofWhole == null && !isImport()) {
            String dropped = wholeWins ? whole : droppedSharedValue(whole, elements);
            if (dropped != null) {
                reject(putElement, ReasonCode.ELEMENT_OF_ONE_VALUE, dropped);
                return;
            }
        }
        List<String> readAlone = Stream.concat(elements.stream().map(Property::name), planned.stream().map(PlannedChange::name))
                .filter(it -> !asked.containsKey(it) && forms.isReadAlone(it, whole)).toList();
        if (putsWhole && !readAlone.isEmpty()) {
            violations.add(ReasonCode.NOT_POSSIBLE.of("would replace " + PropertyName.printable(readAlone.getFirst())
                    + ", which an application may read that does not inject this map. Write the entries one by one, "
                    + "or remove that one in the same write").at(PropertyName.printable(whole)));
            return;
        }
        boolean changesElements = written.stream().anyMatch(it -> takesEffect(it.name()));
        if (putsWhole || (wholeWins && (ofWhole != null || putElement != null))) {
            elements.stream().filter(it -> !readAlone.contains(it.name()))
                    .forEach(it -> add(new Change(it.name(), null, expectationOf(it, ofWhole))));
        }
        if (ofWhole != null && putsWhole && ofWhole.expectation() instanceof Expectation.Present && !elements.isEmpty()) {
            present.add(whole);
        }
        if (stored.containsKey(whole) && (putElement != null || (!wholeWins && changesElements))) {
            add(removal(whole));
        }

        PlannedChange planOfWhole = plans.get(whole);
        boolean isSwitched = planOfWhole != null && !planned.isEmpty()
                && (isImport() || changesElements || takesEffect(whole));
        for (PlannedChange plan : planned) {
            // An import compares its file with the values after the ends, so its removals are meant for these.
            if (putsWhole || (isSwitched && !readAlone.contains(plan.name()))
                    || (isImport() && asked.containsKey(plan.name()))) {
                supersede(plan, putsWhole);
            }
        }
        if (planOfWhole != null && (putElement != null || isSwitched)) {
            supersede(planOfWhole, putElement != null);
        }
    }

    /** A value that may only be created does not replace an element, and one without a condition replaces no secret. */
    private Expectation expectationOf(Property element, @Nullable Change ofWhole) {
        if (ofWhole == null || ofWhole.value() == null || !write.kind().listsChanges()) {
            return Expectation.none();
        }
        boolean isUnconditional = write.is(Write.Option.UNCONDITIONAL);
        boolean onlyCreates = (!isUnconditional && ofWhole.expectation() instanceof Expectation.Absent)
                || heldCompares.contains(new Compare(ofWhole.name(), Expectation.absent()));
        boolean isUnseenSecret = isUnconditional && SecretClassifier.isStoredSecret(element, context.encryption().names())
                && heldCompares.stream().noneMatch(it -> it.name().equals(element.name()));
        return onlyCreates || isUnseenSecret ? Expectation.absent() : Expectation.none();
    }

    /**
     * The shared value of which the application would lose the rest, because it gets the first elements for its profile. A list
     * with its first element is meant to replace the shared one. Clients of Spring get the rest together with the elements.
     */
    private @Nullable String droppedSharedValue(String whole, List<Property> elements) {
        ParsedName parsed = ParsedName.of(whole);
        Change first = asked.get(whole + "[0]");
        if (parsed.profile() == null || !elements.isEmpty() || (first != null && first.value() != null)) {
            return null;
        }
        return Stream.of(ParsedName.withProfile("prod", parsed.withoutProfile()), parsed.withoutProfile())
                .filter(it -> !asked.containsKey(it) && CollectionForms.wins(stored.get(it), forms.elementsOf(it, stored)))
                .findFirst().filter(it -> context.mayBeUsed(whole)).orElse(null);
    }

    /** @param isOfOtherForm whether the write puts the other form of its list or map */
    private void supersede(PlannedChange plan, boolean isOfOtherForm) {
        String name = plan.name();
        boolean isEnd = plan.kind() == PlannedChange.Kind.END;
        if (isEnd && !write.schedule().isNow()) {
            Property now = context.decrypted().find(name);
            add(new Change(name, now == null ? null : now.value(), Expectation.none()));
            return;
        } else if (isEnd && isImport()) {
            PlannedChange clear = context.decrypted().planOf(name);
            String value = clear == null || isOfOtherForm ? null : clear.value();
            if (value != null || stored.containsKey(name)) {
                add(new Change(name, value, Expectation.none()));
            }
        }
        if (!takesEffect(name)) {
            cancelled.add(name);
        }
    }

    /** Only such a change cancels the plan of its property by itself. */
    private boolean takesEffect(String name) {
        Change change = asked.getOrDefault(name, added.get(name));
        return change != null && (change.value() != null || stored.containsKey(name));
    }

    private void add(Change change) {
        if (!asked.containsKey(change.name())) {
            added.putIfAbsent(change.name(), change);
        }
    }

    private void reject(Change element, ReasonCode code, String whole) {
        violations.add(code.of(PropertyName.printable(whole)).at(PropertyName.printable(element.name())));
    }

    private static Change removal(String name) {
        return new Change(name, null, Expectation.none());
    }
}
