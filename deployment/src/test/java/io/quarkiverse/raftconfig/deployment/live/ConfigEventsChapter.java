package io.quarkiverse.raftconfig.deployment.live;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigChanged;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LeadershipChanged;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.OnPrefix;
import io.quarkiverse.raftconfig.OnProperty;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.quarkus.runtime.StartupEvent;

/** Every observer gets each change, even if others are slow or fail. */
@Chapter(of = LiveApplicationTest.class)
public class ConfigEventsChapter {
    static final int REMEMBERED = 20;

    @Inject
    ConfigStore store;

    @Inject
    Listeners listeners;

    @Inject
    Fragile fragile;

    @Inject
    Slow slow;

    @BeforeEach
    void nothingIsLeftToTell() {
        long marker = store.put("marker", "x").revision();
        await().atMost(ONE_MINUTE)
                .until(() -> listeners.last(listeners.all) == marker && listeners.last(listeners.async) == marker);
        listeners.forget();
    }

    @Test
    void eachTransactionIsToldOnceAndInOrder() {
        // when there are transactions of one and of several changes
        long first = store.put("kiosk.discount", "0").revision();
        for (int i = 1; i < REMEMBERED; i++) {
            store.apply(Changes.none().put("kiosk.discount", String.valueOf(i)).put("kiosk.other", "x"));
        }

        // then all observers get each event with its changes, and can already read the new values
        for (List<ConfigChanged> heard : List.of(listeners.all, listeners.async)) {
            await().atMost(ONE_MINUTE).until(() -> heard.size() == REMEMBERED);
            for (int i = 0; i < REMEMBERED; i++) {
                ConfigChanged event = heard.get(i);
                assertThat(event.revision().revision()).isEqualTo(first + i);
                assertThat(event.merged()).isFalse();
                assertThat(requireNonNull(event.change("kiosk.discount").orElseThrow().after()).value())
                        .isEqualTo(String.valueOf(i));
            }
        }
        assertThat(listeners.tooEarly).isEmpty();
    }

    @Test
    void aQualifierChoosesWhatIsHeardOf() {
        long discount = store.put("kiosk.discount", "1").revision();
        long name = store.put("kiosk.name", "Cups").revision();
        long other = store.put("other", "x").revision();
        long both = store.apply(Changes.none().put("kiosk.discount", "2").put("other", "y")).revision();

        await().atMost(ONE_MINUTE).untilAsserted(() -> {
            assertThat(revisions(listeners.all)).containsExactly(discount, name, other, both);
            assertThat(revisions(listeners.discount)).containsExactly(discount, both);
            assertThat(revisions(listeners.shop)).containsExactly(discount, name, both);
        });
    }

    @Test
    void oneThatThrowsHarmsNobodyAndIsCalledAgain() {
        fragile.fails = true;
        try {
            store.put("kiosk.discount", "1");
            long last = store.put("kiosk.discount", "2").revision();

            await().atMost(ONE_MINUTE)
                    .until(() -> listeners.last(listeners.all) == last && listeners.last(listeners.async) == last);
            await().atMost(ONE_MINUTE).until(() -> fragile.failures.get() == 4);
        } finally {
            fragile.fails = false;
        }
    }

    @Test
    void oneThatIsSlowerThanTheHistoryIsToldWhatHasChangedAltogether() {
        // given an observer that is still handling a change
        store.apply(Changes.none().put("kiosk.discount", "0").put("gone", "x"));
        await().atMost(ONE_MINUTE)
                .until(() -> slow.heard.size() > 0 && listeners.last(slow.heard) == store.snapshot().revision());
        slow.heard.clear();
        CountDownLatch busy = new CountDownLatch(1);
        slow.busy = busy;
        long first = store.put("kiosk.discount", "1").revision();
        await().atMost(ONE_MINUTE).until(() -> slow.heard.size() == 1);

        // when there are more revisions than the history keeps
        store.delete("gone");
        for (int i = 2; i <= 2 * REMEMBERED; i++) {
            long revision = store.put("kiosk.discount", String.valueOf(i)).revision();
            await().atMost(ONE_MINUTE).pollInterval(Duration.ofMillis(1))
                    .until(() -> listeners.last(listeners.all) == revision);
        }
        long last = store.snapshot().revision();
        slow.busy = new CountDownLatch(0);
        busy.countDown();

        // then the others have got each event, and this one gets a single event for all changes
        assertThat(revisions(listeners.all)).contains(first, last).hasSize((int) (last - first + 2));
        await().atMost(ONE_MINUTE).until(() -> slow.heard.size() == 2);
        ConfigChanged merged = slow.heard.get(1);
        assertThat(merged.merged()).isTrue();
        assertThat(merged.revision().revision()).isEqualTo(last);
        assertThat(merged.revision().changes()).extracting(PropertyChange::toString)
                .containsExactly("REMOVE gone", "UPDATE kiosk.discount");
        assertThat(requireNonNull(merged.change("kiosk.discount").orElseThrow().before()).value()).isEqualTo("1");
    }

