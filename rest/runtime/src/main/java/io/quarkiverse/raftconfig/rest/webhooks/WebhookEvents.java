package io.quarkiverse.raftconfig.rest.webhooks;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.api.webhooks.EventData;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.trials.host.PastTrials.FailedTrial;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PlanEvent;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookEvent.EventType;

/** Makes the events of one webhook. An application's webhook gets only events about that application. */
final class WebhookEvents {

    private static final int NAMES_MAX = 100;

    private final Webhook webhook;
    private final String prefix;
    private final ClientVisibleState whole;
    /** With the history of the webhook's application, which may go back further than that of the store. */
    private final ClientVisibleState own;
    private final WebhookSettings settings;

    WebhookEvents(Webhook webhook, ClientVisibleState state, WebhookSettings settings) {
        this.webhook = webhook;
        this.prefix = webhook.stored().prefix();
        this.whole = state;
        this.own = state.narrowedTo(prefix);
        this.settings = settings;
    }

    /** Whether the history still has all events after {@code revision}. */
    boolean areKeptAfter(long revision) {
        return own.reaches(revision);
    }

    /** The events after {@code revision}, the oldest first. Each is made when it is needed. */
    Stream<WebhookEvent> after(long revision, Instant now) {
        return Stream.iterate(firstAfter(revision, now), Objects::nonNull, it -> firstAfter(it.revision(), now));
    }

    /**
     * Null if there is none yet. If the history has dropped events of an application, the rest of its events is skipped too.
     * Otherwise a slow endpoint would fall behind again at once. But the skipped range ends before an event of an application
     * that has lost nothing, so that a busy application can't push the others out of a webhook of the whole store.
     */
    private @Nullable WebhookEvent firstAfter(long revision, Instant now) {
        long gaplessUpTo = revision;
        for (Long next = own.firstRevisionAfter(revision); next != null; next = own.firstRevisionAfter(next)) {
            ClientVisibleState state = stateWithoutGap(gaplessUpTo, next);
            WebhookEvent event = state == null ? null : of(Objects.requireNonNull(state.findRevision(next)), state);
            boolean followsGap = state == null || (next > gaplessUpTo + 1 && !areKeptAfter(gaplessUpTo));
            if (event != null) {
                return followsGap ? missed(gaplessUpTo, next - 1, now) : event;
            }
            gaplessUpTo = followsGap ? gaplessUpTo : next;
        }
        return areKeptAfter(gaplessUpTo) ? null : missed(gaplessUpTo, own.revision(), now);
    }

    /** The state in which {@code next} can be read; null if its owners have lost a revision after {@code gaplessUpTo}. */
    private @Nullable ClientVisibleState stateWithoutGap(long gaplessUpTo, long next) {
        if (areKeptAfter(gaplessUpTo)) {
            return own;
        }
        Set<String> owners = own.ownersOf(next);
        ClientVisibleState narrowed = own.narrowedTo(owners);
        return !owners.isEmpty() && narrowed.reaches(gaplessUpTo) ? narrowed : null;
    }

    private WebhookEvent missed(long after, long upTo, Instant now) {
        var data = new EventData.Missed(origin("history"), after + 1, upTo, null);
        return new WebhookEvent(id("missed-" + upTo), EventType.EVENTS_MISSED, now, data, upTo);
    }

    /** The report that takes the place of {@code event}. It has nothing that a user has written, which may be the cause. */
    WebhookEvent rejected(WebhookEvent event, DeliveryResult result) {
        var data = new EventData.Missed(origin("history"), event.revision(), event.revision(),
                new EventData.Rejected(event.id(), event.type().toString(), result.view()));
        return new WebhookEvent(event.id() + "-rejected", EventType.EVENTS_MISSED, result.at(), data, event.revision());
    }

    /** One event for all those after {@code revision}. */
    WebhookEvent combinedAfter(long revision, Instant now) {
        CombinedEvents combined = new CombinedEvents();
        after(revision, now).forEach(combined::add);
        return new WebhookEvent(id("combined-" + revision + "-" + own.revision()), EventType.EVENTS_COMBINED, now,
                combined.data(origin("history")), own.revision());
    }

    /** A revision has at most one event. An approval is a change that names its proposal. */
    private @Nullable WebhookEvent of(Revision revision, ClientVisibleState state) {
        long number = revision.revision();
        Cause cause = state.causeOf(number);
        List<String> changed = revision.changes().stream().map(PropertyChange::name).filter(this::isOwn).toList();
        Proposal made = ifOwn(state.proposalMadeAt(number));
        Proposal ended = ifOwn(state.proposalEndedAt(number));
        List<PlannedChange> dropped = state.planEvents(number).stream().filter(it -> it.type() == PlanEvent.Type.DROPPED)
                .map(PlanEvent::plan).filter(it -> isOwn(it.name())).toList();
        if (!changed.isEmpty()) {
            return event(EventType.PROPERTIES_CHANGED, revision, cause, changed, "history", ended);
        } else if (made != null) {
            return event(EventType.PROPOSAL_WAITING, revision, cause, made.names(), "proposals", made);
        } else if (ended != null) {
            return event(EventType.PROPOSAL_ENDED, revision, cause, ended.names(), "history", ended);
        } else if (!dropped.isEmpty()) {
            // The comment and the cause of the revision have the reason, which may name another application.
            Revision asPlanned = new Revision(number, dropped.getFirst().by(), revision.at(), dropped.getFirst().comment(),
                    List.of());
            return event(EventType.PLAN_DROPPED, asPlanned, Cause.of(cause.kind()),
                    dropped.stream().map(PlannedChange::name).toList(), "history", null);
        }
        return null;
    }

