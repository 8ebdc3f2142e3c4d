package io.quarkiverse.raftconfig.writes.client;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.WatchEvent;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.smallrye.mutiny.subscription.MultiEmitter;

/**
 * Delivers the events of a watch to a subscriber, as many as it requests. One thread at a time calls the subscriber (Reactive
 * Streams §1.3).
 */
final class WatchSubscription {
    private final MultiEmitter<? super WatchEvent> subscriber;
    private final Executor executor;
    private final WatchCursor watch;
    private final CoalescingTask delivery;

    WatchSubscription(MultiEmitter<? super WatchEvent> subscriber, Executor executor, WatchCursor watch) {
        this.subscriber = subscriber;
        this.executor = executor;
        this.watch = watch;
        this.delivery = new CoalescingTask(this::deliver, executor);
    }

    void begin() {
        subscriber.onTermination(watch::close);
        CompletionStage<Void> begun = watch.begin();
        begun.whenComplete((done, failure) -> {
            if (failure != null) {
                watch.close();
                executor.execute(() -> subscriber.fail(RequestFailedException.unwrapped(failure)));
                return;
            }
            watch.whenMore(delivery::request);
            subscriber.onRequest(count -> delivery.request());
            delivery.request();
        });
    }

    private void deliver() {
        WatchEvent event = next();
        while (event != null) {
            subscriber.emit(event);
            event = next();
        }
        if (watch.hasEnded()) {
            // Before the subscriber is told: it may open another one at once.
            watch.close();
            subscriber.complete();
        }
    }

    /** Null if there is none, or the subscriber wants none. */
    private @Nullable WatchEvent next() {
        return subscriber.isCancelled() || subscriber.requested() == 0 ? null : watch.next();
    }
}
