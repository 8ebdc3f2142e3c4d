package io.quarkiverse.raftconfig.deployment.beans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.util.TypeLiteral;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;

import org.acme.messaging.Incoming;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.Index;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import io.quarkus.arc.Lock;
import io.quarkus.deployment.index.IndexWrapper;
import io.quarkus.deployment.index.PersistentClassIndex;
import io.quarkus.mongodb.panache.common.reactive.Panache;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.unchecked.Unchecked;

/** Which classes can be created anew without harm, and what the build says about the others. */
@SuppressWarnings("unused")
class ReloadableClassCheckTest {
    private static Index index;
    private static ReloadableClassCheck classCheck;

    @BeforeAll
    static void indexTheClasses() throws IOException {
        index = Index.of(ReloadableClassCheckTest.class.getDeclaredClasses());
        classCheck = excluding(Excluded.class.getName());
    }

    private static ReloadableClassCheck excluding(String name) {
        return new ReloadableClassCheck(index,
                new IndexWrapper(index, ReloadableClassCheckTest.class.getClassLoader(), new PersistentClassIndex()),
                List.of(name));
    }

    @Test
    void injectedAndImmutableFieldsAreNoState() {
        assertThat(why(Stateless.class, true)).isNull();
        assertThat(why(OwnFieldOnly.class, false)).isNull();
    }

    @Test
    void anyOtherFieldMayBeState() {
        assertThat(why(Counting.class, true)).isEqualTo("its field count may have state");
        assertThat(why(Inheriting.class, true)).isEqualTo("its field count may have state");
        assertThat(why(Collecting.class, true)).isEqualTo("its field seen may have state");
        assertThat(why(Assigning.class, true)).isEqualTo("its field limit may have state");
        assertThat(why(CountingStatically.class, true)).isEqualTo("its field count may have state");
        assertThat(why(CountedByOthers.class, true)).contains("passes the instance to");
        assertThat(why(WithClock.class, true)).contains("Clock.instant()");
        assertThat(why(Rotating.class, true)).isEqualTo("its method drop() changes the content of a field");
    }

    @Test
    void aCollectionMustNotBeChangedIndirectly() {
        assertThat(List.of(DroppingByReference.class, DroppingInLambda.class, DroppingInHelper.class)).allSatisfy(
                it -> assertThat(why(it, true)).isEqualTo("its method drop() changes the content of a field"));
        assertThat(why(Searching.class, true)).isNull();
    }

    @Test
    void aConvertedValueMustBeImmutable() {
        assertThat(List.of(WithBudget.class, WithBudgets.class)).allSatisfy(it -> assertThat(why(it, true))
                .startsWith("it injects a property as ").contains("Budget").endsWith("which may have state"));
        assertThat(why(WithRoute.class, true)).isNull();
    }

    @Test
    void aCreationMayComputeValues() {
        assertThat(why(Computing.class, true)).isNull();
    }

    @Test
    void aCreationMustNotDoAnythingElse() {
        assertThat(why(Polling.class, true))
                .isEqualTo("its constructor calls Executor.execute(), which a new instance would repeat");
        assertThat(why(Identified.class, true)).startsWith("its constructor calls UUID.randomUUID()");
        assertThat(why(Timed.class, true)).startsWith("its constructor calls ReloadableClassCheckTest$Timed.started()");
        assertThat(why(Announcing.class, true)).startsWith("its method announce() calls Consumer.accept()");
    }

    @Test
    void nobodyMayKeepTheInstance() {
        assertThat(why(Gauged.class, true))
                .isEqualTo("its constructor passes the instance to Consumer.accept(), which may keep it");
        assertThat(why(GaugedLater.class, true)).startsWith("its method watch() passes the instance to Consumer.accept()");
        assertThat(why(Listening.class, true)).startsWith("its method listen() passes the instance to List.add()");
        assertThat(why(HandingOut.class, true)).startsWith("its method task() returns or stores the instance");
        assertThat(why(WithInnerClass.class, true)).startsWith("its method task() passes the instance to new ");
    }

