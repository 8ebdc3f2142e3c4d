package io.quarkiverse.raftconfig.writes.kinds;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.RevisionCompacted;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StoredOutcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;

/**
 * Finds the first result for the retry of listed changes whose revision has left the history. If the first attempt had plans
 * or a trial, or has replaced the other form of a list, its command can't be encoded again. So this compares the retry with
 * what is left: the remembered outcome, and the properties and plans that are still from that revision.
 */
public record ForgottenAttempt(Write write, WriteContext context, PublishedState.Success first) {

    /** What the state says about one change of the retry. */
    private enum Evidence {
        CONFIRMS,
        CONTRADICTS,
        NONE
    }

    /**
     * Null if the first attempt was another write.
     *
     * @throws RevisionCompacted if too little is left to show whether it was this write
     */
    public static @Nullable CompletedWrite resultOf(Write write, WriteContext context) {
        PublishedState.Success first = context.stored().successWith(context.stamped(write.transaction()));
        if (first == null || write.is(Write.Option.PROPOSED) || !write.transaction().otherwise().isEmpty()) {
            return null;
        }
        ForgottenAttempt attempt = new ForgottenAttempt(write, context, first);
        if (!attempt.fitsOutcome() || !attempt.coversWhatIsLeft()) {
            return null;
        }
        Set<Evidence> evidence = attempt.changes().stream().map(attempt::evidenceFor).collect(Collectors.toSet());
        if (evidence.contains(Evidence.CONTRADICTS)) {
            return null;
        } else if (!evidence.equals(Set.of(Evidence.CONFIRMS))) {
            throw new RevisionCompacted(first.revision(), context.visible().oldestRevision());
        }
        return CompletedWrite.repeated(first.revision(), attempt.results());
    }

    private List<Change> changes() {
        return write.transaction().changes();
    }

    /** The command has the changes of its caller first, unless it only has their plans. A large one leaves no traces. */
    private boolean fitsOutcome() {
        List<StoredOutcome.Trace> traces = first.traces();
        int count = changes().size();
        if (write.schedule().isLater() || traces.isEmpty()) {
            return !write.schedule().isNow();
        } else if (traces.size() < count || (traces.size() == count && write.trial() == null)) {
            // Only a trial changes the command without adding changes to it.
            return false;
        }
        boolean hasAddedPlans = traces.stream().skip(count).anyMatch(it -> it.version() > 0);
        return hasAddedPlans != write.schedule().isNow() && IntStream.range(0, count)
                .allMatch(i -> (changes().get(i).value() == null) == (traces.get(i).version() == 0));
    }

    /** Whether each record from that revision is one that the retry would store. */
    private boolean coversWhatIsLeft() {
        Set<String> names = changes().stream().map(Change::name).collect(Collectors.toSet());
        Set<String> wholes = names.stream().flatMap(it -> context.forms().wholesOf(it, _ -> true).stream())
                .collect(Collectors.toSet());
        return whatIsLeft().allMatch(it -> {
            String name = Plans.nameOf(it.name());
            if (!Plans.KIND.has(it.name())) {
                return !write.schedule().isLater() && names.contains(name);
            }
            boolean isOtherForm = wholes.contains(name) || !context.forms().wholesOf(name, names::contains).isEmpty();
            return Plans.isEnd(it.name()) != write.schedule().isLater() && (names.contains(name) || isOtherForm);
        });
    }

    /** A property or a plan that was written again since shows nothing. */
    private Evidence evidenceFor(Change change) {
        if (change.value() != null && isSecret(change)) {
            // The answer would confirm a guess of what an undo or an approval with this key has stored.
            return Evidence.NONE;
        }
        if (write.schedule().isLater()) {
            PlannedChange plan = context.decrypted().planOf(change.name());
            return plan == null ? Evidence.NONE : compare(plan.revision(), plan.value(), change);
        }
        Property now = context.decrypted().find(change.name());
        if (now != null) {
            return compare(now.revision(), now.value(), change);
        }
        // A removal leaves nothing, so its end or another change must show that this is the write.
        return change.value() == null && whatIsLeft().findAny().isPresent() ? Evidence.CONFIRMS : Evidence.NONE;
    }

    private Evidence compare(long revision, @Nullable String stored, Change change) {
        if (revision > first.revision()) {
            return Evidence.NONE;
        }
        return revision == first.revision() && Objects.equals(stored, change.value()) ? Evidence.CONFIRMS
                : Evidence.CONTRADICTS;
    }

    private boolean isSecret(Change change) {
        return context.classifier().isSecret(change.name(), change.value())
                || Plans.withItsPlan(context.stored(), change.name()).stream()
                        .anyMatch(it -> SecretClassifier.isStoredSecret(it, context.encryption().names()));
    }

    private Stream<Property> whatIsLeft() {
        return context.stored().properties().values().stream().filter(it -> it.revision() == first.revision());
    }

    private List<Outcome.Result> results() {
        Transaction asked = write.transaction();
        if (write.schedule().isLater()) {
            Revision made = new Revision(first.revision(), asked.by(), first.at(), asked.comment(), List.of());
            return changes().stream().map(it -> OutcomeDecoder.planned(it, made, context.stored().find(it.name()))).toList();
        }
        List<StoredOutcome.Trace> traces = first.traces().stream().limit(changes().size()).toList();
        Outcome again = new StoredOutcome.Done(true, first.revision(), traces).outcome(asked, first.at().toEpochMilli());
        return ((Outcome.Applied) again).results();
    }
}
