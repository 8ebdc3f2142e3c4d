package io.quarkiverse.raftconfig.fleet.checks;

import static io.quarkiverse.raftconfig.fleet.checks.QueryableApplication.NOT_CHECKED;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;

/**
 * One request for one build. If the link or the member on the way to its instance goes away, it asks again wherever the build
 * runs then. A route whose instance is slow or fails is not asked again, but the other routes are.
 */
final class RepeatedCheck {
    private static final long PAUSE_MILLIS = 50;

    private final NodeEventLoop loop;
    private final Supplier<List<Route>> routes;
    private final BooleanSupplier isExpected;
    private final long answerMillis;
    private final long deadlineMillis;
    private final AtomicInteger attempts = new AtomicInteger();
    /** The keys of the routes that are being asked, or whose instances have failed or timed out. */
    private final Set<Object> used = ConcurrentHashMap.newKeySet();

    /**
     * A way to an instance: on or below this member, or through another one.
     *
     * @param key is equal for the same way
     * @param ask takes the timeout in milliseconds, and never fails
     */
    record Route(Object key, LongFunction<CompletionStage<FeedResponse>> ask) {
    }

    /**
     * @param routes to the instances that are announced now
     * @param isExpected whether an instance may be announced soon
     * @param answerMillis how long an instance may take
     */
    RepeatedCheck(NodeEventLoop loop, Supplier<List<Route>> routes, BooleanSupplier isExpected, long answerMillis,
            long deadlineMillis) {
        this.loop = loop;
        this.routes = routes;
        this.isExpected = isExpected;
        this.answerMillis = answerMillis;
        this.deadlineMillis = deadlineMillis;
    }

    /** Completes by the deadline. Never fails. */
    CompletableFuture<FeedResponse> ask() {
        long askedMillis = loop.nowMillis();
        long timeoutMillis = Math.min(answerMillis, deadlineMillis - askedMillis);
        List<Route> all = routes.get();
        List<Route> open = all.stream().filter(it -> !used.contains(it.key())).toList();
        if (timeoutMillis > 0 && all.isEmpty() && isExpected.getAsBoolean()) {
            return askAfterPause();
        } else if (timeoutMillis <= 0 || open.isEmpty()) {
            return CompletableFuture.completedFuture(NOT_CHECKED);
        }
        // A member that stops still announces its followers, so the routes take turns.
        Route route = open.get(attempts.getAndIncrement() % open.size());
        used.add(route.key());
        CompletableFuture<FeedResponse> answer = inTime(route.ask().apply(timeoutMillis), timeoutMillis);
        CompletableFuture<FeedResponse> result = answer.thenCompose(response -> {
            boolean hasTimedOut = loop.nowMillis() - askedMillis >= timeoutMillis - timeoutMillis / 10;
            if (response instanceof FeedResponse.Checked) {
                return CompletableFuture.completedFuture(response);
            } else if (hasTimedOut || QueryableApplication.isFailureOfInstance(response)) {
                return ask();
            }
            used.remove(route.key());
            return attempts.get() < all.size() ? ask() : askAfterPause();
        });
        long patienceMillis = loop.limits().checkMillis();
        // An instance may take all the time until the deadline. Then the next route can't wait for its timeout.
        return timeoutMillis <= patienceMillis ? result
                : inTime(answer, patienceMillis).thenCompose(early -> answer.isDone() ? result : firstChecked(result, ask()));
    }

    /** As {@link #ask}, for a request that must not be repeated. */
    CompletableFuture<FeedResponse> askOnce() {
        List<Route> all = routes.get();
        return all.isEmpty() ? CompletableFuture.completedFuture(NOT_CHECKED)
                : inTime(all.getFirst().ask().apply(answerMillis), answerMillis);
    }

    private static CompletableFuture<FeedResponse> firstChecked(CompletableFuture<FeedResponse> one,
            CompletableFuture<FeedResponse> other) {
        return checkedOr(one, other).applyToEither(checkedOr(other, one), response -> response);
    }

    private static CompletableFuture<FeedResponse> checkedOr(CompletableFuture<FeedResponse> one,
            CompletableFuture<FeedResponse> other) {
        return one.thenCompose(response -> response instanceof FeedResponse.Checked ? one : other);
    }

    private CompletableFuture<FeedResponse> askAfterPause() {
        CompletableFuture<Void> paused = new CompletableFuture<>();
        try {
            loop.schedule(Math.clamp(deadlineMillis - loop.nowMillis(), 0, PAUSE_MILLIS), () -> paused.complete(null));
        } catch (RejectedExecutionException stopped) {
            return CompletableFuture.completedFuture(NOT_CHECKED);
        }
        return paused.thenCompose(passed -> ask());
    }

    private CompletableFuture<FeedResponse> inTime(CompletionStage<FeedResponse> response, long timeoutMillis) {
        CompletableFuture<FeedResponse> inTime = response.toCompletableFuture().copy();
        NodeEventLoop.unlessStopped(() -> {
            NodeEventLoop.Timer timer = loop.schedule(timeoutMillis, () -> inTime.complete(NOT_CHECKED));
            var _ = inTime.whenComplete((answer, failure) -> timer.cancel());
        });
        return inTime;
    }
}
