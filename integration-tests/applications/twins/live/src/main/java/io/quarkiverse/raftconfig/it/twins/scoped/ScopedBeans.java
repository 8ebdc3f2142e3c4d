package io.quarkiverse.raftconfig.it.twins.scoped;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.StreamSupport;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.it.twins.Report;
import io.quarkiverse.raftconfig.it.twins.Shapes;
import io.smallrye.mutiny.Uni;

@Singleton
class ScopedBeans implements Shapes {
    private final AtomicInteger charges = new AtomicInteger();
    private final AtomicReference<Uni<Integer>> payment = new AtomicReference<>();

    @Inject
    Poller poller;

    @Inject
    Features features;

    @Inject
    Till till;

    @Inject
    Connection connection;

    @Override
    public void behavior(Report report) {
        report.add("scoped.poller", poller::name);
        report.add("scoped.features.new", features::names);
        report.add("scoped.till", till::name);
        report.add("scoped.connection", connection::address);
    }

    @Override
    public void state(Report report) {
        report.add("scoped.charges", () -> {
            if (payment.get() == null) {
                payment.set(till.charge(charges));
            }
            return Objects.requireNonNull(payment.get()).await().indefinitely();
        });
    }

    /** Its own timer calls it, so a call has always just ended. */
    @ConfigScoped
    static class Poller {
        private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

        @ConfigProperty(name = "scoped.poller", defaultValue = "main")
        String name;

        @PostConstruct
        void start() {
            var _ = timer.scheduleAtFixedRate(this::name, 1, 1, TimeUnit.SECONDS);
        }

        String name() {
            return name;
        }

        @PreDestroy
        void stop() {
            timer.shutdownNow();
            Report.log("scoped.poller " + name + " is destroyed");
        }
    }

    @ConfigScoped
    static class Features {
        private final List<String> names;

        Features(Config config) {
            names = StreamSupport.stream(config.getPropertyNames().spliterator(), false)
                    .filter(it -> it.startsWith("scoped.features.")).sorted().toList();
        }

        List<String> names() {
            return names;
        }
    }

    @ConfigScoped
    static class Till {
        @ConfigProperty(name = "scoped.till", defaultValue = "main")
        String name;

        String name() {
            return name;
        }

        /** Only the first subscription charges. */
        Uni<Integer> charge(AtomicInteger charges) {
            return Uni.createFrom().item(charges::incrementAndGet).memoize().indefinitely();
        }

        @PreDestroy
        void close() {
            Report.log("scoped.till " + name + " is destroyed");
        }
    }

    /** A produced object is among the last that are destroyed after a change. */
    interface Connection {
        String address();
    }

    @Produces
    @ConfigScoped
    static Connection connect(@ConfigProperty(name = "scoped.connection", defaultValue = "main") String address) {
        return () -> address;
    }

    static void disconnect(@Disposes Connection connection) {
        Report.log("scoped.connection " + connection.address() + " is destroyed");
    }
}
