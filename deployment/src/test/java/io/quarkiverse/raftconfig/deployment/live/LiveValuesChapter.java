package io.quarkiverse.raftconfig.deployment.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.testing.Chapter;

/** Suppliers and lookups return changes immediately. */
@Chapter(of = LiveApplicationTest.class)
public class LiveValuesChapter {
    @Inject
    ConfigStore store;

    @Inject
    ReactiveConfigStore reactiveStore;

    @Inject
    Config config;

    @Inject
    Greeter greeter;

    @Test
    void eachWayOfReadingSeesTheNewValue() {
        // given the value that the application was deployed with
        store.delete("greeting");
        assertThat(greeter.supplied.get()).isEqualTo("from the file");

        // when it is changed
        store.put("greeting", "hello");

        // then suppliers and lookups return the new value, and a field keeps the old one
        assertThat(config.getValue("greeting", String.class)).isEqualTo("hello");
        assertThat(greeter.supplied.get()).isEqualTo("hello");
        assertThat(greeter.provided.get()).isEqualTo("hello");
        assertThat(greeter.instance.get()).isEqualTo("hello");
        assertThat(greeter.field).isEqualTo("from the file");

        // and when it is removed, then the file is used again
        store.delete("greeting");
        assertThat(greeter.supplied.get()).isEqualTo("from the file");
    }

    /** The node must not wait for the application, because it would send no heartbeats. */
    @Test
    void whatFollowsAnAnswerDoesNotRunOnTheThreadOfTheNode() {
        String thread = reactiveStore.put("greeting", "hello").map(it -> Thread.currentThread().getName()).await()
                .indefinitely();
        assertThat(thread).isNotEqualTo("raft-config-loop");
        assertThat(reactiveStore.get("greeting").flatMap(it -> reactiveStore.get("greeting"))
                .map(it -> Thread.currentThread().getName()).await().indefinitely()).isNotEqualTo("raft-config-loop");
        assertThat(reactiveStore.get("greeting").map(it -> reactiveStore.get("greeting").await().indefinitely()).await()
                .atMost(Duration.ofSeconds(60))).isPresent();
        store.delete("greeting");
    }

    @Test
    void mapsAndListsSeeNewNames() {
        // given a map with the entries of the file
        assertThat(greeter.limits.get()).containsExactly(Map.entry("base", 1));

        // when a name is added
        store.put("limits.gold", "100");

        // then the map gets the new entry
        await().atMost(ONE_MINUTE)
                .untilAsserted(() -> assertThat(greeter.limits.get()).isEqualTo(Map.of("base", 1, "gold", 100)));
        store.put("colours[0]", "red");
        store.put("colours[1]", "blue");
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(greeter.colours.get()).containsExactly("red", "blue"));

        // and loses it when the name is removed, while concurrent reads work
        store.delete("limits.gold");
        assertThat(greeter.limits.get()).containsKey("base");
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(config.getOptionalValue("limits.gold", int.class)).isEmpty());
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(greeter.limits.get()).containsExactly(Map.entry("base", 1)));
    }

    @Test
    void theReactiveStoreIsTheSameStore() {
        reactiveStore.put("said", "reactively").await().indefinitely();

        assertThat(store.get("said")).get().extracting(property -> property.value()).isEqualTo("reactively");
        assertThat(config.getValue("said", String.class)).isEqualTo("reactively");
    }

    @Singleton
    public static class Greeter {
        @ConfigProperty(name = "greeting")
        String field;

        @ConfigProperty(name = "greeting")
        Supplier<String> supplied;

        @ConfigProperty(name = "greeting")
        Provider<String> provided;

        @ConfigProperty(name = "greeting")
        Instance<String> instance;

        @ConfigProperty(name = "limits")
        Supplier<Map<String, Integer>> limits;

        @ConfigProperty(name = "colours", defaultValue = "none")
        Supplier<List<String>> colours;
    }
}
