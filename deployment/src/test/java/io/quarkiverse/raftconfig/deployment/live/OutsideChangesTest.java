package io.quarkiverse.raftconfig.deployment.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.runtime.live.ReloadScheduler;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkus.arc.Arc;
import io.quarkus.arc.Unremovable;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.mutiny.subscription.Cancellable;

/** What other code has changed in a live bean or mapping is still there after a write has replaced the instance. */
class OutsideChangesTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .overrideConfigKey("quarkus.raft-config.live", "safe").overrideConfigKey("guard.quotas.a", "1")
            .overrideConfigKey("guard.quotas.b", "2")
            .setLogRecordPredicate(it -> String.valueOf(it.getMessage()).contains("5780"))
            .assertLogRecords(records -> assertThat(records).extracting(it -> String.valueOf(it.getParameters()[0]))
                    .contains(Hosts.class.getName(), Dates.class.getName())
                    .doesNotContain(Guard.class.getName(), Router.class.getName()));

    @Inject
    ConfigStore store;
    @Inject
    ReloadScheduler updates;
    @Inject
    UsageReporter usage;
    @Inject
    Guard guard;
    @Inject
    Dial dial;
    @Inject
    Routes routes;
    @Inject
    Router router;
    @Inject
    ReactiveConfigStore reactive;
    @Inject
    Hosts hosts;
    @Inject
    Tried tried;
    @Inject
    Dates dates;
    @Inject
    Slow slow;
    @Inject
    Witness witness;

    @Test
    void changedCollectionsOutlastWritesOfAnotherProperty() {
        // given changes of each kind of container
        guard.blocked().addFirst("mallory");
        guard.blocked().remove("b");
        guard.roles().add("admin");
        guard.optional().orElseThrow().add("z");
        guard.quotas().put("c", 3);
        guard.quotas().remove("a");
        guard.ports()[1] = 443;
        guard.ofPart().add("q");

        // when the bean is replaced twice
        replaceGuard();
        replaceGuard();

        // then nothing is lost or repeated
        assertThat(guard.blocked()).containsExactly("mallory", "a");
        assertThat(guard.roles()).containsOnly("user", "admin");
        assertThat(guard.optional()).contains(List.of("y", "z"));
        assertThat(guard.quotas()).isEqualTo(Map.of("b", 2, "c", 3));
        assertThat(guard.ports()).containsExactly(80, 443);
        assertThat(guard.ofPart()).containsExactly("p", "q");
        assertThat(usage.usageAnalyzer().effect("guard.word")).isEqualTo(ChangeEffect.LIVE);
    }

    @Test
    void aWriteOfTheListItselfKeepsWhatWasAdded() {
        guard.hosts().add("added");

        write("guard.hosts", "two,three");

        assertThat(guard.hosts()).containsExactly("two", "three", "added");
    }

    @Test
    void aCallThatStillHasTheOldListLosesNothing() {
        List<String> old = guard.late();
        replaceGuard();
        replaceGuard();

        old.add("late");
        updates.eachSecond();
        updates.eachSecond();

        assertThat(guard.late()).containsExactly("early", "late");
    }

    @Test
    void whatASetterHasSetStaysUntilItsOwnPropertyIsWritten() {
        set("Dial", "setLimit", int.class, 99);
        set("Dial", "setPattern", Pattern.class, Pattern.compile("set"));

        write("dial.word", "new");
        assertThat(dial.show()).isEqualTo("new 99 set");

        write("dial.limit", "7");
        assertThat(dial.show()).isEqualTo("new 7 set");

        write("dial.pattern", "written");
        assertThat(dial.show()).isEqualTo("new 7 written");
    }

    @Test
    void theListOfAMappingKeepsWhatWasAdded() {
        router.paths().add("/added");
        routes.backup().paths().add("/too");

        write("routes.word", "new");

        assertThat(routes.word()).isEqualTo("new");
        assertThat(routes.paths()).containsExactly("/", "/added");
        assertThat(router.paths()).containsExactly("/", "/added");
        assertThat(routes.backup().paths()).containsExactly("/", "/too");
    }

    @Test
    void aWrittenListWinsIfOtherCodeHasReplacedElements() {
        hosts.all().replaceAll(it -> it.toLowerCase(Locale.ROOT));

        write("hosts.all", "C");

        assertThat(hosts.all()).containsExactly("C");
    }

    @Test
    void aTrialThatIsTakenBackLosesNoElement() {
        tried.blocked().add("mallory");

        takeBack("tried.blocked", "a,b,mallory,x", () -> tried.blocked().contains("x"), () -> {
            tried.blocked().add("eve");
            tried.blocked().remove("b");
        });

        assertThat(tried.blocked()).containsExactly("a", "mallory", "eve");
    }

    @Test
    void aTrialThatIsTakenBackLosesNothingThatASetterHasSet() {
        set("Tried", "setLimit", int.class, 99);
        takeBack("tried.limit", "7", () -> tried.limit() == 7, () -> {
        });
        assertThat(tried.limit()).isEqualTo(99);

        takeBack("tried.limit", "7", () -> tried.limit() == 7, () -> set("Tried", "setLimit", int.class, 50));
        assertThat(tried.limit()).isEqualTo(50);

        write("tried.limit", "7");
        write("tried.limit", "1");
        assertThat(tried.limit()).isEqualTo(1);
    }

    @Test
    void aWriteWinsOverASetObjectThatCannotBeCompared() {
        set("Dates", "setFormat", DateTimeFormatter.class, DateTimeFormatter.ofPattern("MM", Locale.ROOT));
        takeBack("dates.format", "yy", () -> dates.show().equals("20"), () -> {
        });
        assertThat(dates.show()).isEqualTo("03");

        write("dates.format", "dd");

        assertThat(dates.show()).isEqualTo("04");
    }

    @Test
    void anInstanceThatOutlastsTheNextOneLosesNothing() {
        // given an instance that another bean still needs, and whose successor is destroyed
        List<String> old = slow.names();
        write("slow.word", "second");
        write("slow.word", "third");
        IntStream.range(0, 100).forEach(_ -> updates.eachSecond());

        // when it is changed
        old.add("late");
        updates.eachSecond();

        // then the present instance has that change
        write("slow.word", "first");
        assertThat(slow.names()).containsExactly("early", "late");
    }

    @Test
    void aCallThatStillHasTheOldListOfAMappingLosesNothing() {
        List<String> old = routes.late();
        write("routes.other", "second");
        write("routes.other", "third");

        old.add("/late");
        updates.eachSecond();

        assertThat(routes.late()).containsExactly("/", "/late");
    }

    @Test
    void aSetThatAnotherThreadChangesStopsNoWrite() {
        set("Dates", "setDays", Set.class, new Busy());
        try {
            write("dates.word", "new");

            assertThat(dates.word()).isEqualTo("new");
            assertThat(dates.days()).isInstanceOf(Busy.class);
        } finally {
            set("Dates", "setDays", Set.class, Set.of());
        }
    }

    private void takeBack(String name, String value, BooleanSupplier isTried, Runnable meanwhile) {
        Cancellable trial = reactive.put(name, value, WriteOptions.DEFAULTS.withTrial(Duration.ofMinutes(1))).subscribe()
                .with(_ -> {
                });
        await().atMost(ONE_MINUTE).until(() -> isTried.getAsBoolean() && witness.seesTrial());
        meanwhile.run();
        trial.cancel();
        await().atMost(ONE_MINUTE).until(() -> !witness.seesTrial());
        updates.catchUp().join();
    }

    private void replaceGuard() {
        String word = UUID.randomUUID().toString();
        write("guard.word", word);
        assertThat(guard.word()).isEqualTo(word);
    }

    /** As a library that finds beans by their names, which the build can't follow. */
    private static void set(String name, String setter, Class<?> type, Object value) {
        try {
            Class<?> bean = Thread.currentThread().getContextClassLoader()
                    .loadClass(OutsideChangesTest.class.getName() + "$" + name);
            bean.getMethod(setter, type).invoke(Arc.container().instance(bean).get(), value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private void write(String name, String value) {
        store.put(name, value);
        updates.catchUp().join();
    }

    @ApplicationScoped
    static class Guard {
        private final Set<String> roles;

        @ConfigProperty(name = "guard.word", defaultValue = "old")
        String word;
        @ConfigProperty(name = "guard.blocked", defaultValue = "a,b")
        List<String> blocked;
        @ConfigProperty(name = "guard.hosts", defaultValue = "one,two")
        List<String> hosts;
        @ConfigProperty(name = "guard.late", defaultValue = "early")
        List<String> late;
        @ConfigProperty(name = "guard.optional", defaultValue = "y")
        Optional<List<String>> optional;
        @ConfigProperty(name = "guard.quotas")
        Map<String, Integer> quotas;
        @ConfigProperty(name = "guard.ports", defaultValue = "80,81")
        int[] ports;
        @Inject
        Part part;

        Guard(@ConfigProperty(name = "guard.roles", defaultValue = "user") Set<String> roles) {
            this.roles = roles;
        }

        String word() {
            return word;
        }

        List<String> blocked() {
            return blocked;
        }

        List<String> hosts() {
            return hosts;
        }

        List<String> late() {
            return late;
        }

        Set<String> roles() {
            return roles;
        }

        Optional<List<String>> optional() {
            return optional;
        }

        Map<String, Integer> quotas() {
            return quotas;
        }

        int[] ports() {
            return ports;
        }

        List<String> ofPart() {
            return part.names;
        }
    }

    @Dependent
    static class Part {
        @ConfigProperty(name = "part.names", defaultValue = "p")
        List<String> names;
    }

    @ApplicationScoped
    public static class Dial {
        private Pattern pattern;

        @ConfigProperty(name = "dial.word", defaultValue = "old")
        String word;
        @ConfigProperty(name = "dial.limit", defaultValue = "1")
        int limit;

        Dial(@ConfigProperty(name = "dial.pattern", defaultValue = "deployed") String pattern) {
            this.pattern = Pattern.compile(pattern);
        }

        public void setLimit(int limit) {
            this.limit = limit;
        }

        public void setPattern(Pattern pattern) {
            this.pattern = pattern;
        }

        String show() {
            return word + " " + limit + " " + pattern;
        }
    }

    @ApplicationScoped
    static class Hosts {
        @ConfigProperty(name = "hosts.all", defaultValue = "A,B")
        List<String> all;

        List<String> all() {
            return all;
        }
    }

    @ApplicationScoped
    public static class Tried {
        @ConfigProperty(name = "tried.blocked", defaultValue = "a,b")
        List<String> blocked;
        @ConfigProperty(name = "tried.limit", defaultValue = "1")
        int limit;

        public void setLimit(int limit) {
            this.limit = limit;
        }

        int limit() {
            return limit;
        }

        List<String> blocked() {
            return blocked;
        }
    }

    /** Nothing else changes it, so it shows when a trial has ended. */
    @ApplicationScoped
    static class Witness {
        @ConfigProperty(name = "tried.blocked", defaultValue = "a,b")
        List<String> blocked;
        @ConfigProperty(name = "tried.limit", defaultValue = "1")
        int limit;
        @ConfigProperty(name = "dates.format", defaultValue = "yyyy")
        String format;

        boolean seesTrial() {
            return blocked.size() > 2 || limit == 7 || format.equals("yy");
        }
    }

    @ApplicationScoped
    public static class Dates {
        private DateTimeFormatter format;
        private Set<String> days = Set.of();

        @ConfigProperty(name = "dates.word", defaultValue = "old")
        String word;

        Dates(@ConfigProperty(name = "dates.format", defaultValue = "yyyy") String format) {
            this.format = DateTimeFormatter.ofPattern(format, Locale.ROOT);
        }

        public void setFormat(DateTimeFormatter format) {
            this.format = format;
        }

        public void setDays(Set<String> days) {
            this.days = days;
        }

        Set<String> days() {
            return days;
        }

        String word() {
            return word;
        }

        String show() {
            return format.format(LocalDate.of(2020, 3, 4));
        }
    }

    /** Fails as a set does that another thread is changing. */
    static final class Busy extends HashSet<String> {
        private static final long serialVersionUID = 1;

        private boolean hasFailed;

        @Override
        public Object[] toArray() {
            throw new ArrayIndexOutOfBoundsException();
        }

        @Override
        public void forEach(Consumer<? super String> action) {
            if (!hasFailed) {
                hasFailed = true;
                throw new NoSuchElementException();
            }
            super.forEach(action);
        }
    }

    @ApplicationScoped
    static class Slow {
        @ConfigProperty(name = "slow.word", defaultValue = "first")
        String word;
        @ConfigProperty(name = "slow.names", defaultValue = "early")
        List<String> names;

        List<String> names() {
            return names;
        }

        String word() {
            return word;
        }
    }

    /** It fails to reload, so it still needs the first instance of the other bean. */
    @Unremovable
    @ConfigScoped
    static class SlowUser {
        SlowUser(Slow slow) {
            if (!slow.word().equals("first")) {
                throw new IllegalStateException();
            }
        }
    }

    @ConfigMapping(prefix = "routes")
    interface Routes {
        /** The test changes it. */
        @WithDefault("old")
        String word();

        /** The test adds to it. */
        @WithDefault("/")
        List<String> paths();

        /** Another test changes it. */
        @WithDefault("old")
        String other();

        /** The test adds to the list of a replaced instance. */
        @WithDefault("/")
        List<String> late();

        /** A group. */
        Backup backup();

        interface Backup {
            /** The test adds to it. */
            @WithDefault("/")
            List<String> paths();
        }
    }

    @ApplicationScoped
    static class Router {
        private final List<String> paths;

        Router(Routes routes) {
            paths = routes.paths();
        }

        List<String> paths() {
            return paths;
        }
    }
}
