package io.quarkiverse.raftconfig.rest.http;

import static io.quarkiverse.raftconfig.properties.secrets.SecretClassifier.isStoredSecret;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.api.applications.TokenView;
import io.quarkiverse.raftconfig.api.properties.CauseView;
import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.PlanEventView;
import io.quarkiverse.raftconfig.api.properties.PlanList;
import io.quarkiverse.raftconfig.api.properties.PlanView;
import io.quarkiverse.raftconfig.api.properties.PropertyHistory;
import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.api.properties.ProposalList;
import io.quarkiverse.raftconfig.api.properties.ProposalView;
import io.quarkiverse.raftconfig.api.properties.RevisionView;
import io.quarkiverse.raftconfig.api.properties.UsageView;
import io.quarkiverse.raftconfig.api.writes.DriftView;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.HiddenValues;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PlanEvent;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.writes.model.ImportDrift;

/** Builds the JSON of properties and revisions. */
public final class PropertyViews {
    /** A page ends at about this size, even if it has fewer entries than its limit. */
    public static final long PAGE_BYTES = 4 << 20;

    private PropertyViews() {
    }

    /** For a current property, or one that the caller has just sent. */
    public static PropertyView current(Property property, NameRules names) {
        return property(property, isStoredSecret(property, names), null);
    }

    /** With the source that has imported it. Leaves out the value of a secret. */
    public static PropertyView stored(Property property, ClientVisibleState state, HiddenValues hidden) {
        return property(property, hidden.include(property), state.operationOf(property).text(Cause.Detail.SOURCE));
    }

    private static PropertyView property(Property property, boolean isHidden, @Nullable String source) {
        var lastWrite = new PropertyView.LastWrite(property.createdRevision(), property.version(), property.modifiedBy(),
                property.modifiedAt().toString(), property.comment());
        return new PropertyView(property.name(), isHidden ? null : property.value(), isHidden, property.revision(), lastWrite,
                source == null ? "" : source, null, null);
    }

    /** What the application uses instead of a property, without its value. */
    public static UsageView.Shadow shadow(OverrideResolver.Winner winner) {
        return new UsageView.Shadow(winner.source(), winner.ordinal(), winner.name(), null, null);
    }

    /** A revision without its changes. */
    public static RevisionView.Head head(Revision revision, Cause cause) {
        return new RevisionView.Head(revision.revision(), revision.by(), revision.at().toString(), revision.comment(),
                cause(cause));
    }

    /** The reader may not see all revealed names, so only the changes show them. */
    public static CauseView cause(Cause cause) {
        return new CauseView(cause.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                number(cause, Cause.Detail.REVISION),
                cause.text(Cause.Detail.SOURCE), cause.text(Cause.Detail.COMMIT), number(cause, Cause.Detail.COUNT),
                cause.text(Cause.Detail.APPLICATION), cause.text(Cause.Detail.PROPOSER), cause.text(Cause.Detail.REASON),
                cause.text(Cause.Detail.ACCEPTED), cause.of() == null ? null : cause(cause.of()));
    }

    private static @Nullable Long number(Cause cause, Cause.Detail detail) {
        return cause.text(detail) == null ? null : cause.number(detail);
    }

    /** What a revision with this cause has done to the proposal that it has ended. Empty if it has only removed it. */
    public static Optional<String> outcome(Cause cause) {
        return Optional.ofNullable(switch (cause.kind()) {
            case APPROVAL -> "approved";
            case REJECTION -> "rejected";
            case WITHDRAWAL -> "withdrawn";
            default -> null;
        });
    }

    public static List<ChangeView> changes(Revision revision, Cause cause, HiddenValues hidden) {
        Set<String> revealed = cause.revealed();
        return revision.changes().stream().map(it -> change(it, hidden, revealed.contains(it.name()))).toList();
    }

    /** A revision in the history of one property, and its only change in {@code revision}. */
    public static PropertyHistory.Entry propertyRevision(Revision revision, Cause cause, HiddenValues hidden) {
        ChangeView change = changes(revision, cause, hidden).getFirst();
        return new PropertyHistory.Entry(head(revision, cause), change.type(), change.value(), change.old(), change.masked(),
                change.oldMasked(), change.revealed(), cause.isPlanStep());
    }

    public static ChangeView change(PropertyChange change, HiddenValues hidden) {
        return change(change, hidden, false);
    }

    /**
     * Leaves out the values of a secret.
     *
     * @param isRevealed whether a secret has become readable. Without a key, a secret name is masked even then
     */
    public static ChangeView change(PropertyChange change, HiddenValues hidden, boolean isRevealed) {
        Property after = change.after();
        boolean isMasked = hidden.include(after == null ? change.before() : after);
        // If everybody can read the new value, it must not look like a secret.
        boolean isOldMasked = !isMasked && hidden.include(change.before());
        String value = isMasked ? null : valueOf(after);
        return new ChangeView(change.name(), change.type().name(), null, value,
                isMasked || isOldMasked ? null : valueOf(change.before()), isMasked, isOldMasked, isRevealed && value != null,
                null, null);
    }

