package io.quarkiverse.raftconfig.deployment.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.logging.LogRecord;
import java.util.stream.IntStream;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.control.ActivateRequestContext;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.validation.Validator;
import jakarta.validation.constraints.NotNull;

import org.acme.messaging.Incoming;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.runtime.live.ReloadScheduler;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkus.arc.All;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ClientProxy;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.InjectableContext;
import io.quarkus.arc.Unremovable;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** With the setting {@code live}, beans and mappings get new values though nothing in their code asks for that. */
class UnchangedBeansTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withApplicationRoot(jar -> jar.addClass(Incoming.class))
            .overrideConfigKey("quarkus.raft-config.live", "beans,mappings")
            .overrideConfigKey("quarkus.raft-config.live-exclude", Excluded.class.getName() + "," + Waiting.class.getName())
            .setLogRecordPredicate(it -> it.getLoggerName().contains("LiveBeansProcessor"))
            .assertLogRecords(UnchangedBeansTest::namesTheBeansThatStay)
            .setAfterUndeployListener(() -> assertThat(System.clearProperty(Lease.STATE)).isNotEqualTo("open"));

    @Inject
    ConfigStore store;
    @Inject
    ReloadScheduler updates;
    @Inject
    UsageReporter usage;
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
    @Inject
    Checkout checkout;
    @Inject
    Priced priced;
    @Inject
    Audited audited;
    @Inject
    Lender lender;
    @Inject
    Excluded excluded;
    @Inject
    Ordinary ordinary;
    @Inject
    Subscribed subscribed;
    @Inject
    Label label;

    private static void namesTheBeansThatStay(List<LogRecord> records) {
        assertThat(records).hasSize(2);
        assertThat(records.get(0).getParameters()[0].toString().replace(UnchangedBeansTest.class.getName() + "$", "")
                .split("\n\t- ", -1)).containsExactly(
                        "Audited: it has the interceptor Auditor: its field calls may have state",
                        "Checkout: it injects the @Dependent bean CountingStep: its field count may have state",
                        "Counter: its field count may have state",
                        "Excluded: quarkus.raft-config.live-exclude names it",
                        "Labels: it produces beans, which would keep their values",
                        "Lender: it can look up the @Dependent bean Lease: it has @PreDestroy",
                        "Prices: it has the decorator CountingPrices: its field count may have state");
        assertThat(records.get(1).getMessage()).contains("is still live");
        assertThat(records.get(1).getParameters()).containsExactly(Waiting.class.getName());
    }

    @Test
    void aBeanThatOwnsStateKeepsItsInstance() {
        // given beans with a counter in a list, a decorator and an interceptor, and one that has handed out an object
        List<Supplier<String>> calls = List.of(checkout::next, priced::price, audited::word);
        assertThat(calls).map(Supplier::get).containsOnly("old 1");
        Lease lease = lender.lend();
        assertThat(excluded.word()).isEqualTo("old");

        // when their value changes, and more than a minute passes
        write(Changes.none().put("owned", "new"));
        IntStream.range(0, 70).forEach(second -> updates.eachSecond());

        // then nothing is lost, and the answers say so
        assertThat(calls).map(Supplier::get).containsOnly("old 2");
        assertThat(lender.word()).isEqualTo("old");
        assertThat(lease.isClosed()).isFalse();
        assertThat(excluded.word()).isEqualTo("old");
        assertThat(usage.usageAnalyzer().effect("owned")).isEqualTo(ChangeEffect.RESTART);
        assertThat(usage.outdatedValueFinder().find("owned"::equals)).containsOnlyKeys("owned");
        write(Changes.none().remove("owned"));
    }

    @Test
    void aBeanThatStaysIsCreatedByItsFirstCallAndCanBeDestroyed() {
        InjectableBean<Lazy> bean = Arc.container().instance(Lazy.class).getBean();
        InjectableContext context = Arc.container().getActiveContext(bean.getScope());
        assertThat(context.get(bean)).isNull();

        assertThat(Arc.container().instance(Lazy.class).get().next()).isEqualTo(1);
        assertThat(Arc.container().instance(Lazy.class).get().next()).isEqualTo(2);

        context.destroy(bean);
        assertThat(Arc.container().instance(Lazy.class).get().next()).isEqualTo(1);
    }

    @Test
    void aBeanThatOwnsOnlyHarmlessThingsFollows() {
        write(Changes.none().put("ordinary", "new").put("suffix", "!"));

        assertThat(ordinary.word()).isEqualTo("new!");
        assertThat(usage.usageAnalyzer().effect("ordinary")).isEqualTo(ChangeEffect.LIVE);
        assertThat(usage.usageAnalyzer().effect("suffix")).isEqualTo(ChangeEffect.LIVE);
        assertThat(usage.outdatedValueFinder().find(List.of("ordinary", "suffix")::contains)).isEmpty();
    }

    @Test
    void aResultThatAFrameworkKeepsCountsAsAnOldValue() {
        write(Changes.none().put("subscribed", "new"));

        assertThat(subscribed.orders().get()).isEqualTo("new");
        assertThat(usage.outdatedValueFinder().find("subscribed"::equals)).containsOnlyKeys("subscribed");
        write(Changes.none().remove("subscribed"));
    }

    @Test
    void aBeanWithoutStateFollowsAndOneWithStateKeepsIt() {
        assertThat(counter.next()).isEqualTo("hi 1");

        write(Changes.none().put("greeting", "hello").put("counted", "hello"));

        assertThat(greeter.greet()).isEqualTo("HELLO");
        assertThat(counter.next()).isEqualTo("hi 2");
        assertThat(usage.usageAnalyzer().effect("greeting")).isEqualTo(ChangeEffect.LIVE);
        assertThat(usage.usageAnalyzer().effect("counted")).isEqualTo(ChangeEffect.RESTART);
        assertThat(usage.outdatedValueFinder().find(name -> true)).containsOnlyKeys("counted");
    }

    @Test
    void aMappingFollowsWhereverItIsInjected() {
        write(Changes.none().put("delivery.days", "5").put("delivery.carriers[0]", "post"));

        assertThat(delivery.days()).isEqualTo(5);
        assertThat(delivery.carriers()).contains(List.of("post"));
        assertThat(promise.text()).isEqualTo("within 5 days");
        assertThat(usage.usageAnalyzer().effect("delivery.days")).isEqualTo(ChangeEffect.LIVE);
        assertThat(usage.outdatedValueFinder().find(name -> name.startsWith("delivery"))).isEmpty();
    }

    /** Without the setting, the application would have started too. */
    @Test
    void aBeanThatCannotBeCreatedFailsItsCallsAndNotTheStart() {
        assertThatThrownBy(unfinished::key).hasMessage("no key");

        // when it gets a temporary value, then its instance does not outlive that
        store.put("unfinished.key", "for now", WriteOptions.DEFAULTS.withUntil(Instant.now().plusSeconds(3600)));
        updates.catchUp().join();
        assertThat(unfinished.key()).isEqualTo("for now");
        store.acceptingBroken().apply(Changes.none().remove("unfinished.key"));
        updates.catchUp().join();
        assertThatThrownBy(unfinished::key).hasMessage("no key");

        // but when a lasting value is removed, then it keeps its instance as after any failure, and is reported
        write(Changes.none().put("unfinished.key", "k"));
        store.acceptingBroken().apply(Changes.none().remove("unfinished.key"));
        updates.catchUp().join();
        assertThat(unfinished.key()).isEqualTo("k");
        assertThat(updates.rejections().map(RejectedValues::description)).singleElement().asString()
                .contains(Unfinished.class.getName());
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

    public interface Step {
        int next();
    }

    @Dependent
    public static class CountingStep implements Step {
        private int count;

        @Override
        public int next() {
            return ++count;
        }
    }

    @ApplicationScoped
    public static class Checkout {
        @ConfigProperty(name = "owned", defaultValue = "old")
        String word;
        @Inject
        @All
        List<Step> steps;

        String next() {
            return word + " " + steps.getFirst().next();
        }
    }

    @Unremovable
    @ApplicationScoped
    public static class Lazy {
        @Inject
        Delivery delivery;
        @Inject
        Step step;

        int next() {
            return step.next();
        }
    }

    public interface Priced {
        String price();
    }

    @ApplicationScoped
    public static class Prices implements Priced {
        @ConfigProperty(name = "owned", defaultValue = "old")
        String word;

        @Override
        public String price() {
            return word;
        }
    }

    @Decorator
    @Priority(1)
    public static class CountingPrices implements Priced {
        @Inject
        @Delegate
        Priced delegate;
        private int count;

        @Override
        public String price() {
            return delegate.price() + " " + ++count;
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Audit {
    }

    @Audit
    @Interceptor
    @Priority(1)
    public static class Auditor {
        private int calls;

        @AroundInvoke
        Object count(InvocationContext call) throws Exception {
            return call.proceed() + " " + ++calls;
        }
    }

    @ApplicationScoped
    public static class Audited {
        @ConfigProperty(name = "owned", defaultValue = "old")
        String word;

        @Audit
        String word() {
            return word;
        }
    }

    @Dependent
    public static class Lease {
        /** A system property, because the test and the application have different class loaders. */
        static final String STATE = "unchanged-beans.lease";

        Lease() {
            System.setProperty(STATE, "open");
        }

        @PreDestroy
        void close() {
            System.setProperty(STATE, "closed");
        }

        boolean isClosed() {
            return "closed".equals(System.getProperty(STATE));
        }
    }

    @ApplicationScoped
    public static class Lender {
        @ConfigProperty(name = "owned", defaultValue = "old")
        String word;
        @Inject
        Instance<Lease> leases;

        Lease lend() {
            return leases.get();
        }

        String word() {
            return word;
        }
    }

    @ApplicationScoped
    public static class Excluded {
        @ConfigProperty(name = "owned", defaultValue = "old")
        String word;

        String word() {
            return word;
        }
    }

    public static class Label {
    }

    /** It has no scope. */
    public static class Labels {
        @ConfigProperty(name = "label", defaultValue = "old")
        String text;

        @Produces
        @Singleton
        Label label() {
            return new Label();
        }
    }

    @Dependent
    public static class Suffix {
        @ConfigProperty(name = "suffix", defaultValue = ".")
        String text;
    }

    @ApplicationScoped
    public static class Ordinary {
        @ConfigProperty(name = "ordinary", defaultValue = "old")
        String word;
        @ConfigProperty(name = "other", defaultValue = "1")
        LiveValue<Integer> other;
        @Inject
        Logger log;
        @Inject
        Config config;
        @Inject
        Event<Label> events;
        @Inject
        Validator validator;
        @Inject
        Delivery delivery;
        @Inject
        Instance<Counter> counters;
        @Inject
        @All
        List<Suffix> suffixes;

        @ActivateRequestContext
        @NotNull
        String word() {
            return word + suffixes.getFirst().text;
        }
    }

    @ConfigScoped
    public static class Subscribed {
        @ConfigProperty(name = "subscribed", defaultValue = "old")
        String word;

        @Incoming
        Supplier<String> orders() {
            return () -> word;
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
