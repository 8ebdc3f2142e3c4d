package io.quarkiverse.raftconfig.deployment.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.LogRecord;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.runtime.live.ReloadScheduler;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkus.arc.Unremovable;
import io.quarkus.arc.WithCaching;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;

/** With {@code live=safe}, code that may keep values holds those that it can keep, and no others. */
class HeldReadsTest {
    private static final Logger LOG = Logger.getLogger(HeldReadsTest.class);

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .overrideConfigKey("quarkus.raft-config.live", "safe")
            .setLogRecordPredicate(it -> it.getLoggerName().contains("LiveBeansProcessor"))
            .assertLogRecords(HeldReadsTest::advisesTheScopeOnlyIfNothingCopiesTheValues);

    @Inject
    ConfigStore store;
    @Inject
    ReloadScheduler updates;
    @Inject
    UsageReporter usage;
    @Inject
    Cached cached;
    @Inject
    Reader reader;

    private static void advisesTheScopeOnlyIfNothingCopiesTheValues(List<LogRecord> records) {
        assertThat(records).hasSize(2);
        assertThat(records.get(0).getMessage()).contains("make it @ConfigScoped");
        assertThat(lines(records.get(0))).contains("LoggedSettings: ").doesNotContain("PoolSettings");
        assertThat(records.get(1).getMessage()).doesNotContain("make it @ConfigScoped");
        assertThat(lines(records.get(1))).startsWith("PoolSettings: ").endsWith("Pool may keep its values");
    }

    private static String lines(LogRecord record) {
        return record.getParameters()[0].toString().replace(HeldReadsTest.class.getName() + "$", "");
    }

    @ParameterizedTest
    @ValueSource(strings = { "start.logged", "start.condition", "start.choice", "start.in-lambda", "start.api.url",
            "start.api.retry.pause", "start.renamed.url", "start.by-default.url", "with-producer" })
    void whatCannotBeKeptIsLive(String name) {
        assertThat(usage.usageAnalyzer().effect(name)).isEqualTo(ChangeEffect.LIVE);
    }

    @ParameterizedTest
    @ValueSource(strings = { "start.logged-and-kept", "start.guard", "start.through-variable", "start.returning",
            "start.throwing", "start.in-loop", "start.to-interface", "start.caught", "start.parsed", "start.eager",
            "start.kept-by-lambda",
            "start.in-array", "start.in-text", "start.api.user",
            "start.api.retry.times",
            "start.renamed.user", "start.by-default.user", "start.stored.url", "start.passed.url", "start.returned.url",
            "start.captured.url", "start.by-reference.url", "start.of-producer", "with-effect", "with-start" })
    void whatCanBeKeptIsHeld(String name) {
        assertThat(usage.usageAnalyzer().effect(name)).isEqualTo(ChangeEffect.RESTART);
    }

