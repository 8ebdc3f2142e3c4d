package io.quarkiverse.raftconfig.rest.webhooks;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.StartReports;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookEvent.EventType;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookRetries.Step;

/**
 * What the leader knows about one webhook: how far it is, and when it gets its next event. It has one event in progress at
 * most, so events arrive in order. Not thread-safe.
 * <p>
 * An event that fails is repeated. After {@link DeliveryResult#attemptsBeforeTest} failures, each one is followed by a test.
 * If the endpoint accepts that, and still keeps rejecting the event, the fault lies in the event, and a report takes its place.
 * A webhook that fails and has no event gets test events too, so that it is seen to recover.
 */
final class WebhookDelivery {

    /** A chat gets up to this many waiting events one by one. */
    private static final int SINGLE_EVENTS_MAX = 5;

    private final ReportedFailures failedStarts;
    private final ReportedTrials failedTrials;
    private final WebhookRetries retries;
    private Webhook webhook;
    /** The webhook has all events up to this revision. */
    private long revision;
    /** The revision of the last event that the endpoint has accepted. Only an event is a reason to store the progress. */
    private long revisionOfLastEvent;
    /** A report or a combination of events, until it is accepted. A new one would have another range, and so another id. */
    private @Nullable WebhookEvent pendingSummary;
    /** After a combination was rejected, its events up to this revision are sent one by one, until the cause is found. */
    private long singlyUpTo;
    private @Nullable WebhookEvent repeatedTest;
    private boolean isTestNext;
    private @Nullable DeliveryResult lastResult;
    private boolean isSending;
    private long notBeforeMillis = Long.MIN_VALUE;
    /** When the next test is due while no event waits. It does not delay events. */
    private long testNotBeforeMillis = Long.MIN_VALUE;
    private Backlog backlog = new Backlog(0, 0, 0);

    /** The number of events in a range of revisions, so that those of an endpoint that is down are counted only once. */
    private record Backlog(long after, long upTo, long count) {
    }