    @Test
    void aLambdaMayUseTheInstanceForOnePieceOfWork() {
        assertThat(why(Mapping.class, true)).isNull();
    }

    @Test
    void aFrameworkMustNotKeepAResult() {
        assertThat(why(Subscribing.class, true))
                .isEqualTo("its method orders() has @Incoming, so a framework may call it once and keep the result");
        assertThat(why(Streaming.class, true)).startsWith("its method orders() has @Incoming");
        assertThat(why(Consuming.class, true)).isNull();
    }

    @Test
    void theSettingLeavesOutAClassAndItsSubtypes() {
        assertThat(why(OfExcluded.class, true)).isEqualTo("quarkus.raft-config.live-exclude names it");
        classCheck.requireExcludedClasses();
        assertThatThrownBy(excluding("org.acme.Typo")::requireExcludedClasses)
                .hasMessageContaining("does not have: org.acme.Typo.");
    }

    @Test
    void aProductMustBeAValueOrExistAlready() {
        ClassInfo producing = index.getClassByName(Producing.class);
        assertThat(classCheck.whyProductIsNotReloadable(producing.firstMethod("logger"))).isNull();
        assertThat(classCheck.whyProductIsNotReloadable(producing.firstMethod("log"))).isEqualTo("it may have state");
        assertThat(classCheck.whyProductIsNotReloadable(producing.firstMethod("id"))).contains("calls UUID.randomUUID()");
    }

    @Test
    void whatHappensOnceMustNotHappenAgain() {
        assertThat(why(Initialized.class, true)).startsWith("its method load() calls Runnable.run()");
        assertThat(why(Starting.class, true)).isEqualTo("it observes StartupEvent");
        assertThat(why(Producing.class, true)).startsWith("it produces beans");
        assertThat(why(Closing.class, true)).startsWith("it is a subtype of java.lang.AutoCloseable");
    }

    @Test
    void aCallbackMayComputeOrLog() {
        assertThat(why(ComputingLater.class, true)).isNull();
        assertThat(why(ComputingAgain.class, true)).isEqualTo("its method count() is also called after its creation");
        assertThat(why(LoggingTheStart.class, true)).isNull();
        assertThat(why(LoggingTheStop.class, true)).isEqualTo("it observes ShutdownEvent");
    }

    @Test
    void aProducerMustNotReadAField() {
        assertThat(why(ProducingConstants.class, true)).isNull();
        assertThat(List.of(ProducingInHelper.class, ProducingInLambda.class, ProducingAField.class))
                .allSatisfy(it -> assertThat(why(it, true)).startsWith("it produces beans"));
    }

    @Test
    void aSetterIsStateOnlyIfSomethingMayCallIt() {
        assertThat(why(WithSetter.class, true)).isNull();
        assertThat(List.of(WithCalledSetter.class, WithReferencedSetter.class, WithAnnotatedSetter.class, WithNamedSetter.class,
                WithOverridingSetter.class, Populated.class, Routed.class))
                .allSatisfy(it -> assertThat(why(it, true)).as("%s", it).isEqualTo("its field limit may have state"));
    }

    @Test
    void aWrappedLambdaStillRefersToTheInstance() {
        assertThat(why(Wrapping.class, true)).isNull();
        assertThat(why(HandingOutWrapped.class, true)).startsWith("its method task() returns or stores the instance");
    }

    @Test
    void twoInstancesMustNotHaveTwoLocks() {
        assertThat(why(Synchronized.class, true)).startsWith("pay() is synchronized");
        assertThat(why(Blocking.class, true)).startsWith("its method pay() takes a lock");
        assertThat(why(Locked.class, true)).startsWith("it has @Lock");
    }

