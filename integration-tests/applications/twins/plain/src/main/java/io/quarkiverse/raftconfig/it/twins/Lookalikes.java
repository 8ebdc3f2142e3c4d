package io.quarkiverse.raftconfig.it.twins;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quarkus.arc.WithCaching;
import io.smallrye.mutiny.unchecked.Unchecked;

/** Pairs of similar beans, of which only one has something to lose. */
@Singleton
class Lookalikes implements Shapes {
    @Inject
    MeterRegistry meters;
    @Inject
    Visits visits;
    @Inject
    Calls calls;
    @Inject
    Queue queue;
    @Inject
    Tested tested;
    @Inject
    Thermometer thermometer;
    @Inject
    Event<Reading> readings;
    @Inject
    Factory factory;
    @Inject
    Tool tool;
    @Inject
    Parser parser;
    @Inject
    Remembering remembering;

    @Override
    public void behavior(Report report) {
        report.add("visits.page", visits::page);
        report.add("calls.target", calls::target);
        report.add("queue.length", queue::length);
        report.add("tested.text", tested::text);
        report.add("thermometer.unit", thermometer::unit);
        report.add("factory.name", () -> factory.name() + " makes " + tool.name());
        report.add("parser.prefix", () -> parser.parse("x"));
        report.add("remembering.size", remembering::size);
    }

    @Override
    public void state(Report report) {
        report.add("a counter of the registry", () -> {
            visits.visit();
            return meters.get("visits").counter().count();
        });
        report.add("a timer of the registry", () -> {
            calls.call();
            return meters.get("calls").timer().count();
        });
        report.add("the gauge shows the queue", () -> {
            int length = queue.length();
            return length == (int) meters.get("queue").gauge().value();
        });
        report.add("what an observer has set", () -> {
            readings.fire(new Reading(thermometer.last().degrees() + 1));
            return thermometer.last();
        });
    }

    @ApplicationScoped
    static class Visits {
        private final Counter counter;

        @ConfigProperty(name = "visits.page")
        String page;

        Visits(MeterRegistry meters) {
            counter = meters.counter("visits");
        }

        void visit() {
            counter.increment();
        }

        String page() {
            return page;
        }
    }

    @ApplicationScoped
    static class Calls {
        private @Nullable Timer timer;

        @ConfigProperty(name = "calls.target")
        String target;
        @Inject
        MeterRegistry meters;

        @PostConstruct
        void register() {
            timer = Timer.builder("calls").tag("kind", "remote").register(meters);
        }

        void call() {
            Objects.requireNonNull(timer).record(Duration.ofMillis(1));
        }

        String target() {
            return target;
        }
    }

    @ApplicationScoped
    static class Queue {
        @ConfigProperty(name = "queue.length")
        int length;
        @Inject
        MeterRegistry meters;

        @PostConstruct
        void register() {
            meters.gauge("queue", this, Queue::length);
        }

        int length() {
            return length;
        }
    }

    /** Only a unit test would call its setter. */
    @ApplicationScoped
    static class Tested {
        @ConfigProperty(name = "tested.text")
        String text;

        void setText(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    record Reading(int degrees) {
    }

    /** Only the container calls its setter. */
    @ApplicationScoped
    static class Thermometer {
        private @Nullable Reading last;

        @ConfigProperty(name = "thermometer.unit")
        String unit;

        void setLast(@Observes Reading reading) {
            last = reading;
        }

        Reading last() {
            return last == null ? new Reading(0) : last;
        }

        String unit() {
            return unit;
        }
    }

    record Tool(String name) {
    }

    /** Its producer reads no field. */
    @ApplicationScoped
    static class Factory {
        @ConfigProperty(name = "factory.name")
        String name;

        @Produces
        @Singleton
        Tool tool() {
            return new Tool("a hammer");
        }

        String name() {
            return name;
        }
    }

    @ApplicationScoped
    static class Parser {
        @ConfigProperty(name = "parser.prefix")
        String prefix;

        String parse(String text) {
            return Optional.of(text).map(Unchecked.function(it -> prefix + it)).orElseThrow();
        }
    }

    @ApplicationScoped
    static class Remembering {
        @Inject
        @WithCaching
        @ConfigProperty(name = "remembering.size")
        Instance<Integer> size;

        int size() {
            return size.get();
        }
    }
}
