package io.quarkiverse.raftconfig.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.logging.LogRecord;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.live.LiveUpdates;
import io.quarkiverse.raftconfig.schema.Effect;
import io.quarkiverse.raftconfig.schema.OldValues;
import io.quarkiverse.raftconfig.schema.PropertyUses;
import io.quarkiverse.raftconfig.source.StalePlace;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ClientProxy;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** With the setting {@code live}, beans and mappings follow changes though nothing in their code asks for that. */
class UnchangedBeansTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .overrideConfigKey("quarkus.raft-config.live", "beans,mappings")
            .setLogRecordPredicate(it -> it.getLoggerName().contains("LiveBeansProcessor"))
            .assertLogRecords(UnchangedBeansTest::namesTheBeanThatStays);

    @Inject
    ConfigStore store;
    @Inject
    LiveUpdates updates;
    @Inject
    PropertyUses uses;
    @Inject
    OldValues oldValues;
    @Inject
    Greeter greeter;
    @Inject
    Instance<Greeter> greeters;
    @Inject
    Counter counter;
    @Inject
    Promise promise;
    @Inject
    Delivery delivery;
    @Inject
    Unfinished unfinished;
    @Inject
    OnOtherService dependent;

    private static void namesTheBeanThatStays(List<LogRecord> records) {
        assertThat(records).singleElement().extracting(it -> it.getParameters()[0]).asString()
                .isEqualTo(Counter.class.getName() + ": its field count may have state");
    }

    @Test
    void aBeanWithoutStateFollowsAndOneWithStateKeepsIt() {
        assertThat(counter.next()).isEqualTo("hi 1");

        write(Changes.none().put("greeting", "hello").put("counted", "hello"));

        assertThat(greeter.greet()).isEqualTo("HELLO");
        assertThat(counter.next()).isEqualTo("hi 2");
        assertThat(uses.effect("greeting")).isEqualTo(Effect.LIVE);
        assertThat(uses.effect("counted")).isEqualTo(Effect.RESTART);
        assertThat(oldValues.find(name -> true)).containsOnlyKeys("counted");
    }

    @Test
    void aMappingFollowsWhereverItIsInjected() {
        write(Changes.none().put("delivery.days", "5").put("delivery.carriers[0]", "post"));

        assertThat(delivery.days()).isEqualTo(5);
        assertThat(delivery.carriers()).contains(List.of("post"));
        assertThat(promise.text()).isEqualTo("within 5 days");
        assertThat(uses.effect("delivery.days")).isEqualTo(Effect.LIVE);
        assertThat(oldValues.find(name -> name.startsWith("delivery"))).isEmpty();
    }

    /** Without the setting, the application would have started too. */
    @Test
    void aBeanThatCannotBeCreatedFailsItsCallsAndNotTheStart() {
        assertThatThrownBy(unfinished::key).hasMessage("no key");

        // when it gets a temporary value, then its instance does not outlive that
        store.put("unfinished.key", "for now", WriteOptions.DEFAULTS.withUntil(Instant.now().plusSeconds(3600)));
        updates.catchUp().join();
        assertThat(unfinished.key()).isEqualTo("for now");
        write(Changes.none().remove("unfinished.key"));
        assertThatThrownBy(unfinished::key).hasMessage("no key");

        // but when a lasting value is removed, then it keeps its instance as after any failure, and is reported
        write(Changes.none().put("unfinished.key", "k"));
        write(Changes.none().remove("unfinished.key"));
        assertThat(unfinished.key()).isEqualTo("k");
        assertThat(updates.stale().map(StalePlace::description)).singleElement().asString().contains(Unfinished.class.getName());
        write(Changes.none().put("unfinished.key", "k"));
    }

    @Test
    void aCallOfABeanWithoutAnInstanceTriesAgain() {
        assertThatThrownBy(dependent::name).hasMessage("down");

        OnOtherService.isUp = true;

        assertThat(dependent.name()).isEqualTo("other");
    }

    /** Some applications refresh a bean in this way. */
    @Test
    void aBeanThatIsDestroyedGetsANewInstance() {
        Object before = ClientProxy.unwrap(greeter);

        greeters.destroy(greeters.get());

        assertThat(ClientProxy.unwrap(greeter)).isNotSameAs(before);
    }

    /** As when it calls a REST client, whose filter runs on an event loop. */
    @Test
    void aConstructorMayWaitForAThreadThatCreatesAnotherBean() {
        assertThat(Waiting.atStart).isEqualTo("filtered");
    }

    private void write(Changes changes) {
        store.apply(changes);
        updates.catchUp().join();
    }

    @ApplicationScoped
    public static class Greeter {
        private final String loud;

        Greeter(@ConfigProperty(name = "greeting", defaultValue = "hi") String greeting) {
            loud = greeting.toUpperCase(Locale.ROOT);
        }

        String greet() {
            return loud;
        }
    }

    @ApplicationScoped
    public static class Counter {
        @ConfigProperty(name = "counted", defaultValue = "hi")
        String word;
        private int count;

        String next() {
            return word + " " + ++count;
        }
    }

    @ConfigMapping(prefix = "delivery")
    public interface Delivery {
        /** At most. */
        @WithDefault("3")
        int days();

        /** To choose from. */
        Optional<List<String>> carriers();
    }

    @ApplicationScoped
    public static class Promise {
        private final String text;

        Promise(Delivery delivery) {
            text = "within " + delivery.days() + " days";
        }

        String text() {
            return text;
        }
    }

    @ApplicationScoped
    public static class Filter {
        @ConfigProperty(name = "filter.word", defaultValue = "filtered")
        String word;

        String word() {
            return word;
        }
    }

    @ConfigScoped
    public static class Waiting {
        static volatile String atStart = "";
        private final String word;

        Waiting(Filter filter) {
            word = CompletableFuture.supplyAsync(filter::word, Arc.container().getExecutorService()).join();
        }

        static void start(@Observes StartupEvent event, Waiting waiting) {
            atStart = waiting.word();
        }

        String word() {
            return word;
        }
    }

    @ApplicationScoped
    public static class OnOtherService {
        static volatile boolean isUp;
        private final String name;

        OnOtherService(@ConfigProperty(name = "other.name", defaultValue = "other") String name) {
            if (!isUp) {
                throw new IllegalStateException("down");
            }
            this.name = name;
        }

        String name() {
            return name;
        }
    }

    @ApplicationScoped
    public static class Unfinished {
        private final String key;

        Unfinished(@ConfigProperty(name = "unfinished.key") Optional<String> key) {
            this.key = key.orElseThrow(() -> new IllegalStateException("no key"));
        }

        String key() {
            return key;
        }
    }
}
