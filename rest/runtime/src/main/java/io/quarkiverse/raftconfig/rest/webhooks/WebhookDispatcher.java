package io.quarkiverse.raftconfig.rest.webhooks;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.webhooks.DeliveryView;
import io.quarkiverse.raftconfig.api.webhooks.WebhookResults;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoredWebhook;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;

/**
 * Sends the events of all webhooks, while this member leads. It only reads the applied state, so no write waits for it.
 * <p>
 * It needs no certainty that this member still leads. Each leader goes on from the stored progress, so two of them only send
 * an event twice, with the same id. Its methods can be called from any thread. All its work is done on the timer's thread.
 */
public final class WebhookDispatcher {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    /** So that a busy store does not look at all webhooks for each write. */
    private static final Duration AFTER_CHANGE = Duration.ofMillis(50);
    /** Failed starts and a new leadership are noticed after this time. */
    private static final Duration TICK = Duration.ofSeconds(1);
    /** Each stored progress is a revision, which takes room in the history. */
    private static final long SAVE_INTERVAL_MILLIS = 60_000;

    private final MemberFleet fleet;
    private final MemberNode member;
    private final WebhookSettings settings;
    private final WebhookSender sender;
    private final WebhookWriter writer;
    private final Timer timer;

    private final AtomicBoolean isCheckDue = new AtomicBoolean();
    private volatile Consumer<Map<Webhook, Boolean>> failureListener = failing -> {
    };
    /** By id. Only the leader has any, and none for a paused webhook. */
    private final Map<String, WebhookDelivery> deliveries = new HashMap<>();
    /** By id, so that many requests for a test cause one call. */
    private final Map<String, CompletableFuture<DeliveryResult>> tests = new HashMap<>();
    private boolean isTicking;
    private boolean hasLoggedBug;
    private long nextSaveMillis = Long.MIN_VALUE;

    /** Runs tasks one at a time, on a thread that is not needed for writes. */
    @FunctionalInterface
    public interface Timer {
        void schedule(Duration delay, Runnable task);
    }

    public WebhookDispatcher(MemberFleet fleet, ConfigClient client, WebhookSettings settings, WebhookSender sender,
            Timer timer) {
        this.fleet = fleet;
        this.member = fleet.node();
        this.settings = settings;
        this.sender = sender;
        this.writer = new WebhookWriter(client);
        this.timer = timer;
    }