    @Test
    void aSingletonGetsAProxyOnlyIfItIsAResourceWhoseFieldsNobodyReads() {
        assertThat(why(Stateless.class, false)).contains("may rely on having no proxy");
        assertThat(why(Settings.class, false)).contains("other classes may read its field limit");
        assertThat(why(Settings.class, true)).isNull();
    }

    @Test
    void aClassWhoseNameBeginsWithThatOfAResourceIsAnotherClass() {
        assertThat(why(Hello.class, false)).isNull();
    }

    @Test
    void aSubclassMustNotInheritTheScope() {
        assertThat(why(Parent.class, true)).endsWith("Child would inherit its scope");
    }

    private static @Nullable String why(Class<?> type, boolean hasProxy) {
        return classCheck.whyItKeepsItsScope(index.getClassByName(type), hasProxy);
    }

    static class Stateless {
        private static int shared;
        private final Duration timeout = Duration.ZERO;
        private final List<String> hosts;
        private final Settings other;
        @ConfigProperty(name = "a")
        String greeting;
        @Inject
        Config config;

        Stateless(@ConfigProperty(name = "hosts") List<String> hosts, Settings settings) {
            this.hosts = hosts;
            this.other = settings;
        }

        int limit() {
            return other.limit;
        }
    }

    @Path("own")
    static class OwnFieldOnly {
        @ConfigProperty(name = "a")
        String greeting;
    }

    @Path("settings")
    static class Settings {
        @ConfigProperty(name = "limit")
        int limit;
    }

    @Path("hello")
    static class Hello {
        @ConfigProperty(name = "a")
        String greeting;
        @Inject
        Instance<Shop> shop;

        interface Shop {
        }
    }

    static class Counting {
        int count;

        int next() {
            return ++count;
        }
    }

    static class Inheriting extends Counting {
    }

    static class Collecting {
        private final List<String> seen = new ArrayList<>();
        private final List<String> hosts;

        Collecting(@ConfigProperty(name = "hosts") List<String> hosts) {
            this.hosts = hosts;
        }
    }

    static class Assigning {
        @ConfigProperty(name = "limit")
        int limit;

        void raise() {
            limit *= 2;
        }
    }

    static class Rotating {
        @ConfigProperty(name = "hosts")
        List<String> hosts;

        void drop(String host) {
            hosts.remove(host);
        }
    }

    static class WithHosts {
        @ConfigProperty(name = "hosts")
        List<String> hosts;
    }

    static class DroppingByReference extends WithHosts {
        void drop(List<String> failed) {
            failed.forEach(hosts::remove);
        }
    }

    static class DroppingInLambda extends WithHosts {
        void drop(List<String> failed) {
            List<String> left = hosts;
            failed.forEach(it -> left.remove(it.trim()));
        }
    }

    static class DroppingInHelper extends WithHosts {
        void drop() {
            remove(0L, hosts);
        }

        private void remove(long index, List<String> from) {
            from.remove((int) index);
        }
    }

    static class Searching extends WithHosts {
        boolean search(List<String> wanted, List<String> all) {
            copy(hosts, all);
            return wanted.stream().anyMatch(hosts::contains);
        }

        private static void copy(List<String> from, List<String> to) {
            to.addAll(from);
        }
    }

    record Budget(AtomicInteger left) {
    }

    static class WithBudget {
        @ConfigProperty(name = "budget")
        Budget budget;
    }

    static class WithBudgets {
        private final List<Budget> budgets;

        WithBudgets(@ConfigProperty(name = "budgets") List<Budget> budgets) {
            this.budgets = budgets;
        }
    }

    record Route(UUID id, int port, Optional<Route> fallback) {
    }

    static class WithRoute {
        @ConfigProperty(name = "routes")
        Route[] routes;
        @ConfigProperty(name = "type")
        Class<?> type;
        @ConfigProperty(name = "budget")
        Supplier<Budget> newBudget;
    }

