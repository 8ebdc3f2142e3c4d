package io.quarkiverse.raftconfig.it.twins;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.arc.All;

/** Beans whose own fields show no state, but which own something that a new instance would lose. */
@Singleton
class Owners implements Shapes {
    private final List<Session> sessions = new ArrayList<>();

    @Inject
    Dispatcher dispatcher;

    @Inject
    Greeter greeter;

    @Inject
    Sessions factory;

    @Inject
    Tank tank;

    @Inject
    MeterRegistry meters;

    @Inject
    Tickets tickets;

    @Override
    public void behavior(Report report) {
        report.add("dispatcher.name", dispatcher::name);
        report.add("greeter.word", greeter::word);
        report.add("sessions.user", factory::user);
        report.add("tank.liters", tank::liters);
        report.add("tickets.prefix", tickets::prefix);
    }

    @Override
    public void state(Report report) {
        report.add("the counter in a list of beans", dispatcher::dispatch);
        report.add("the counter in a decorator", greeter::greetings);
        report.add("the counter in an injected field", tickets::next);
        report.add("open sessions", () -> {
            sessions.add(factory.open());
            return sessions.stream().filter(it -> it.open.get()).count();
        });
        report.add("the gauge shows the tank", () -> {
            // A gauge has only a weak reference.
            System.gc();
            return tank.liters() == (int) meters.get("tank").gauge().value();
        });
    }

    @Produces
    @Singleton
    static SimpleMeterRegistry registry() {
        return new SimpleMeterRegistry();
    }

    @ApplicationScoped
    static class Dispatcher {
        @ConfigProperty(name = "dispatcher.name")
        String name;

        @Inject
        @All
        List<Handler> handlers;

        String name() {
            return name;
        }

        List<Integer> dispatch() {
            return handlers.stream().map(Handler::handle).toList();
        }
    }

    interface Handler {
        int handle();
    }

    @Dependent
    static class CountingHandler implements Handler {
        private final AtomicInteger calls = new AtomicInteger();

        @Override
        public int handle() {
            return calls.incrementAndGet();
        }
    }

    public interface Greeter {
        String word();

        int greetings();
    }

    @ApplicationScoped
    static class PlainGreeter implements Greeter {
        @ConfigProperty(name = "greeter.word")
        String word;

        @Override
        public String word() {
            return word;
        }

        @Override
        public int greetings() {
            return 0;
        }
    }

    @Decorator
    @Priority(1)
    static class CountingGreeter implements Greeter {
        private final AtomicInteger calls = new AtomicInteger();

        @Inject
        @Delegate
        Greeter delegate;

        @Override
        public String word() {
            return delegate.word();
        }

        @Override
        public int greetings() {
            return calls.incrementAndGet();
        }
    }

    @ApplicationScoped
    static class Sessions {
        @ConfigProperty(name = "sessions.user")
        String user;

        @Inject
        Instance<Session> sessions;

        String user() {
            return user;
        }

        Session open() {
            return sessions.get();
        }
    }

    @Dependent
    static class Session {
        final AtomicBoolean open = new AtomicBoolean(true);

        @PreDestroy
        void close() {
            open.set(false);
            Report.log("a session is closed");
        }
    }

    @ApplicationScoped
    static class Tank {
        private final MeterRegistry meters;
        private final int liters;

        Tank(MeterRegistry meters, @ConfigProperty(name = "tank.liters") int liters) {
            this.meters = meters;
            this.liters = liters;
            Gauge.builder("tank", this, Tank::liters).register(this.meters);
        }

        int liters() {
            return liters;
        }
    }

    /** It counts in a field that is injected. */
    @ApplicationScoped
    static class Tickets {
        @ConfigProperty(name = "tickets.prefix")
        String prefix;

        @ConfigProperty(name = "tickets.first", defaultValue = "0")
        int last;

        String prefix() {
            return prefix;
        }

        int next() {
            return ++last;
        }
    }
}