    public void start() {
        member.addListener(new NodeListener() {
            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                checkSoon();
            }
        });
        checkSoon();
    }

    /** @param listener regularly gets, for each webhook, whether its events don't arrive. Empty unless this member leads */
    public void reportFailuresTo(Consumer<Map<Webhook, Boolean>> listener) {
        failureListener = listener;
    }

    private void checkSoon() {
        if (state().hasWebhooks() && isCheckDue.compareAndSet(false, true)) {
            timer.schedule(AFTER_CHANGE, () -> {
                isCheckDue.set(false);
                if (isTicking) {
                    guarded(this::check);
                } else {
                    tick();
                }
            });
        }
    }

    private void tick() {
        isTicking = state().hasWebhooks();
        if (isTicking) {
            timer.schedule(TICK, this::tick);
        }
        guarded(() -> {
            check();
            saveProgress();
            failureListener.accept(ofLeader().stream().collect(Collectors.toMap(it -> it, this::isFailing)));
        });
    }

    private void guarded(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            logBug(e);
        }
    }

    /** A bug must neither go unnoticed, nor fill the log once a second. */
    private void logBug(Throwable bug) {
        if (!hasLoggedBug) {
            hasLoggedBug = true;
            RaftConfigLog.LOG.webhooksNotPrepared(bug);
        }
    }

    private DeliveryResult resultOfBug(Throwable bug) {
        logBug(bug);
        return new DeliveryResult(DeliveryResult.INTERNAL_ERROR, now());
    }

    private boolean isFailing(Webhook webhook) {
        WebhookDelivery delivery = deliveries.get(webhook.id());
        return isPaused(webhook) || (delivery != null && delivery.isFailing());
    }

    private boolean isPaused(Webhook webhook) {
        return webhook.isPausedIn(writer.clusterId());
    }

    private List<Webhook> ofLeader() {
        return member.status().role() == Role.LEADER ? Webhook.in(state()) : List.of();
    }

    private ClientVisibleState state() {
        return member.state().visible();
    }

    private void check() {
        List<Webhook> active = ofLeader().stream().filter(it -> !isPaused(it)).toList();
        deliveries.keySet().retainAll(active.stream().map(Webhook::id).collect(Collectors.toSet()));
        active.forEach(it -> deliveries.computeIfAbsent(it.id(),
                id -> new WebhookDelivery(it, fleet.applications().starts(), new ReportedTrials(fleet.pastTrials(), now()))));
        if (!deliveries.isEmpty()) {
            List<FailedStarts> failedStarts = failedStarts();
            deliveries.values().forEach(it -> sendNext(it, failedStarts));
        }
    }

    private List<FailedStarts> failedStarts() {
        return fleet.applications().starts().failures();
    }

    private void sendNext(WebhookDelivery delivery, List<FailedStarts> failedStarts) {
        ClientVisibleState state = state();
        StoredWebhook stored = state.webhook(delivery.webhook().stored());
        if (stored == null) {
            return;
        }
        delivery.update(Webhook.of(stored));
        WebhookEvent event;
        try {
            event = delivery.takeNext(eventsOf(delivery, state), state.revision(), failedStarts, member.clock().nowMillis(),
                    now());
        } catch (RuntimeException e) {
            goOnAfter(delivery.failedToPrepare(resultOfBug(e), member.clock().nowMillis()), delivery);
            return;
        }
        if (event != null) {
            var _ = send(delivery.webhook(), event, TIMEOUT).thenAccept(result -> guarded(
                    () -> goOnAfter(delivery.sent(event, result, eventsOf(delivery, state()), member.clock().nowMillis()),
                            delivery)));
        }
    }

    /** @return completes later, on the timer's thread. Never fails */
    private CompletableFuture<DeliveryResult> send(Webhook webhook, WebhookEvent event, Duration timeout) {
        return CompletableFuture.completedFuture(event).thenCompose(same -> sender.send(webhook, event, timeout))
                .handleAsync((result, failure) -> failure == null ? result : resultOfBug(failure), this::onTimerThread);
    }

    private WebhookEvents eventsOf(WebhookDelivery delivery, ClientVisibleState state) {
        return new WebhookEvents(delivery.webhook(), state, settings);
    }

    private void goOnAfter(Duration pause, WebhookDelivery delivery) {
        timer.schedule(pause, () -> guarded(() -> goOn(delivery)));
    }

    private void goOn(WebhookDelivery delivery) {
        // Another member may lead by now.
        if (deliveries.containsValue(delivery)) {
            sendNext(delivery, failedStarts());
        }
    }

    private void saveProgress() {
        if (member.clock().nowMillis() < nextSaveMillis) {
            return;
        }
        ClientVisibleState state = state();
        List<Change> changes = deliveries.values().stream()
                .flatMap(it -> Stream.ofNullable(it.unsavedProgress(eventsOf(it, state)))).toList();
        if (!changes.isEmpty()) {
            nextSaveMillis = member.clock().nowMillis() + SAVE_INTERVAL_MILLIS;
            // If this fails, the progress is still unsaved at the next time.
            var _ = writer.saveProgress(changes, TIMEOUT);
        }
    }

    /** Answers {@link PeerRequest.WebhookResults}. */
    CompletionStage<WebhookResults.OfLeader> results(PeerRequest.WebhookResults request) {
        return CompletableFuture.completedFuture(request).thenComposeAsync(same -> {
            check();
            WebhookDelivery tested = deliveries.get(request.testedId());
            // The rest of the time is for the way back.
            return tested == null ? CompletableFuture.completedFuture(Optional.<DeliveryView> empty())
                    : test(tested, Duration.ofMillis(Math.max(1, request.timeoutMillis() * 3 / 4)))
                            .thenApply(result -> Optional.of(result.view()));
        }, this::onTimerThread).thenApplyAsync(test -> {
            Map<String, @Nullable DeliveryView> results = new HashMap<>();
            deliveries.forEach(
                    (id, it) -> results.put(id, Optional.ofNullable(it.lastResult()).map(DeliveryResult::view).orElse(null)));
            Map<String, Long> waiting = new HashMap<>();
            ClientVisibleState state = state();
            deliveries.forEach(
                    (id, it) -> guarded(() -> waiting.put(id, it.countWaiting(eventsOf(it, state), state.revision(), now()))));
            return new WebhookResults.OfLeader(test.orElse(null), results, waiting);
        }, this::onTimerThread);
    }

    private CompletableFuture<DeliveryResult> test(WebhookDelivery delivery, Duration timeout) {
        Webhook webhook = delivery.webhook();
        return tests.computeIfAbsent(webhook.id(),
                id -> send(webhook, eventsOf(delivery, state()).test(now()), timeout).thenApply(result -> {
                    tests.remove(id);
                    delivery.tested(result, member.clock().nowMillis());
                    return result;
                }));
    }

    private void onTimerThread(Runnable task) {
        timer.schedule(Duration.ZERO, task);
    }

    private Instant now() {
        return Instant.ofEpochMilli(member.clock().wallClockMillis());
    }
}