    public static List<DriftView> drift(List<ImportDrift> drift) {
        return drift.stream().map(PropertyViews::drift).toList();
    }

    private static DriftView drift(ImportDrift drift) {
        ImportDrift.Author author = drift.author();
        ImportDrift.Deployment deployment = drift.deployment();
        return new DriftView(drift.name(), drift.kind().name(),
                author == null ? null
                        : new DriftView.Author(author.revision(), author.by(), author.at().toString(), author.comment()),
                deployment == null ? null : new DriftView.Deployment(deployment.application(), deployment.source()));
    }

    /** A planned change. Without {@code masked}, the value null stands for a removal. */
    public static PlanView planned(PlannedChange planned, HiddenValues hidden) {
        boolean isHidden = hidden.include(planned);
        Instant until = planned.until();
        return new PlanView(planned.name(), planned.kind().name(), isHidden ? null : planned.value(), isHidden,
                planned.at().toString(), until == null ? null : until.toString(), planned.revision(), planned.by(),
                planned.comment());
    }

    /** A plan in the revision that has done something to it. */
    public static PlanEventView event(PlanEvent event, HiddenValues hidden, boolean needsApproval, boolean needsAdmin) {
        return new PlanEventView(planned(event.plan(), hidden), event.type().name(), event.reason(), needsApproval, needsAdmin);
    }

    /** A plan that the leader has dropped. */
    public static PlanList.Dropped dropped(PlanEvent event, HiddenValues hidden) {
        return new PlanList.Dropped(planned(event.plan(), hidden), event.reason(), event.at().toString(), event.revision());
    }

    /** What waits for approval, compared with the present values in {@code state}. */
    public static ProposalView proposal(Proposal proposal, ClientVisibleState state, HiddenValues hidden) {
        Proposal.Options options = proposal.options();
        List<ChangeView> changes = new ArrayList<>();
        Proposal.Difference difference = state.differenceOf(proposal);
        difference.changes().forEach(it -> changes.add(change(it, hidden)));
        difference.cancelled().forEach(it -> changes.add(proposed(it, PropertyChange.Type.REMOVE, hidden)));
        difference.planned().forEach(it -> changes.add(proposed(it, PropertyChange.Type.NEW, hidden)));
        return new ProposalView(proposal.revision(), proposal.by(), proposal.at().toString(), proposal.comment(),
                options.trial(),
                options.begins(), options.ends(), !state.holds(proposal), proposal.retires(),
                List.copyOf(state.changedSince(proposal)),
                proposal.names().stream().filter(hidden.names()::isForAdministrators).distinct().toList(), changes, List.of(),
                null);
    }

    /** A plan that a proposal cancels, or brings back. */
    private static ChangeView proposed(PlannedChange plan, PropertyChange.Type type, HiddenValues hidden) {
        return new ChangeView(plan.name(), type.name(), planned(plan, hidden), null, null, false, false, false, null, null);
    }

    /**
     * A proposal that has ended, and why.
     *
     * @param outcome such as {@code rejected}
     */
    public static ProposalList.Ended ended(Proposal.Ended ended, Cause cause, String outcome) {
        Proposal proposal = ended.proposal();
        return new ProposalList.Ended(proposal.revision(), proposal.by(), proposal.at().toString(), proposal.comment(),
                proposal.names(), new ProposalList.End(head(ended.end(), cause), outcome));
    }

    /**
     * The approximate size in a page. The value of a secret does not count, because the end of the page would reveal its
     * length.
     */
    public static long sizeBytes(@Nullable Property property, HiddenValues hidden) {
        if (property == null) {
            return 0;
        }
        String value = hidden.include(property) ? "" : property.value();
        return PublishedState.sizeBytes(property.name(), value, property.modifiedBy(), property.comment());
    }

    public static long sizeBytes(PlannedChange plan, HiddenValues hidden) {
        String value = plan.value() == null || hidden.include(plan) ? "" : plan.value();
        return PublishedState.sizeBytes(plan.name(), value, plan.by(), plan.comment());
    }

    public static long sizeBytes(List<PropertyChange> changes, HiddenValues hidden) {
        return changes.stream().mapToLong(it -> sizeBytes(it.before(), hidden) + sizeBytes(it.after(), hidden)).sum();
    }

    private static @Nullable String valueOf(@Nullable Property property) {
        return property == null ? null : property.value();
    }

    /** Without the token itself, which the store does not have. */
    public static TokenView token(StoredToken token) {
        return new TokenView(token.id(), token.scope().application(), token.scope().profiles(),
                token.scope().readsSharedSecrets(),
                token.revision(), token.by(), token.at().toString(), token.comment());
    }
}