    WebhookDelivery(Webhook webhook, StartReports starts, ReportedTrials failedTrials) {
        this.webhook = webhook;
        this.lastResult = webhook.lastResult();
        this.failedStarts = new ReportedFailures(starts);
        this.failedTrials = failedTrials;
        this.retries = new WebhookRetries(webhook.id());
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

    boolean isFailing() {
        return lastResult != null && !lastResult.isSuccess();
    }

    /** How many events of the history the endpoint has not accepted yet. */
    long countWaiting(WebhookEvents events, long newestRevision, Instant now) {
        Backlog known = backlog.after == revision ? backlog : new Backlog(revision, revision, 0);
        backlog = new Backlog(revision, newestRevision, known.count + events.after(known.upTo, now).count());
        return backlog.count;
    }

    /** The event to send now; null for none. The caller must pass its result to {@link #sent}. */
    @Nullable
    WebhookEvent takeNext(WebhookEvents events, long newestRevision, List<FailedStarts> failures, long nowMillis, Instant now) {
        if (isSending || isOff() || nowMillis < notBeforeMillis) {
            return null;
        }
        WebhookEvent next = isTestNext ? null : nextEvent(events, newestRevision, failures, now);
        if (isTestNext || (next == null && isFailing() && nowMillis >= testNotBeforeMillis)) {
            repeatedTest = repeatedTest != null ? repeatedTest : events.test(now);
            next = repeatedTest;
        }
        isSending = next != null;
        return next;
    }

    private @Nullable WebhookEvent nextEvent(WebhookEvents events, long newestRevision, List<FailedStarts> failures,
            Instant now) {
        WebhookEvent first = pendingSummary != null ? pendingSummary : failedStarts.next(events, failures);
        if (first != null) {
            return first;
        }
        WebhookEvent ofTrial = failedTrials.next(events);
        if (ofTrial != null) {
            return ofTrial;
        }
        boolean mayCombine = webhook.format().combinesEvents() && revision >= singlyUpTo;
        List<WebhookEvent> waiting = events.after(revision, now).limit(mayCombine ? SINGLE_EVENTS_MAX + 1 : 1).toList();
        if (waiting.isEmpty()) {
            revision = Math.max(revision, newestRevision);
            return null;
        }
        WebhookEvent next = waiting.size() > SINGLE_EVENTS_MAX ? events.combinedAfter(revision, now) : waiting.getFirst();
        pendingSummary = next.type() == EventType.EVENTS_MISSED || next.type() == EventType.EVENTS_COMBINED ? next : null;
        return next;
    }

    /** @return how long the next event must wait */
    Duration sent(WebhookEvent event, DeliveryResult result, WebhookEvents events, long nowMillis) {
        isSending = false;
        long waitMillis = 0;
        if (event.type() == EventType.WEBHOOK_TESTED) {
            waitMillis = testSent(result, nowMillis);
        } else if (result.isSuccess()) {
            settle(event);
        } else {
            Step step = retries.eventFailed(event, result);
            // The test follows at once. After a wait, an endpoint that has recovered would get it before the event.
            isTestNext = step == Step.TEST;
            waitMillis = step == Step.RETRY ? retries.nextWaitMillis(result) : 0;
            if (step == Step.SKIP) {
                skip(event, result, events);
            }
        }
        note(result);
        return pause(waitMillis, nowMillis);
    }

    private long testSent(DeliveryResult result, long nowMillis) {
        long waitMillis = result.isSuccess() ? 0 : retries.nextWaitMillis(result);
        boolean delaysEvents = isTestNext || !result.retryAfter().isZero();
        retries.tested(result);
        testNotBeforeMillis = nowMillis + waitMillis;
        isTestNext = false;
        return delaysEvents ? waitMillis : 0;
    }

    /**
     * No event could be made, because of a bug.
     *
     * @return how long the next attempt must wait
     */
    Duration failedToPrepare(DeliveryResult result, long nowMillis) {
        note(result);
        return pause(retries.nextWaitMillis(result), nowMillis);
    }

    private Duration pause(long waitMillis, long nowMillis) {
        long pauseMillis = Math.max(waitMillis, webhook.format().pause.toMillis());
        notBeforeMillis = nowMillis + pauseMillis;
        return Duration.ofMillis(pauseMillis);
    }

    /** The event is not sent again. */
    private void settle(WebhookEvent event) {
        if (event.type() == EventType.START_FAILED || event.type() == EventType.START_RECOVERED) {
            failedStarts.settle(event);
        } else if (event.type() == EventType.TRIAL_FAILED) {
            failedTrials.settle(event);
        } else {
            revision = Math.max(revision, event.revision());
            revisionOfLastEvent = Math.max(revisionOfLastEvent, event.revision());
            pendingSummary = null;
        }
    }

    private void skip(WebhookEvent event, DeliveryResult result, WebhookEvents events) {
        if (event.type() == EventType.EVENTS_COMBINED) {
            // Probably only one of them is the cause.
            singlyUpTo = event.revision();
            pendingSummary = null;
            return;
        }
        RaftConfigLog.LOG.webhookEventSkipped(webhook.id(), webhook.origin(), event.type().toString(), event.id(),
                result.toString());
        // An event of the history counts as sent only with its report, so that a new leader does not lose both.
        if (event.revision() == 0 || event.type() == EventType.EVENTS_MISSED) {
            settle(event);
        }
        if (event.type() != EventType.EVENTS_MISSED) {
            pendingSummary = events.rejected(event, result);
            singlyUpTo = 0;
        }
    }

    /** Somebody has sent a test. If it succeeds, it turns the webhook on again, and ends its wait for a retry. */
    void tested(DeliveryResult result, long nowMillis) {
        retries.tested(result);
        if (result.isSuccess()) {
            notBeforeMillis = Long.MIN_VALUE;
            isTestNext = false;
        } else {
            testNotBeforeMillis = nowMillis + retries.nextWaitMillis(result);
        }
        if (result.isSuccess() || !isOff()) {
            note(result);
        }
    }

    private void note(DeliveryResult result) {
        if (result.isSuccess()) {
            retries.resetWait();
            repeatedTest = null;
            if (isFailing()) {
                RaftConfigLog.LOG.webhookRecovered(webhook.id(), webhook.origin());
            }
        } else if (!isFailing() || (result.isGone() && !isOff())) {
            RaftConfigLog.LOG.webhookFails(webhook.id(), webhook.origin(), result.toString(),
                    result.isGone() ? "It gets no more events until a test event succeeds"
                            : "The leader tries again, and later events wait");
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
