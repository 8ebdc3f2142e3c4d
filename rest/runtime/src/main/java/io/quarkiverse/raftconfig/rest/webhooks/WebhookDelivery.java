package io.quarkiverse.raftconfig.rest.webhooks;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.FailedStarts;
import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;

/**
 * What the leader knows about one webhook: how far it is, and when it gets its next event. It has one event in progress at
 * most, so events arrive in order. Not thread-safe.
 */
final class WebhookDelivery {

    private static final Duration RETRY_MIN = Duration.ofSeconds(1);
    private static final Duration RETRY_MAX = Duration.ofMinutes(5);
    private static final Duration RETRY_AFTER_MAX = Duration.ofHours(1);

    private Webhook webhook;
    /** The webhook has all events up to this revision. */
    private long revision;
    /** The revision of the last event that the endpoint has accepted. Only an event is a reason to store the progress. */
    private long revisionOfLastEvent;
    /** The ids of the events for the starts that are failing now, as far as it has accepted them. */
    private final Set<String> reportedStarts = new HashSet<>();
    /** The report of missed events, until it is accepted. A new one would have another range, and so another id. */
    private @Nullable WebhookEvent missed;
    private @Nullable DeliveryResult lastResult;
    private boolean isSending;
    private long notBeforeMillis = Long.MIN_VALUE;
    private Duration retry = RETRY_MIN;

    WebhookDelivery(Webhook webhook) {
        this.webhook = webhook;
        this.lastResult = webhook.lastResult();
    }

    Webhook webhook() {
        return webhook;
    }

    @Nullable
    DeliveryResult lastResult() {
        return lastResult;
    }

    /** @param stored the same webhook in a later state */
    void update(Webhook stored) {
        webhook = stored;
        revision = Math.max(revision, stored.revision());
        // A revision that writes its secret again changes the key of the store. It drops the history, but has no event.
        if (revision + 1 == stored.stored().secret().revision()) {
            revision++;
        }
    }

    private boolean isOff() {
        return lastResult != null && lastResult.isGone();
    }

    /** The event to send now; null for none. The caller must pass its result to {@link #sent}. */
    @Nullable
    WebhookEvent takeNext(WebhookEvents events, long newestRevision, List<FailedStarts> failedStarts, long nowMillis,
            Instant now) {
        if (isSending || isOff() || nowMillis < notBeforeMillis) {
            return null;
        }
        WebhookEvent next = nextFailedStart(events, failedStarts);
        if (next == null) {
            next = missed != null ? missed : events.firstAfter(revision, now);
            missed = next != null && next.type() == WebhookEvent.EventType.EVENTS_MISSED ? next : null;
        }
        if (next == null) {
            revision = Math.max(revision, newestRevision);
        }
        isSending = next != null;
        return next;
    }

    private @Nullable WebhookEvent nextFailedStart(WebhookEvents events, List<FailedStarts> failedStarts) {
        Map<String, FailedStarts> byId = new LinkedHashMap<>();
        failedStarts.forEach(failed -> Stream.ofNullable(events.idOf(failed)).forEach(id -> byId.put(id, failed)));
        reportedStarts.retainAll(byId.keySet());
        byId.keySet().removeAll(reportedStarts);
        return byId.values().stream().findFirst().map(events::of).orElse(null);
    }

    /** @return how long the next event must wait */
    Duration sent(WebhookEvent event, DeliveryResult result, long nowMillis) {
        isSending = false;
        Duration pause = webhook.format().pause;
        if (!result.isSuccess()) {
            pause = Collections.max(List.of(retry, Collections.min(List.of(result.retryAfter(), RETRY_AFTER_MAX))));
            retry = Collections.min(List.of(retry.multipliedBy(2), RETRY_MAX));
        } else if (event.type() == WebhookEvent.EventType.START_FAILED) {
            reportedStarts.add(event.id());
        } else {
            revision = Math.max(revision, event.revision());
            revisionOfLastEvent = event.revision();
            missed = null;
        }
        note(result);
        notBeforeMillis = nowMillis + pause.toMillis();
        return pause;
    }

    /** A test that succeeds turns the webhook on again, and ends its wait for a retry. */
    void tested(DeliveryResult result) {
        if (result.isSuccess()) {
            notBeforeMillis = Long.MIN_VALUE;
        }
        if (result.isSuccess() || !isOff()) {
            note(result);
        }
    }

    private void note(DeliveryResult result) {
        boolean wasFailing = lastResult != null && !lastResult.isSuccess();
        if (result.isSuccess()) {
            retry = RETRY_MIN;
            if (wasFailing) {
                RaftConfigLog.LOG.webhookRecovered(webhook.id(), webhook.origin());
            }
        } else if (!wasFailing || (result.isGone() && !isOff())) {
            RaftConfigLog.LOG.webhookFails(webhook.id(), webhook.origin(), result.toString(),
                    result.isGone() ? "It gets no more events until a test event succeeds"
                            : "The leader repeats each event but a test, and later ones wait");
        }
        lastResult = result;
    }

    /** The change that stores its progress; null if the next leader would do the same without it. */
    @Nullable
    Change unsavedProgress(WebhookEvents events) {
        DeliveryResult stored = webhook.lastResult();
        boolean hasOtherOutcome = lastResult != null && (stored == null || !stored.outcome().equals(lastResult.outcome()));
        boolean seemsToHaveMissed = events.areKeptAfter(revision) && !events.areKeptAfter(webhook.revision());
        return revisionOfLastEvent > webhook.revision() || hasOtherOutcome || seemsToHaveMissed
                ? webhook.withProgress(webhook.cluster(), revision, lastResult)
                : null;
    }
}