    private WebhookEvent event(EventType type, Revision revision, Cause cause, List<String> names, String page,
            @Nullable Proposal proposal) {
        List<String> revealed = names.stream().filter(cause.revealed()::contains).limit(NAMES_MAX).map(this::shown).toList();
        // The history does not remember whether a revision has lost the part of another application.
        boolean mayBeIncomplete = !areKeptAfter(revision.revision() - 1);
        String outcome = type == EventType.PROPOSAL_WAITING ? "" : PropertyViews.outcome(cause).orElse("removed");
        var data = new EventData.Revision(origin(page), revision.revision(), revision.by(), revision.comment(),
                PropertyViews.cause(cause),
                names(names), revealed, mayBeIncomplete,
                proposal == null ? null : new EventData.Proposal(proposal.revision(), proposal.by(), outcome));
        return new WebhookEvent(id(String.valueOf(revision.revision())), type, revision.at(), data, revision.revision());
    }

    /**
     * The id of the event for these failures; null if they are those of another application. It stays the same while one build
     * fails again and again, so that a crash loop is reported once.
     */
    @Nullable
    String idOf(FailedStarts failed) {
        ApplicationBuild build = failed.latest().build();
        if (webhook.application() != null && !build.application().equals(webhook.application())) {
            return null;
        }
        InstanceStart good = failed.lastGood();
        String episode = String.join(" ", build.application(), build.id(), String.join(",", build.profiles()),
                good == null ? "" : String.valueOf(good.id()));
        return id("start-" + UUID.nameUUIDFromBytes(episode.getBytes(StandardCharsets.UTF_8)));
    }

    /** @param failed has an {@link #idOf id} */
    WebhookEvent of(FailedStarts failed) {
        InstanceStart latest = failed.latest();
        ApplicationBuild build = latest.build();
        InstanceStart good = failed.lastGood();
        var data = new EventData.StartFailed(origin("properties", build.application()), build.id(), failed.failures().size(),
                good == null ? null : good.revision(), good == null ? null : suspects(failed), List.copyOf(failed.missing()));
        return new WebhookEvent(Objects.requireNonNull(idOf(failed)), EventType.START_FAILED,
                Instant.ofEpochMilli(latest.beganAtMillis()), data, 0);
    }

    private EventData.Names suspects(FailedStarts failed) {
        Set<String> owners = PropertyOwners.readWith(Stream.of(failed.latest().build().application()));
        return names(failed.suspects(whole.narrowedTo(owners)).stream().map(FailedStarts.Suspect::name)
                .filter(name -> owners.contains(PropertyOwners.of(name))).toList());
    }

    /** @param good the start that has ended the failures */
    WebhookEvent recovered(FailedStarts failed, InstanceStart good) {
        var data = new EventData.StartRecovered(origin("properties", good.build().application()), good.build().id(),
                idOf(failed));
        return new WebhookEvent(idOf(failed) + "-recovered", EventType.START_RECOVERED,
                Instant.ofEpochMilli(good.beganAtMillis()), data, 0);
    }

    String idOf(FailedTrial failed) {
        return id("trial-" + Long.toHexString(failed.trial()));
    }

    /** Null if the trial has no name of this webhook, or has ended before the webhook was added. */
    @Nullable
    WebhookEvent of(FailedTrial failed) {
        FeedFrame.About about = failed.about();
        List<String> names = about.names().stream().filter(this::isOwn).toList();
        if (names.isEmpty() || failed.at().isBefore(webhook.stored().description().modifiedAt())) {
            return null;
        }
        // The reason for a trial with other names may be about another application.
        var data = new EventData.TrialFailed(origin(about.proposal() > 0 ? "proposals" : "properties"), about.by(),
                about.outcome().isEmpty() ? "unknown" : about.outcome(), names(names),
                names.size() == about.names().size() ? about.result() : null);
        return new WebhookEvent(idOf(failed), EventType.TRIAL_FAILED, failed.at(), data, 0);
    }

    WebhookEvent test(Instant now) {
        return new WebhookEvent(id("test-" + UUID.randomUUID()), EventType.WEBHOOK_TESTED, now,
                new EventData.Tested(origin("history")), 0);
    }

    private boolean isOwn(String name) {
        return name.startsWith(prefix);
    }

    /** As in the HTTP API, a team does not see a proposal that also has the names of others. */
    private @Nullable Proposal ifOwn(@Nullable Proposal proposal) {
        return proposal != null && proposal.isBelow(prefix) ? proposal : null;
    }

    /** A restored store uses revision numbers again, and two webhooks may have the same receiver. */
    private String id(String event) {
        return webhook.cluster() + "_" + webhook.id() + "_" + event;
    }

    private EventData.Origin origin(String page) {
        return origin(page, webhook.application());
    }

    /**
     * @param page of the console
     * @param application that the event is about
     */
    private EventData.Origin origin(String page, @Nullable String application) {
        String below = webhook.application() == null ? "" : "applications/" + webhook.application() + "/";
        return new EventData.Origin(settings.storeName(), application,
                settings.consoleUrl() == null ? null : settings.consoleUrl() + "#/" + below + page);
    }

    private String shown(String stored) {
        return isOwn(stored) ? stored.substring(prefix.length()) : stored;
    }

    private EventData.Names names(Collection<String> stored) {
        List<String> names = stored.stream().map(this::shown).distinct().toList();
        return new EventData.Names(names.stream().limit(NAMES_MAX).toList(), names.size());
    }
}
