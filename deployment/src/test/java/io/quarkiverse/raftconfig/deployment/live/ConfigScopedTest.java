package io.quarkiverse.raftconfig.deployment.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigChanged;
import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.NotFollowed;
import io.quarkiverse.raftconfig.OnProperty;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.runtime.live.ReloadScheduler;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkus.arc.ClientProxy;
import io.quarkus.arc.Unremovable;
import io.quarkus.runtime.Startup;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;

/** A bean of the scope is created anew when something changes that it has read during its creation, and only then. */
class ConfigScopedTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addAsServiceProvider(ConfigSource.class, OtherSource.class))
            .overrideConfigKey("pair.label", "${pair.word:plain} pair")
            .setAfterUndeployListener(() -> assertThat(System.clearProperty(LastCaller.RESULT)).isEqualTo("open"));

    private static final WriteOptions AWAITING = WriteOptions.DEFAULTS.withTimeout(ONE_MINUTE).awaitingBeans();

    @Inject
    ConfigStore store;
    @Inject
    ReloadScheduler updates;
    @Inject
    LiveComponentRegistry components;
    @Inject
    UsageReporter usage;
    @Inject
    Pair pair;
    @Inject
    Caller caller;
    @Inject
    Holder holder;
    @Inject
    Ways ways;
    @Inject
    Terms termsOfStart;
    @Inject
    Fragile fragile;
    @Inject
    Link link;
    @Inject
    Supplier<String> produced;
    @Inject
    Poller poller;
    @Inject
    Routes routes;
    @Inject
    @ConfigProperty(name = "ways.map")
    LiveValue<Optional<Map<String, String>>> liveMap;

    @Test
    void aChangeReachesTheBeansThatHaveReadItAndNoOthers() {
        Object holderBefore = holder.self();

        // when a value changes that one bean has read, and another one has got from it
        write(Changes.none().put("pair.left", "7").put("pair.right", "7"));

        // then both have it. One that only keeps the proxy stays, and sees it too
        assertThat(List.of(pair.left(), caller.left(), holder.left())).containsOnly(7);
        assertThat(holder.self()).isSameAs(holderBefore);

        // and when other names change, or a value is written again, then it stays
        Object before = pair.self();
        write(Changes.none().put("pair.left", "7").put("pair.unread", "1").put("pair.left.deeper", "1"));
        assertThat(pair.self()).isSameAs(before);
    }

    @Test
    void expressionsAndProfilesCount() {
        write("pair.word", "odd");
        assertThat(pair.label()).isEqualTo("odd pair");
        write("%test.pair.word", "even");
        assertThat(pair.label()).isEqualTo("even pair");
        write(Changes.none().remove("%test.pair.word").remove("pair.word"));
        assertThat(pair.label()).isEqualTo("plain pair");
    }

    @Test
    void eachWayOfReadingCounts() {
        Map.of("ways.list[0]", "first", "ways.map.key", "entry", "ways.looked-up", "found", "ways.live", "alive",
                "ways.part", "dependent", "terms.carrier", "courier", "terms.fees.eu", "euro").forEach((name, value) -> {
                    write(name, value);
                    assertThat(ways.all()).as(name).contains(value);
                    assertThat(usage.usageAnalyzer().effect(name)).as(name).isEqualTo(ChangeEffect.LIVE);
                });
        write("ways.list[1]", "second");
        assertThat(ways.all()).contains("[first, second]");
        write(Changes.none().remove("ways.list[1]").remove("terms.fees.eu"));
        assertThat(ways.all()).doesNotContain("second", "euro");

        // but without the setting live, a mapping in a bean of another scope stays
        assertThat(termsOfStart.carrier()).isEqualTo("post");
    }

    @Test
    void noCallSeesHalfOfATransaction() {
        AtomicBoolean writes = new AtomicBoolean(true);
        AtomicInteger calls = new AtomicInteger();
        CompletableFuture<Integer> torn = CompletableFuture.supplyAsync(() -> {
            int found = 0;
            while (writes.get()) {
                // The values only grow, so a bean that is asked later must not have a smaller one.
                found += pair.isWhole() && pair.left() <= caller.left() && caller.left() <= pair.left() ? 0 : 1;
                calls.incrementAndGet();
                Thread.onSpinWait();
            }
            return found;
        });

        await().atMost(ONE_MINUTE).until(() -> calls.get() > 0);
        IntStream.range(100, 300).mapToObj(String::valueOf)
                .forEach(it -> store.apply(Changes.none().put("pair.left", it).put("pair.right", it)));
        updates.catchUp().join();
        writes.set(false);

        assertThat(torn.join()).isZero();
        assertThat(caller.left()).isEqualTo(299);
        write(Changes.none().remove("pair.left").remove("pair.right"));
    }

    @Test
    void anObserverFindsTheNewInstance() {
        // given a round that waits for a constructor
        write("fragile.mode", "quick");
        store.apply(Changes.none().put("fragile.mode", "hang a little").put("produced.text", "observed"));
        await().atMost(ONE_MINUTE).until(Fragile.GATE::hasQueuedThreads);
        assertThat(Observer.SEEN).doesNotContainKey("observed");

        Fragile.GATE.release();

        await().atMost(ONE_MINUTE).until(() -> Observer.SEEN.containsKey("observed"));
        assertThat(Observer.SEEN).containsEntry("observed", "observed");
    }

    @Test
    void aBeanThatFailsKeepsItsInstanceWhileTheOthersChange() {
        write("fragile.mode", "fine");

        write(Changes.none().put("fragile.mode", "throw").put("produced.text", "other"));

        assertThat(fragile.mode()).isEqualTo("fine");
        assertThat(produced.get()).isEqualTo("other");
        assertThat(components.rejections().stream().map(RejectedValues::description)).singleElement().asString()
                .contains(Fragile.class.getName(), "IllegalStateException at").doesNotContain("the value");

        // and when the value is taken back, then nothing is created
        Object before = fragile.self();
        write("fragile.mode", "fine");
        assertThat(fragile.self()).isSameAs(before);
        assertThat(components.rejections().stream().map(RejectedValues::description)).isEmpty();
    }

    @Test
    void aCreationThatHasFailedIsRepeated() {
        Fragile.isDown = true;
        write("fragile.mode", "later");
        assertThat(fragile.mode()).isNotEqualTo("later");

        Fragile.isDown = false;

        skipSecondsUntil(() -> fragile.mode().equals("later"));
        assertThat(components.rejections().stream().map(RejectedValues::description)).isEmpty();
    }

    @Test
    void aConstructorThatIgnoresInterruptsDelaysNeitherCallersNorLaterChanges() {
        write("fragile.mode", "before");
        store.apply(Changes.none().put("fragile.mode", "hang").put("produced.text", "with the hang"));
        await().atMost(ONE_MINUTE).until(Fragile.GATE::hasQueuedThreads);
        assertThat(fragile.mode()).isEqualTo("before");
        assertThat(produced.get()).isNotEqualTo("with the hang");

        // when it has taken too long, then the other beans change
        skipSecondsUntil(() -> produced.get().equals("with the hang"));
        assertThat(components.rejections().stream().map(RejectedValues::description)).singleElement().asString()
                .contains("has not ended within 30 seconds");

        // and it is not repeated while it hangs, and the correction arrives
        skipSeconds(100);
        write("fragile.mode", "after");
        assertThat(fragile.mode()).isEqualTo("after");
        assertThat(Fragile.GATE.getQueueLength()).isOne();

        // and when it ends after all, then its instance is destroyed and never used
        Fragile.GATE.release();
        await().atMost(ONE_MINUTE).until(() -> Fragile.DESTROYED.contains("hang"));
        assertThat(fragile.mode()).isEqualTo("after");
    }

    @Test
    void anOldInstanceIsDestroyedWhenItsCallsHaveEnded() {
        write("link.address", "blocking");
        Semaphore gate = new Semaphore(0);
        CompletableFuture<Boolean> call = CompletableFuture.supplyAsync(() -> link.isOpenAfter(gate));
        await().atMost(ONE_MINUTE).until(gate::hasQueuedThreads);
        write("link.address", "stream");
        Cancellable stream = link.stream().subscribe().with(item -> {
        });
        write("link.address", "stage");
        CompletableFuture<String> stage = new CompletableFuture<>();
        assertThat(link.later(stage)).isSameAs(stage);
        write("link.address", "idle");
        write("link.address", "last");

        skipSeconds(100);
        await().atMost(ONE_MINUTE).until(() -> Link.CLOSED.contains("idle"));
        assertThat(Link.CLOSED).doesNotContain("blocking", "stream", "stage");

        gate.release();
        stream.cancel();
        stage.complete("done");

        assertThat(call.join()).isTrue();
        skipSecondsUntil(() -> Link.CLOSED.containsAll(List.of("blocking", "stream", "stage")));
        assertThat(Link.CLOSED).doesNotContain("last").doesNotHaveDuplicates();
    }

    @Test
    void theProductOfAProducerIsDisposedOf() {
        write("produced.text", "one");
        write("produced.text", "two");

        assertThat(produced.get()).isEqualTo("two");
        skipSeconds(10);
        assertThat(Producer.DISPOSED).doesNotContain("one");
        skipSecondsUntil(() -> Producer.DISPOSED.contains("one"));
        assertThat(Producer.DISPOSED).doesNotContain("two");
    }

    @Test
    void anInstanceIsDestroyedThoughItsTimerCallsIt() {
        write("poller.name", "timer");
        Runnable timer = ClientProxy.unwrap(poller)::poll;

        write("poller.name", "after the timer");

        skipSecondsUntil(() -> {
            timer.run();
            return Poller.CLOSED.contains("timer");
        });
    }

    @Test
    void anInstanceIsDestroyedThoughItsOwnLoopNeverEnds() {
        write("poller.name", "loop");
        CompletableFuture<Void> loop = CompletableFuture.runAsync(ClientProxy.unwrap(poller)::loop);
        await().atMost(ONE_MINUTE).until(poller::isLooping);

        write("poller.name", "after the loop");

        // then it gets some time for its own work, and is stopped after that
        skipSeconds(10);
        assertThat(loop).isNotDone();
        skipSecondsUntil(loop::isDone);
    }

    @Test
    void aUniThatOutlivesItsInstanceDoesNotRunTheMethodAgain() {
        write("poller.name", "charging");
        AtomicInteger charges = new AtomicInteger();
        Uni<Integer> memoized = poller.charge(charges);
        assertThat(memoized.await().atMost(ONE_MINUTE)).isOne();

        write("poller.name", "after the charge");
        skipSecondsUntil(() -> Poller.CLOSED.contains("charging"));

        assertThat(memoized.await().atMost(ONE_MINUTE)).isOne();
        assertThat(charges).hasValue(1);
    }

    @Test
    void aBeanThatListsTheNamesGetsNewOnes() {
        Object other = poller.self();

        write("route.north", "1");
        assertThat(routes.names()).containsExactly("route.north");
        write(Changes.none().remove("route.north").put("route.south", "1"));
        assertThat(routes.names()).containsExactly("route.south");

        // but a bean that lists them only in its calls stays
        assertThat(poller.self()).isSameAs(other);
        assertThat(poller.names()).contains("route.south");
    }

    @Test
    void aNewNameArrivesWhileAnotherSourceCannotListItsOwn() {
        OtherSource.isDown = true;
        try {
            write(Changes.none().put("ways.map.during", "outage").put("quarkus.log.category.outage.level", "ERROR"));

            assertThat(ways.all()).contains("during=outage", "other=source");
            await().atMost(ONE_MINUTE).untilAsserted(() -> {
                assertThat(liveMap.get().orElseThrow()).containsEntry("during", "outage").containsEntry("other", "source");
                assertThat(Logger.getLogger("outage").isLoggable(Level.WARNING)).isFalse();
            });
        } finally {
            OtherSource.isDown = false;
        }
    }

    @Test
    void aWriteCanWaitForTheBeans() {
        CompletableFuture<Property> write = CompletableFuture
                .supplyAsync(() -> store.put("fragile.mode", "hang for a writer", AWAITING));
        await().atMost(ONE_MINUTE).until(Fragile.GATE::hasQueuedThreads);
        assertThat(write).isNotDone();

        Fragile.GATE.release();

        assertThat(write.thenApply(it -> fragile.mode()).join()).isEqualTo("hang for a writer");
    }

    @Test
    void aWriteThatWaitsEndsWithItsTimeout() {
        store.put("fragile.mode", "hang too long");
        await().atMost(ONE_MINUTE).until(Fragile.GATE::hasQueuedThreads);

        // On a busy machine, the timeout may end before the write is committed. Then it is repeated.
        WriteOptions briefly = AWAITING.withTimeout(Duration.ofMillis(300));
        await().atMost(ONE_MINUTE)
                .untilAsserted(() -> assertThatThrownBy(() -> store.put("fragile.mode", "hang too long", briefly))
                        .isInstanceOf(NotFollowed.class).hasMessageContaining("have no new values after"));

        Fragile.GATE.release();
        updates.catchUp().join();
    }

    @Test
    void aWriteThatWaitsNamesTheBeanThatHasRejectedIt() {
        write("fragile.mode", "usable");

        assertThatThrownBy(() -> store.apply(Changes.none().put("fragile.mode", "throw").put("produced.text", "too"), AWAITING))
                .isInstanceOfSatisfying(NotFollowed.class,
                        it -> assertThat(it.revision()).isEqualTo(store.snapshot().revision()))
                .hasMessageContaining(Fragile.class.getName() + " can't use fragile.mode (").hasMessageNotContaining("throw");

        // and a write of another name is not blamed for it, nor is the correction
        store.put("produced.text", "unrelated", AWAITING);
        store.delete("fragile.mode", AWAITING);
        assertThat(fragile.mode()).isEqualTo("first");
    }

    @Test
    void aBeanCanRejectAValueThatItHasGotFromAMapping() {
        assertThatThrownBy(() -> store.put("terms.carrier", "nobody", AWAITING)).isInstanceOf(NotFollowed.class)
                .hasMessageContaining(Shipper.class.getName() + " can't use terms.carrier");

        store.delete("terms.carrier", AWAITING);
    }

    @Test
    void aBeanThatWritesWhileItIsCreatedDoesNotWaitForItself() {
        store.put("terms.carrier", "noted", AWAITING);

        assertThat(store.get("shipper.note")).isPresent();
        store.delete("terms.carrier", AWAITING);
    }

    private void write(String name, String value) {
        write(Changes.none().put(name, value));
    }

    private void write(Changes changes) {
        store.apply(changes);
        updates.catchUp().join();
    }

    private void skipSeconds(int seconds) {
        IntStream.range(0, seconds).forEach(it -> updates.eachSecond());
    }

    private void skipSecondsUntil(BooleanSupplier condition) {
        await().atMost(ONE_MINUTE).pollInterval(Duration.ofMillis(2)).until(() -> {
            updates.eachSecond();
            return condition.getAsBoolean();
        });
    }

    @ConfigScoped
    public static class Pair {
        @ConfigProperty(name = "pair.left", defaultValue = "0")
        int left;
        @ConfigProperty(name = "pair.right", defaultValue = "0")
        int right;
        @ConfigProperty(name = "pair.label")
        String label;

        int left() {
            return left;
        }

        String label() {
            return label;
        }

        boolean isWhole() {
            return left == right;
        }

        Object self() {
            return this;
        }
    }

    @ConfigScoped
    public static class Caller {
        private final int left;

        Caller(Pair pair) {
            left = pair.left();
        }

        int left() {
            return left;
        }
    }

    @ConfigScoped
    public static class Holder {
        @Inject
        Pair pair;

        int left() {
            return pair.left();
        }

        Object self() {
            return this;
        }
    }

    @ConfigMapping(prefix = "terms")
    public interface Terms {
        /** Of parcels. */
        @WithDefault("post")
        String carrier();

        /** By region. */
        Map<String, String> fees();
    }

    @Dependent
    public static class Part {
        @ConfigProperty(name = "ways.part", defaultValue = "-")
        String part;
    }

    @ConfigScoped
    public static class Ways {
        private final String all;

        Ways(@ConfigProperty(name = "ways.list") Optional<List<String>> list,
                @ConfigProperty(name = "ways.map") Optional<Map<String, String>> map,
                @ConfigProperty(name = "ways.live", defaultValue = "-") LiveValue<String> live, Config config, Part part,
                Terms terms) {
            all = List.of(list, map, live.get(), config.getOptionalValue("ways.looked-up", String.class), part.part,
                    terms.carrier(), terms.fees()).toString();
        }

        String all() {
            return all;
        }
    }

    @ConfigScoped
    public static class Fragile {
        static final Semaphore GATE = new Semaphore(0);
        static final List<String> DESTROYED = new CopyOnWriteArrayList<>();
        static volatile boolean isDown;

        @ConfigProperty(name = "fragile.mode", defaultValue = "first")
        String mode;

        @PostConstruct
        void open() {
            if (mode.equals("throw") || isDown) {
                throw new IllegalStateException("the value " + mode);
            } else if (mode.startsWith("hang")) {
                GATE.acquireUninterruptibly();
            }
        }

        @PreDestroy
        void close() {
            DESTROYED.add(mode);
        }

        String mode() {
            return mode;
        }

        Object self() {
            return this;
        }
    }

    @ConfigScoped
    public static class Link {
        static final List<String> CLOSED = new CopyOnWriteArrayList<>();

        @ConfigProperty(name = "link.address", defaultValue = "first")
        String address;

        boolean isOpenAfter(Semaphore gate) {
            gate.acquireUninterruptibly();
            return !CLOSED.contains(address);
        }

        Multi<String> stream() {
            return Multi.createFrom().nothing();
        }

        CompletionStage<String> later(CompletionStage<String> result) {
            return result;
        }

        @PreDestroy
        void close() {
            CLOSED.add(address);
        }
    }

    @ConfigScoped
    @Unremovable
    public static class Shipper {
        Shipper(Terms terms, ConfigStore store) {
            if (terms.carrier().equals("nobody")) {
                throw new IllegalArgumentException();
            } else if (terms.carrier().equals("noted")) {
                store.put("shipper.note", "1", AWAITING);
            }
        }
    }

    @ConfigScoped
    public static class Poller {
        static final List<String> CLOSED = new CopyOnWriteArrayList<>();

        private final Semaphore stop = new Semaphore(0);
        private volatile boolean isClosed;
        @ConfigProperty(name = "poller.name", defaultValue = "first")
        String name;

        void poll() {
        }

        void loop() {
            stop.acquireUninterruptibly();
        }

        boolean isLooping() {
            return stop.hasQueuedThreads();
        }

        String condition() {
            return isClosed ? "closed" : "open";
        }

        Uni<Integer> charge(AtomicInteger charges) {
            return Uni.createFrom().item(charges::incrementAndGet).memoize().indefinitely();
        }

        List<String> names() {
            return StreamSupport.stream(ConfigProvider.getConfig().getPropertyNames().spliterator(), false).toList();
        }

        Poller self() {
            return this;
        }

        @PreDestroy
        void close() {
            isClosed = true;
            CLOSED.add(name);
            stop.release();
        }
    }

    /** ArC destroys it after all beans with a normal scope. */
    @Singleton
    @Startup
    public static class LastCaller {
        /** A system property, because the application has a class loader of its own. */
        static final String RESULT = "config-scoped-test.last-call";

        @Inject
        Poller poller;

        @PreDestroy
        void close() {
            System.setProperty(RESULT, poller.condition());
        }
    }

    @Dependent
    public static class RouteNames {
        final List<String> all = new ArrayList<>();

        @PostConstruct
        void find() {
            Stream.of("route.").forEach(this::addBelow);
        }

        private void addBelow(String prefix) {
            ConfigProvider.getConfig().getPropertyNames().forEach(all::add);
            all.removeIf(it -> !it.startsWith(prefix));
        }
    }

    @ConfigScoped
    public static class Routes {
        @Inject
        RouteNames names;

        List<String> names() {
            return names.all;
        }
    }

    public static class OtherSource implements ConfigSource {
        private static final Map<String, String> VALUES = Map.of("ways.map.other", "source");
        static volatile boolean isDown;

        @Override
        public Set<String> getPropertyNames() {
            if (isDown) {
                throw new IllegalStateException("down");
            }
            return VALUES.keySet();
        }

        @Override
        public @Nullable String getValue(String name) {
            return VALUES.get(name);
        }

        @Override
        public String getName() {
            return "other";
        }
    }

    @Singleton
    public static class Producer {
        static final List<String> DISPOSED = new CopyOnWriteArrayList<>();

        @Produces
        @ConfigScoped
        Supplier<String> text(@ConfigProperty(name = "produced.text", defaultValue = "first") String text) {
            return () -> text;
        }

        void dispose(@Disposes Supplier<String> text) {
            DISPOSED.add(text.get());
        }
    }

    @ApplicationScoped
    public static class Observer {
        static final Map<String, String> SEEN = new ConcurrentHashMap<>();

        void changed(@Observes @OnProperty("produced.text") ConfigChanged event, Supplier<String> text) {
            event.change("produced.text").map(PropertyChange::after).ifPresent(it -> SEEN.put(it.value(), text.get()));
        }
    }
}
