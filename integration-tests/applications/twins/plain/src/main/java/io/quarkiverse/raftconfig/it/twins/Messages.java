package io.quarkiverse.raftconfig.it.twins;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** A channel in memory. */
@Singleton
class Messages implements Shapes {

    @Inject
    @Channel("orders")
    Emitter<Order> orders;

    @Override
    public void behavior(Report report) {
        report.add("orders.warehouse", () -> {
            Order order = new Order(new CompletableFuture<>());
            var _ = orders.send(order);
            return order.warehouse().get(1, TimeUnit.MINUTES);
        });
    }

    public record Order(CompletableFuture<String> warehouse) {
    }

    @ApplicationScoped
    public static class Orders {
        @ConfigProperty(name = "orders.warehouse")
        String warehouse;

        /** Called once, at the start. */
        @Incoming("orders")
        public Flow.Subscriber<Order> subscriber() {
            return new Flow.Subscriber<>() {
                @Override
                public void onSubscribe(Flow.Subscription subscription) {
                    subscription.request(Long.MAX_VALUE);
                }

                @Override
                public void onNext(Order order) {
                    order.warehouse().complete(warehouse);
                }

                @Override
                public void onError(Throwable failure) {
                    Report.log("the orders have failed: " + failure);
                }

                @Override
                public void onComplete() {
                }
            };
        }
    }
}