    static class Computing {
        private final Logger log = Logger.getLogger(getClass());
        private final Executor executor;
        private final List<String> hosts;
        private final Duration timeout;
        private String address;

        Computing(Executor executor, Config config, @ConfigProperty(name = "hosts") List<String> hosts) {
            this.executor = Objects.requireNonNull(executor);
            this.hosts = hosts.stream().map(String::trim).filter(it -> !it.isEmpty()).toList();
            this.timeout = Duration.ofSeconds(config.getOptionalValue("seconds", Long.class).orElse(1L));
            this.address = address(hosts.getFirst());
            log.debugf("Using %s", address);
        }

        private static String address(String host) {
            return "http://" + host;
        }
    }

    static class Producing {
        @ConfigProperty(name = "a")
        String greeting;

        @Produces
        StringBuilder log() {
            return new StringBuilder(greeting);
        }

        @Produces
        Logger logger(InjectionPoint point) {
            return Logger.getLogger(point.getMember().getDeclaringClass().getName());
        }

        @Produces
        String id() {
            return UUID.randomUUID().toString();
        }
    }

    static class Polling {
        private final Executor executor;

        Polling(Executor executor, Runnable poll) {
            this.executor = executor;
            executor.execute(poll);
        }
    }

    static class Identified {
        private final String id = UUID.randomUUID().toString();
    }

    static class Timed {
        private final Instant start = started();

        private static Instant started() {
            return Instant.now();
        }
    }

    static class Announcing {
        @Inject
        void announce(Consumer<String> registry) {
            registry.accept("here");
        }
    }

    static class Gauged {
        private final Consumer<Object> registry;

        Gauged(Consumer<Object> registry) {
            this.registry = registry;
            registry.accept(this);
        }
    }

    static class GaugedLater {
        void watch(Consumer<Object> registry, boolean itself) {
            registry.accept(itself ? this : "other");
        }
    }

    static class Listening {
        void listen(List<Supplier<String>> listeners) {
            listeners.add(this::toString);
        }
    }

    static class HandingOut {
        Supplier<String> task() {
            return this::toString;
        }
    }

    static class WithInnerClass {
        @ConfigProperty(name = "a")
        String greeting;

        Object task() {
            return new Object() {
                @Override
                public String toString() {
                    return greeting;
                }
            };
        }
    }

    static class Mapping {
        @ConfigProperty(name = "a")
        String greeting;

        Uni<List<String>> greet(Uni<List<String>> names) {
            return names.map(all -> all.stream().map(it -> greeting + it).toList());
        }

        String twice() {
            return repeat(2L, () -> greeting);
        }

        private static String repeat(long times, Supplier<String> text) {
            return text.get().repeat((int) times);
        }

        Object type() {
            return new TypeLiteral<List<String>>() {
            };
        }
    }

    static class Subscribing {
        @Incoming
        Flow.Subscriber<String> orders() {
            throw new UnsupportedOperationException();
        }
    }

    static class Streaming {
        @Incoming
        void orders(Multi<String> orders) {
        }
    }

    static class Consuming {
        @Incoming
        void order(String order) {
        }

        @Scheduled(every = "1h")
        void report() {
        }
    }

    interface Excluded {
    }

    static class OfExcluded implements Excluded {
    }

    static class Blocking {
        void pay(Runnable payment) {
            synchronized (this) {
                payment.run();
            }
        }
    }

    static class Initialized {
        @Inject
        Runnable loader;

        @PostConstruct
        void load() {
            loader.run();
        }
    }

    static class Starting {
        void start(@Observes StartupEvent event, Runnable loader) {
            loader.run();
        }
    }

    static class Closing implements AutoCloseable {
        @Override
        public void close() {
        }
    }

    static class Synchronized {
        synchronized void pay() {
        }
    }

    @Lock
    static class Locked {
    }

    static class Parent {
    }

    static class Child extends Parent {
    }

    static class CountingStatically {
        int count;