    @Test
    void whoLeadsIsToldWhenTheApplicationHasStarted() {
        await().atMost(ONE_MINUTE).until(() -> !listeners.leaders.isEmpty());
        LeadershipChanged first = listeners.leaders.getFirst();
        assertThat(first.local()).isTrue();
        assertThat(first.leader()).isNotBlank();
        assertThat(listeners.beforeStart).isEmpty();
    }

    private static List<Long> revisions(List<ConfigChanged> events) {
        return events.stream().map(it -> it.revision().revision()).toList();
    }

    @Singleton
    public static class Listeners {
        final List<ConfigChanged> all = new CopyOnWriteArrayList<>();
        final List<ConfigChanged> async = new CopyOnWriteArrayList<>();
        final List<ConfigChanged> discount = new CopyOnWriteArrayList<>();
        final List<ConfigChanged> shop = new CopyOnWriteArrayList<>();
        final List<LeadershipChanged> leaders = new CopyOnWriteArrayList<>();
        final List<Object> beforeStart = new CopyOnWriteArrayList<>();
        final List<Map.Entry<Integer, ConfigChanged>> tooEarly = new CopyOnWriteArrayList<>();
        volatile boolean started;

        @ConfigProperty(name = "kiosk.discount", defaultValue = "0")
        LiveValue<Integer> live;

        void forget() {
            List.of(all, async, discount, shop).forEach(List::clear);
        }

        long last(List<ConfigChanged> events) {
            return events.isEmpty() ? 0 : events.getLast().revision().revision();
        }

        void onStart(@Observes StartupEvent event) {
            started = true;
        }

        void onChange(@Observes ConfigChanged event) {
            event.change("kiosk.discount").ifPresent(change -> {
                int seen = live.get();
                if (seen < Integer.parseInt(requireNonNull(change.after()).value())) {
                    tooEarly.add(Map.entry(seen, event));
                }
            });
            all.add(event);
        }

        void onChangeAsync(@ObservesAsync ConfigChanged event) {
            async.add(event);
        }

        void onDiscount(@Observes @OnProperty("kiosk.discount") ConfigChanged event) {
            discount.add(event);
        }

        void onShop(@Observes @OnPrefix({ "kiosk.", "store." }) ConfigChanged event) {
            shop.add(event);
        }

        void onLeader(@Observes LeadershipChanged event) {
            if (!started) {
                beforeStart.add(event);
            }
            leaders.add(event);
        }
    }

    @Singleton
    public static class Fragile {
        final AtomicInteger failures = new AtomicInteger();
        volatile boolean fails;

        void onChange(@Observes @jakarta.annotation.Priority(1) ConfigChanged event) throws Exception {
            if (fails) {
                failures.incrementAndGet();
                throw new Exception("checked");
            }
        }

        void onChangeAsync(@ObservesAsync ConfigChanged event) {
            // The marker that precedes each test may arrive late.
            if (fails && event.change("kiosk.discount").isPresent()) {
                failures.incrementAndGet();
                throw new AssertionError("an error");
            }
        }
    }

    @Singleton
    public static class Slow {
        final List<ConfigChanged> heard = new CopyOnWriteArrayList<>();
        volatile CountDownLatch busy = new CountDownLatch(0);

        void onChange(@ObservesAsync ConfigChanged event) throws InterruptedException {
            // The test replaces the latch as soon as it sees the event.
            CountDownLatch current = busy;
            heard.add(event);
            current.await();
        }
    }
}
