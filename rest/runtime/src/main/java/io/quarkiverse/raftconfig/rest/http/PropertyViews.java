package io.quarkiverse.raftconfig.rest.http;

import static io.quarkiverse.raftconfig.properties.secrets.SecretClassifier.isStoredSecret;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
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

    /** Leaves out the value of a secret. */
    public static ObjectNode property(Property property, HiddenValues hidden) {
        return property(property, hidden.include(property));
    }

    /** For a current property, or one that the caller has just sent. */
    public static ObjectNode current(Property property, NameRules names) {
        return property(property, isStoredSecret(property, names));
    }

    private static ObjectNode property(Property property, boolean isHidden) {
        ObjectNode view = putValue(Json.object().put("name", property.name()), property.value(), isHidden);
        return view.put("revision", property.revision())
                .put("createdRevision", property.createdRevision())
                .put("version", property.version())
                .put("modifiedBy", property.modifiedBy())
                .put("modifiedAt", property.modifiedAt().toString())
                .put("comment", property.comment());
    }

    /** As {@link #property}, with the source that has imported it. */
    public static ObjectNode stored(Property property, ClientVisibleState state, HiddenValues hidden) {
        String source = state.operationOf(property).text(Cause.Detail.SOURCE);
        ObjectNode view = property(property, hidden);
        return source == null ? view : view.put("importedFrom", source);
    }

    public static ObjectNode putValue(ObjectNode view, @Nullable String value, boolean isHidden) {
        return isHidden ? view.putNull("value").put("masked", true) : view.put("value", value);
    }

    /** Adds what the application uses instead of the property in {@code view}, without its value. */
    public static void addShadow(ObjectNode view, OverrideResolver.Winner winner) {
        view.putObject("shadowedBy").put("source", winner.source()).put("ordinal", winner.ordinal()).put("name", winner.name());
    }

    /** @param existed false if there was nothing to remove */
    public static ObjectNode removal(String name, long revision, boolean existed) {
        return Json.object().put("name", name).putNull("value").put("revision", revision).put("removed", existed);
    }

    /** A revision without its changes. */
    public static ObjectNode head(Revision revision, Cause cause) {
        return Json.object().put("revision", revision.revision())
                .put("by", revision.by())
                .put("at", revision.at().toString())
                .put("comment", revision.comment())
                .set("cause", cause(cause));
    }

    public static ObjectNode cause(Cause cause) {
        ObjectNode view = Json.object().put("kind", cause.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        // The reader may not see all revealed names, so the changes show them.
        cause.revealing(List.of()).details().forEach((detail, text) -> view.set(detail.name().toLowerCase(Locale.ROOT),
                detail.isNumber() ? view.numberNode(cause.number(detail)) : view.textNode(text)));
        return cause.of() == null ? view : view.set("of", cause(cause.of()));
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

    public static ObjectNode revision(Revision revision, Cause cause, HiddenValues hidden) {
        ObjectNode view = head(revision, cause);
        ArrayNode changes = view.putArray("changes");
        Set<String> revealed = cause.revealed();
        revision.changes().forEach(it -> changes.add(addRevealed(change(it, hidden), revealed.contains(it.name()))));
        return view;
    }

    /** A revision in the history of one property, and its only change in {@code revision}. */
    public static ObjectNode propertyRevision(Revision revision, Cause cause, HiddenValues hidden) {
        PropertyChange change = revision.changes().get(0);
        return addRevealed(addChange(change, head(revision, cause), hidden), cause.revealed().contains(change.name()));
    }

    /**
     * Adds that a secret has become readable.
     *
     * @param view of a change or a property. Without a key, a secret name is masked although its value is not encrypted
     */
    public static ObjectNode addRevealed(ObjectNode view, boolean isRevealed) {
        return isRevealed && view.hasNonNull("value") ? view.put("revealed", true) : view;
    }

    public static ObjectNode change(PropertyChange change, HiddenValues hidden) {
        return addChange(change, Json.object().put("name", change.name()), hidden);
    }

    public static void addDrift(ObjectNode view, List<ImportDrift> drift) {
        ArrayNode list = view.putArray("drift");
        for (ImportDrift each : drift) {
            ObjectNode item = list.addObject().put("name", each.name()).put("kind", each.kind().name());
            ImportDrift.Author author = each.author();
            if (author != null) {
                item.put("revision", author.revision()).put("by", author.by()).put("at", author.at().toString())
                        .put("comment", author.comment());
            }
            ImportDrift.Deployment deployment = each.deployment();
            if (deployment != null) {
                item.put("application", deployment.application()).put("source", deployment.source());
            }
        }
    }

    /** A planned change. Without {@code masked}, the value null stands for a removal. */
    public static ObjectNode planned(PlannedChange planned, HiddenValues hidden) {
        ObjectNode view = Json.object().put("name", planned.name()).put("kind", planned.kind().name());
        putValue(view, planned.value(), hidden.include(planned));
        Instant until = planned.until();
        return view.put("at", planned.at().toString()).put("until", until == null ? null : until.toString())
                .put("revision", planned.revision()).put("by", planned.by()).put("comment", planned.comment());
    }

    /** A plan in the revision that has done something to it. */
    public static ObjectNode event(PlanEvent event, HiddenValues hidden) {
        ObjectNode view = planned(event.plan(), hidden).put("event", event.type().name());
        return event.reason() == null ? view : view.put("reason", event.reason());
    }

    /** A plan that the leader has dropped. */
    public static ObjectNode dropped(PlanEvent event, HiddenValues hidden) {
        return planned(event.plan(), hidden).put("reason", event.reason()).put("droppedAt", event.at().toString())
                .put("droppedRevision", event.revision());
    }

    /** Adds whether a change of {@code name} needs approval, and whether a write with it needs an administrator's. */
    public static ObjectNode addApproval(ObjectNode view, String name, NameRules rules) {
        if (rules.needsApproval(name)) {
            view.put("needsApproval", true);
        }
        return rules.haveApprovals() && rules.isForAdministrators(name) ? view.put("needsAdmin", true) : view;
    }

    /** What waits for approval, compared with the present values in {@code state}. */
    public static ObjectNode proposal(Proposal proposal, ClientVisibleState state, HiddenValues hidden) {
        Proposal.Options options = proposal.options();
        ObjectNode view = Json.object().put("revision", proposal.revision()).put("by", proposal.by())
                .put("at", proposal.at().toString()).put("comment", proposal.comment()).put("trial", options.trial())
                .put("begins", options.begins()).put("ends", options.ends()).put("outdated", !state.holds(proposal));
        if (proposal.retires() != null) {
            view.put("retires", proposal.retires());
        }
        state.changedSince(proposal).forEach(name -> view.withArray("changedSince").add(name));
        proposal.names().stream().filter(hidden.names()::isForAdministrators).distinct()
                .forEach(name -> view.withArray("needsAdminFor").add(name));
        ArrayNode changes = view.putArray("changes");
        Proposal.Difference difference = state.differenceOf(proposal);
        difference.changes().forEach(it -> changes.add(change(it, hidden)));
        difference.cancelled().forEach(it -> changes.add(proposed(it, PropertyChange.Type.REMOVE, hidden)));
        difference.planned().forEach(it -> changes.add(proposed(it, PropertyChange.Type.NEW, hidden)));
        return view;
    }

    /** A plan that a proposal cancels, or brings back. */
    private static ObjectNode proposed(PlannedChange plan, PropertyChange.Type type, HiddenValues hidden) {
        return Json.object().put("name", plan.name()).put("type", type.name())
                .<ObjectNode> set("planned", planned(plan, hidden))
                .putNull("value").putNull("old");
    }

    /**
     * A proposal that has ended, and why.
     *
     * @param outcome such as {@code rejected}
     */
    public static ObjectNode ended(Proposal.Ended ended, Cause cause, String outcome) {
        Proposal proposal = ended.proposal();
        ObjectNode view = Json.object().put("revision", proposal.revision()).put("by", proposal.by())
                .put("at", proposal.at().toString()).put("comment", proposal.comment());
        proposal.names().forEach(view.putArray("names")::add);
        view.set("end", head(ended.end(), cause).put("outcome", outcome));
        return view;
    }

    /** Leaves out the values of a secret. */
    private static ObjectNode addChange(PropertyChange change, ObjectNode view, HiddenValues hidden) {
        view.put("type", change.type().name());
        Property after = change.after();
        if (hidden.include(after == null ? change.before() : after)) {
            return view.putNull("value").putNull("old").put("masked", true);
        } else if (hidden.include(change.before())) {
            // Everybody can read the new value, so it must not look like a secret.
            return view.put("value", valueOf(after)).putNull("old").put("oldMasked", true);
        }
        return view.put("value", valueOf(change.after())).put("old", valueOf(change.before()));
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
    public static ObjectNode token(StoredToken token) {
        ObjectNode view = Json.object().put("id", token.id()).put("application", token.scope().application());
        token.scope().profiles().forEach(view.putArray("profiles")::add);
        view.put("readsSharedSecrets", token.scope().readsSharedSecrets()).put("revision", token.revision())
                .put("by", token.by()).put("at", token.at().toString());
        return token.comment() == null ? view : view.put("comment", token.comment());
    }
}