        static void bump(CountingStatically counter) {
            counter.count++;
        }
    }

    static class CountedByOthers {
        int count;

        void next() {
            Bumper.bump(this);
        }
    }

    static class Bumper {
        static void bump(CountedByOthers counter) {
            counter.count++;
        }
    }

    static class WithClock {
        final Instant startedAt;

        WithClock(Clock clock) {
            startedAt = clock.instant();
        }
    }

    static class ComputingLater {
        private Duration timeout = Duration.ZERO;

        @ConfigProperty(name = "seconds")
        int seconds;

        @PostConstruct
        void compute() {
            timeout = Duration.ofSeconds(seconds);
        }
    }

    static class ComputingAgain {
        private int calls;

        @PostConstruct
        void count() {
            calls++;
        }

        int next() {
            count();
            return calls;
        }
    }

    static class LoggingTheStart {
        private static final Logger LOG = Logger.getLogger(LoggingTheStart.class);

        @ConfigProperty(name = "dry-run")
        boolean dryRun;

        void start(@Observes StartupEvent event) {
            if (dryRun) {
                LOG.warn("dry run");
            }
        }
    }

    static class LoggingTheStop {
        void stop(@Observes ShutdownEvent event) {
            Logger.getLogger(LoggingTheStop.class).info("stopping");
        }
    }

    static class ProducingConstants extends WithHosts {
        @Produces
        String name() {
            return prefix() + "name";
        }

        String prefix() {
            return "a ";
        }
    }

    static class ProducingInHelper extends WithHosts {
        @Produces
        String name() {
            return first();
        }

        private String first() {
            return hosts.getFirst();
        }
    }

    static class ProducingInLambda extends WithHosts {
        @Produces
        String name() {
            return Optional.of(0).map(it -> hosts.get(it)).orElseThrow();
        }
    }

    static class ProducingAField {
        @Produces
        @ConfigProperty(name = "a")
        String greeting;
    }

    static class WithSetter {
        int limit;

        void setLimit(int limit) {
            this.limit = limit;
        }
    }

    static class WithCalledSetter {
        int limit;

        void setLimit(int limit) {
            this.limit = limit;
        }
    }

    static class WithReferencedSetter {
        int limit;

        void setLimit(int limit) {
            this.limit = limit;
        }
    }

    static class WithAnnotatedSetter {
        int limit;

        @QueryParam("limit")
        void setLimit(int limit) {
            this.limit = limit;
        }
    }

    @Named
    static class WithNamedSetter {
        int limit;

        void setLimit(int limit) {
            this.limit = limit;
        }
    }

    interface Limited {
        void setLimit(int limit);
    }

    static class WithOverridingSetter implements Limited {
        int limit;

        @Override
        public void setLimit(int limit) {
            this.limit = limit;
        }
    }

    static class Populated {
        int limit;

        void setLimit(int limit) {
            this.limit = limit;
        }
    }

    static class Routed {
        int limit;

        void setLimit(int limit) {
            this.limit = limit;
        }
    }

    static class Caller {
        int call(WithSetter read, WithCalledSetter called, WithReferencedSetter referenced, List<IntConsumer> setters) {
            called.setLimit(1);
            setters.add(referenced::setLimit);
            return read.limit;
        }
    }

    /** As with a JSON mapper that updates an object, or a route that names a class. */
    static class Reflecting {
        @Inject
        Populated populated;

        void update(Consumer<Object> framework) {
            framework.accept(populated);
            framework.accept(Routed.class);
        }
    }

    static class Wrapping extends WithHosts {
        Uni<String> first() {
            return Panache.withTransaction(() -> Uni.createFrom().item(Unchecked.supplier(() -> hosts.getFirst())));
        }
    }

    static class HandingOutWrapped extends WithHosts {
        Supplier<String> task() {
            return Unchecked.supplier(() -> hosts.getFirst());
        }
    }
}
