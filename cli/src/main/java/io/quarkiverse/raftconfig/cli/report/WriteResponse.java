package io.quarkiverse.raftconfig.cli.report;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.PlanEventView;
import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.api.properties.ProposalView;
import io.quarkiverse.raftconfig.api.writes.DriftView;
import io.quarkiverse.raftconfig.api.writes.ImportNotes;
import io.quarkiverse.raftconfig.api.writes.OutcomeView;
import io.quarkiverse.raftconfig.api.writes.ResultView;
import io.quarkiverse.raftconfig.api.writes.WriteResults;
import io.quarkiverse.raftconfig.cli.client.Json;

/**
 * The response to any write of properties. What its kind of write lacks is empty.
 *
 * @param json as the store has sent it
 * @param single the change, if the write names one property
 * @param listed null if it names one property, is a proposal, or repeats a request whose changes are no longer known
 * @param needsApproval whether a write of several properties would need it
 * @param oldValues by name, those that the response lacks and that the command has read
 */
public record WriteResponse(Json json, long revision, @Nullable Change single, @Nullable List<Change> listed,
        List<PlanEventView> plans,
        @Nullable ProposalView proposal, @Nullable Long replacedProposal, ImportNotes notes, boolean needsApproval,
        boolean othersUnknown,
        OutcomeView outcome, Map<String, PropertyView> oldValues) {

    public static WriteResponse of(Json json) {
        return of(json, Map.of());
    }

    private static WriteResponse of(Json json, Map<String, PropertyView> oldValues) {
        OutcomeView outcome = json.as(OutcomeView.class);
        ResultView result = json.as(ResultView.class);
        Change single = result.name().isEmpty() ? null : change(result, oldValues);
        // The JSON does not name the kind of write, so each field is read through a record that has it.
        WriteResults.Undone undone = json.as(WriteResults.Undone.class);
        WriteResults.Changed changed = undone.changed();
        WriteResults.Imported imported = json.as(WriteResults.Imported.class);
        WriteResults.Proposed proposed = json.as(WriteResults.Proposed.class);
        return new WriteResponse(json, changed.revision(), single,
                changed.changes() == null ? null : changed.changes().stream().map(it -> change(it, oldValues)).toList(),
                changed.plans(),
                proposed.proposal().revision() == 0 ? null : proposed.proposal(), proposed.replacedProposal(), imported.notes(),
                single == null && imported.needsApproval(), undone.othersUnknown(), outcome, oldValues);
    }

    private static Change change(ResultView result, Map<String, PropertyView> oldValues) {
        PropertyView old = oldValues.get(result.name());
        return old == null ? Change.of(result) : Change.of(result).replacing(old);
    }

    public WriteResponse withOldValues(Map<String, PropertyView> values) {
        return values.isEmpty() ? this : of(json, values);
    }

    /** As {@link OwnNames#shorten}. */
    WriteResponse shortened(@Nullable String application) {
        if (application == null) {
            return this;
        }
        Map<String, PropertyView> values = new HashMap<>();
        oldValues.forEach((name, value) -> values.put(OwnNames.shorten(name, application), value));
        return of(OwnNames.shorten(json, application), values);
    }

    /** Without those of a proposal. */
    public List<Change> changes() {
        return single != null ? List.of(single) : Objects.requireNonNullElse(listed, List.of());
    }

    public boolean isDryRun() {
        return outcome.dryRun();
    }

    public List<String> confirmed() {
        return Objects.requireNonNullElse(notes.confirmed(), List.of());
    }

    public List<DriftView> drift() {
        return Objects.requireNonNullElse(notes.drift(), List.of());
    }

    List<ImportNotes.Skipped> skipped() {
        return Objects.requireNonNullElse(notes.skipped(), List.of());
    }

    public List<OutcomeView.Rejection> rejectedBy() {
        return outcome.adoption().rejectedBy();
    }

    /** Whether it plans a change that begins later. */
    boolean plansChange() {
        return changes().stream().anyMatch(Change::beginsLater)
                || plans.stream().anyMatch(it -> it.plan().kind().equals("BEGIN") && it.event().equals("PLANNED"));
    }

    /** Leaves out the values. */
    @Override
    public String toString() {
        return "WriteResponse[" + revision + "]";
    }
}