    @Test
    void aCachingInstanceGetsTheValueOfTheStartLikeTheOtherReaders() {
        store.put("cached", "2");
        updates.catchUp().join();

        assertThat(usage.usageAnalyzer().effect("cached")).isEqualTo(ChangeEffect.RESTART);
        assertThat(cached.value.get()).isEqualTo(reader.value()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({ "early.live, live, Early#initialize()", "early.owning, unused, Owning#value" })
    void whatIsReadBeforeTheNodeStartsIsIgnored(String name, String effect, String place) {
        assertThat(usage.usageAnalyzer().effect(name)).hasToString(effect);
        assertThat(usage.usageAnalyzer().ignoredBy(name)).singleElement().asString().contains(place);
    }

    @ConfigMapping(prefix = "start")
    interface Start {
        /** Only logged. */
        @WithDefault("1")
        int logged();

        /** A condition of a log line. */
        @WithDefault("1")
        int condition();

        /** Chooses a text for the log. */
        @WithDefault("1")
        int choice();

        /** Logged in a lambda. */
        @WithDefault("1")
        Optional<Integer> inLambda();

        /** Logged, and also kept. */
        @WithDefault("1")
        int loggedAndKept();

        /** A condition of an assignment. */
        @WithDefault("1")
        int guard();

        /** Decides a local variable that is kept. */
        @WithDefault("1")
        int throughVariable();

        /** Ends the start early. */
        @WithDefault("1")
        int returning();

        /** Fails the start. */
        @WithDefault("1")
        int throwing();

        /** One of two conditions in a loop. */
        @WithDefault("true")
        boolean inLoop();

        /** Passed to an interface, of which one implementation does nothing. */
        @WithDefault("1")
        int toInterface();

        /** Its exception is caught. */
        @WithDefault("a")
        String caught();

        /** Parsed, which may fail the start. */
        @WithDefault("1")
        String parsed();

        /** Decides whether a bean is created. */
        @WithDefault("true")
        boolean eager();

        /** Kept by a lambda. */
        @WithDefault("1")
        Optional<Integer> keptByLambda();

        /** Appended to a text that is logged and kept. */
        @WithDefault("1")
        int inText();

        /** Kept in an array. */
        @WithDefault("1")
        int inArray();

        /** The producer of a live bean reads it. */
        @WithDefault("1")
        int ofProducer();

        /** The start keeps two of its values. */
        Api api();

        /** The same with another name. */
        @WithName("renamed")
        Api other();

        /** Its default method is called. */
        Api byDefault();

        /** Assigned to a field. */
        Api stored();

        /** Passed to a method. */
        Api passed();

        /** A default method returns it. */
        Api returned();

        /** A lambda has it. */
        Api captured();

        /** One of two calls is by a method reference. */
        Api byReference();

        default Api primary() {
            return returned();
        }

        interface Api {
            /** The start does not call it. */
            @WithDefault("url")
            String url();

            /** The start calls it. */
            @WithDefault("user")
            String user();

            /** A group in a group. */
            Retry retry();

            default String login() {
                return user() + "@";
            }
        }

        interface Retry {
            /** The start calls it. */
            @WithDefault("1")
            int times();

            /** The start does not call it. */
            @WithDefault("1")
            int pause();
        }
    }

    @Singleton
    static class Starter {
        final List<Object> kept = new ArrayList<>();
        final Object[] array = new Object[1];
        Start.@Nullable Api stored;

        void log(@Observes StartupEvent event, Start start, LoggedSettings settings, Effect effect) {
            LOG.debugf("%s %s %s %s %s", start.logged(), start.api().url(), settings.size(), effect.register(kept), 1);
            if (start.condition() > 0 && kept.size() > 1) {
                LOG.debug("condition " + start.condition());
            }
            LOG.debug(start.choice() > 0 ? "on" : "off");
            start.inLambda().ifPresent(it -> LOG.debug("lambda " + it));
            kept.add("end");
        }

        void keep(@Observes StartupEvent event, Start start) {
            int both = start.loggedAndKept();
            LOG.debug(both);
            kept.add(both);
            if (start.guard() > 1) {
                LOG.debug("guard");
                kept.add("guard");
            }
            String mode = "slow";
            if (start.throughVariable() > 1) {
                mode = "fast";
            }
            kept.add(mode);
            start.keptByLambda().ifPresent(kept::add);
            array[0] = start.inArray();
            StringBuilder text = new StringBuilder();
            LOG.debug(text.append(start.inText()));
            kept.add(text);
            if (start.throwing() < 0) {
                throw new IllegalStateException("negative");
            }
            if (start.returning() > 1) {
                LOG.debug("nothing more");
                return;
            }
            kept.add("more");
        }

        void keepInLoop(@Observes StartupEvent event, Start start) {
            for (int job : List.of(1, 2)) {
                if (job == 1 || start.inLoop()) {
                    kept.add(job);
                }
            }
        }

        void keepByOtherWays(@Observes StartupEvent event, Start start, Lazy lazy) {
            Sink sink = kept::add;
            sink.accept(start.toInterface());
            try {
                LOG.debugf(start.caught(), 1);
            } catch (IllegalArgumentException e) {
                kept.add("no format");
            }
            LOG.debug(Integer.valueOf(start.parsed()));
            if (start.eager()) {
                lazy.touch();
            }
        }

        void keepOfGroups(@Observes StartupEvent event, Start start, Instance<Product> products) {
            Start.Api api = start.api();
            kept.add(api.user() + api.retry().times() + start.other().user() + start.byDefault().login());
            stored = start.stored();
            kept.add(start.passed());
            kept.add(start.primary());
            Start.Api captured = start.captured();
            kept.add((Supplier<String>) () -> captured.user() + "@");
            Supplier<Start.Api> reference = start::byReference;
            kept.add(start.byReference().user() + reference.get().url());
            kept.add(products.get());
        }
    }

    @ApplicationScoped
    static class Lazy {
        void touch() {
        }
    }

    interface Sink {
        void accept(int value);
    }

    static class NoSink implements Sink {
        @Override
        public void accept(int value) {
        }
    }

    record Product(int size) {
    }

    @ApplicationScoped
    static class WithProducer {
        @ConfigProperty(name = "with-producer", defaultValue = "1")
        int value;

        @Produces
        @Singleton
        Product product() {
            return new Product(1);
        }

        /** It never runs. */
        @Unremovable
        @Produces
        @Singleton
        Optional<Product> other(Start start) {
            return Optional.of(new Product(start.ofProducer()));
        }
    }

    /** The result of its method is only logged, but the method does more. */
    @ApplicationScoped
    static class Effect {
        @ConfigProperty(name = "with-effect", defaultValue = "1")
        int value;

        boolean register(List<Object> values) {
            return values.add(value);
        }
    }

    @ApplicationScoped
    static class WithStart {
        @ConfigProperty(name = "with-start", defaultValue = "1")
        int value;

        void start(@Observes StartupEvent event, Starter starter) {
            LOG.debug(value);
            starter.kept.add(value);
        }
    }

    @Singleton
    static class LoggedSettings {
        @ConfigProperty(name = "logged-settings", defaultValue = "1")
        int size;

        int size() {
            return size;
        }
    }

    @Singleton
    static class PoolSettings {
        @ConfigProperty(name = "pool-settings", defaultValue = "1")
        int size;

        int size() {
            return size;
        }
    }

    @Unremovable
    @Singleton
    static class Pool {
        final Object[] places;

        Pool(PoolSettings settings) {
            places = new Object[settings.size()];
        }
    }

    @Singleton
    static class Cached {
        @Inject
        @WithCaching
        @ConfigProperty(name = "cached", defaultValue = "1")
        Instance<Integer> value;
    }

    @ApplicationScoped
    static class Reader {
        @ConfigProperty(name = "cached", defaultValue = "1")
        int value;

        int value() {
            return value;
        }
    }

    @Singleton
    static class Early {
        int sum;

        void initialize(@Observes @Initialized(ApplicationScoped.class) Object event, EarlySettings settings, Owning owning) {
            sum = settings.value() + owning.value();
        }
    }

    @ApplicationScoped
    static class EarlySettings {
        @ConfigProperty(name = "early.live", defaultValue = "1")
        int value;

        int value() {
            return value;
        }
    }

    /** It gets the live scope, but is never replaced. */
    @ApplicationScoped
    static class Owning {
        @ConfigProperty(name = "early.owning", defaultValue = "1")
        int value;
        @Inject
        Part part;

        int value() {
            return value + part.calls;
        }
    }

    @Dependent
    static class Part {
        int calls;
    }
}
