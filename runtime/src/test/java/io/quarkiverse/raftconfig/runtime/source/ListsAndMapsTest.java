package io.quarkiverse.raftconfig.runtime.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.properties.state.States;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.inject.ConfigProducerUtil;

/**
 * Lists and maps as the application reads them, in every way there is. SmallRye Config caches the names of their elements, and
 * updates them a moment after a change.
 */
class ListsAndMapsTest {
    private static final int CHANGES = 20_000;

    private final ConfigState state = new ConfigState();
    /** A stall of the machine does not outlast the time for which it keeps removed elements. */
    private RaftConfigSource source = source(new TimeLimits(30));
    private long index;

    @Test
    void aReaderThatDoesNotKnowYetGetsTheLastValue() {
        // given a list and a map, of which the configuration knows
        put("tags[0]", "a");
        put("tags[1]", "$b");
        put("map.x", "1");
        put("map.y", "2");
        SmallRyeConfig config = config(Map.of());

        // when one element of each is removed, and the configuration has not heard of it
        put("tags[1]", null);
        put("map.y", null);

        // then the list, the map and their elements are what they were
        assertThat(config.getValue("tags[1]", String.class)).isEqualTo("$b");
        assertThat(config.getValue("map.y", String.class)).isEqualTo("2");
        for (Supplier<?> list : lists(config)) {
            assertThat(list.get()).isEqualTo(List.of("a", "$b"));
        }
        assertThat(config.getValue("tags", String[].class)).containsExactly("a", "$b");
        assertThat(config.getOptionalValue("tags", String[].class)).contains(new String[] { "a", "$b" });
        for (Supplier<?> map : maps(config)) {
            assertThat(map.get()).isEqualTo(Map.of("x", "1", "y", "2"));
        }

        // and they are without it as soon as the configuration has heard
        source.refreshNames(States.seen(state), config);
        lists(config).forEach(list -> assertThat(list.get()).isEqualTo(List.of("a")));
        maps(config).forEach(map -> assertThat(map.get()).isEqualTo(Map.of("x", "1")));
        put("tags[0]", null);
        source.refreshNames(States.seen(state), config);
        assertThatThrownBy(() -> config.getValues("tags", String.class)).isInstanceOf(NoSuchElementException.class);
    }

    @Test
    void aRemovedElementIsKeptForReadersThatBeganBefore() {
        // given an element and a single value that were removed
        put("tags[0]", "a");
        put("other", "x");
        SmallRyeConfig config = config(Map.of());
        put("tags[0]", null);
        put("other", null);
        assertThat(config.getOptionalValue("other", String.class)).isEmpty();

        // when the configuration has heard, then a reader that began before still gets the elements
        source.refreshNames(States.seen(state), config);
        assertThat(config.getOptionalValue("tags[0]", String.class)).contains("a");
    }

    @Test
    void aRemovedElementIsForgottenAMomentLater() {
        // given elements that were removed
        source = source(TimeLimits.PRODUCTION);
        put("tags[0]", "a");
        put("map.x", "1");
        SmallRyeConfig config = config(Map.of());
        put("tags[0]", null);
        put("map.x", null);

        // when the configuration has heard, then soon nobody gets them
        source.refreshNames(States.seen(state), config);
        await().atMost(60, TimeUnit.SECONDS).untilAsserted(() -> {
            assertThat(config.getOptionalValue("tags[0]", String.class)).isEmpty();
            assertThat(config.getOptionalValue("map.x", String.class)).isEmpty();
        });
    }

    /** Nothing would read them again later. */
    @Test
    void aReaderOfAFixedStateNeverGetsARemovedElement() {
        // given a live value of one element
        put("tags[0]", "a");
        put("tags[1]", "b");
        SmallRyeConfig config = config(Map.of());
        LiveValues values = new LiveValues(source, States.seenIn(state), config, ConfigBuilderSettings.PLAIN,
                getClass().getClassLoader(),
                ConfigValidator.EMPTY);
        LiveValue<?> element = values.property("tags[1]", type("optional"), null);
        assertThat(element.get()).isEqualTo(Optional.of("b"));

        // when it is removed
        put("tags[1]", null);

        // then neither the API nor a reader of the deployed configuration sees it
        assertThat(new OverrideResolver(config, source).winner("tags[1]", "tags[1]").source()).isNull();
        assertThat(source.without(() -> config.getOptionalValue("tags[1]", String.class))).isEmpty();

        // and the live value is without it as soon as it follows
        values.refreshNames(States.seen(state));
        values.update(States.seen(state)).join();
        assertThat(element.get()).isEqualTo(Optional.empty());
    }

    @Test
    void aDefaultComesBackAtOnce() {
        // given stored elements that have defaults, with and without a profile
        List<String> stored = List.of("tags[0]", "%prod.tags[1]", "tags[2]", "map.x");
        stored.forEach(it -> put(it, "replicated"));
        SmallRyeConfig config = new SmallRyeConfigBuilder().addDefaultInterceptors().withProfile("prod")
                .withDefaultValues(Map.of("tags[0]", "a", "tags[1]", "b", "%prod.tags[2]", "c", "map.*", "d"))
                .withSources((ConfigSourceFactory) context -> List.of(source, source.lastValues())).build();
        source.refreshNames(States.seen(state), config);
        Supplier<List<String>> values = () -> List.of("tags[0]", "tags[1]", "tags[2]", "map.x").stream()
                .map(it -> config.getValue(it, String.class)).toList();

        // when they are removed, then the defaults count, before and after the configuration has heard
        stored.forEach(it -> put(it, null));
        assertThat(values.get()).containsExactly("a", "b", "c", "d");
        source.refreshNames(States.seen(state), config);
        assertThat(values.get()).containsExactly("a", "b", "c", "d");
    }

    @Test
    void aRemovedElementNeverGoesBackToAnEarlierValue() {
        // given an element whose value has changed since the names were cached
        put("tags[0]", "first");
        SmallRyeConfig config = config(Map.of());
        put("tags[0]", "last");
        source.refreshNames(States.seen(state), config);

        // when it is removed, then it keeps its last value, before and after the configuration has heard
        put("tags[0]", null);
        assertThat(config.getValue("tags[0]", String.class)).isEqualTo("last");
        source.refreshNames(States.seen(state), config);
        assertThat(config.getValue("tags[0]", String.class)).isEqualTo("last");
    }

    @Test
    void whatOtherSourcesHaveComesBackAtOnce() {
        put("tags[0]", "replicated");
        put("map.x", "replicated");
        SmallRyeConfig config = config(Map.of("tags[0]", "file", "map.x", "file"));

        put("tags[0]", null);
        put("map.x", null);

        lists(config).forEach(list -> assertThat(list.get()).isEqualTo(List.of("file")));
        maps(config).forEach(map -> assertThat(map.get()).isEqualTo(Map.of("x", "file")));
    }

    @Test
    void anElementHasALastValueBeforeItsNameIsCached() {
        // given a thread that reads an element while SmallRye Config collects the names
        AtomicReference<Runnable> onListing = new AtomicReference<>(() -> {
        });
        SmallRyeConfig config = config(new PropertiesConfigSource(Map.of(), "file", 250) {
            @Override
            public Set<String> getPropertyNames() {
                Objects.requireNonNull(onListing.get()).run();
                return Set.of();
            }
        });
        List<Optional<String>> read = new ArrayList<>();
        onListing.set(
                () -> read.add(CompletableFuture.supplyAsync(() -> config.getOptionalValue("tags[0]", String.class)).join()));

        // when the element is removed before its name is cached
        put("tags[0]", "a");
        StateWithTrial withElement = States.seen(state);
        put("tags[0]", null);
        source.refreshNames(withElement, config);

        // then it has a value already, so no reader finds the name without one
        assertThat(read).containsOnly(Optional.of("a"));
    }

    @Test
    void noReadFailsWhileElementsComeAndGo() throws Exception {
        // given readers in all ways, and a configuration that hears of each change a moment later
        put("tags[0]", "a");
        put("map.x", "1");
        SmallRyeConfig config = config(Map.of());
        LiveValues values = new LiveValues(source, States.seenIn(state), config, ConfigBuilderSettings.PLAIN,
                getClass().getClassLoader(),
                ConfigValidator.EMPTY);
        ExecutorService threads = Executors.newFixedThreadPool(3);
        try {
            Future<?> notifier = threads.submit(() -> {
                while (state.published().lastApplied() < CHANGES) {
                    values.refreshNames(States.seen(state));
                }
            });
            CountDownLatch reading = new CountDownLatch(2);
            List<Future<?>> readers = new ArrayList<>();
            for (List<Supplier<?>> ways : List.of(lists(config), maps(config))) {
                readers.add(threads.submit(() -> {
                    reading.countDown();
                    do {
                        ways.forEach(way -> assertThat(way.get()).isNotNull());
                    } while (!notifier.isDone());
                }));
            }
            assertThat(reading.await(60, TimeUnit.SECONDS)).isTrue();

            // when elements come and go
            while (state.published().lastApplied() < CHANGES) {
                String value = index % 4 < 2 ? "v" : null;
                put("tags[1]", value);
                put("map.y", value);
            }

            // then no reader has failed
            notifier.get(60, TimeUnit.SECONDS);
            for (Future<?> reader : readers) {
                reader.get(60, TimeUnit.SECONDS);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void theFormThatWasWrittenLastWins() {
        writeBothForms(500);
    }

    @Test
    @Tag("core")
    void alsoInALongerHistory() {
        writeBothForms(5_000);
    }

    private void writeBothForms(int writes) {
        // given a list and a map that are written, changed and removed in both forms, in any order
        put("tags[0]", "first");
        put("map.x", "first");
        SmallRyeConfig config = config(Map.of());
        LiveValues values = new LiveValues(source, States.seenIn(state), config, ConfigBuilderSettings.PLAIN,
                getClass().getClassLoader(),
                ConfigValidator.EMPTY);
        LiveValue<?> liveList = values.property("tags", type("optionalList"), null);
        LiveValue<?> liveMap = values.property("map", type("optionalMap"), null);
        List<String> names = List.of("tags", "tags[0]", "tags[1]", "map", "map.x", "map.y");
        Random random = new Random(270);
        for (int step = 0; step < writes; step++) {
            String name = names.get(random.nextInt(names.size()));
            String value = random.nextInt(3) == 0 ? null : name.equals("map") ? "x=" + step + ";z=0" : "v" + step;
            boolean hadList = shown("tags", "tags[0]", "tags[1]") != null;
            boolean hadMap = shown("map", "map.x", "map.y") != null;
            put(name, value);
            Object list = shown("tags", "tags[0]", "tags[1]");
            Object map = shown("map", "map.x", "map.y");

            // then nobody fails before the configuration has heard of it, if there was something and still is
            if (hadList && list != null) {
                lists(config).forEach(it -> assertThat(it.get()).isNotNull());
            }
            if (hadMap && map != null) {
                maps(config).forEach(it -> assertThat(it.get()).isNotNull());
            }

            // and then everybody sees the form that was written last
            values.refreshNames(States.seen(state));
            values.update(States.seen(state)).join();
            if (list != null) {
                lists(config).forEach(it -> assertThat(it.get()).isEqualTo(list));
            }
            if (map != null) {
                maps(config).forEach(it -> assertThat(it.get()).isEqualTo(map));
            }
            assertThat(liveList.get()).isEqualTo(Optional.ofNullable(list));
            assertThat(liveMap.get()).isEqualTo(Optional.ofNullable(map));
        }
    }

    /** What the application has to see; null for nothing. */
    private @Nullable Object shown(String name, String first, String second) {
        StateWithTrial now = States.seen(state);
        Property whole = now.find(name);
        List<Property> elements = Stream.of(first, second).map(now::find).filter(Objects::nonNull).toList();
        boolean isList = name.equals("tags");
        if (elements.stream().anyMatch(it -> whole == null || it.revision() > whole.revision())) {
            return isList ? elements.stream().map(Property::value).toList()
                    : elements.stream().collect(Collectors.toMap(it -> it.name().substring("map.".length()), Property::value));
        } else if (whole == null) {
            return null;
        }
        return isList ? List.of(whole.value())
                : Map.of("x", whole.value().substring(2, whole.value().indexOf(';')), "z", "0");
    }

    /** Reading all names anew costs milliseconds, and would do so for each write. */
    @Test
    void aWriteOfAnythingElseChangesNothingForAListInBothForms() {
        // given a list in both forms, and a reader of another property
        put("tags[0]", "element");
        put("tags", "whole");
        put("other", "x");
        put("read", "x");
        SmallRyeConfig config = config(Map.of());
        LiveValueRead valueRead = new LiveValueRead(States.seen(state));
        source.read(valueRead, () -> config.getValue("read", String.class));

        // when another one is written, then neither the names nor that reader are affected
        put("other", "y");
        assertThat(source.mayShowOtherNames(States.seen(state))).isFalse();
        assertThat(valueRead.isOutdatedBy(States.seen(state))).isFalse();

        // but the names are, when the list is written
        put("tags[0]", "element");
        assertThat(source.mayShowOtherNames(States.seen(state))).isTrue();
    }

    @Test
    void ofOneRevisionTheElementsWin() {
        put(new Change("tags", "whole", Expectation.none()), new Change("tags[0]", "element", Expectation.none()));
        SmallRyeConfig config = config(Map.of());

        lists(config).forEach(list -> assertThat(list.get()).isEqualTo(List.of("element")));
    }

    /** As in Quarkus, to which {@code discount[0]} has nothing to do with a number called {@code discount}. */
    @Test
    void anElementNeverHidesASingleValue() {
        put("discount", "20");
        put("discount[0]", "5");

        assertThat(config(Map.of()).getValue("discount", Integer.class)).isEqualTo(20);
    }

    /** {@link OverrideResolver} has to say so. */
    @Test
    void anInjectedMapIsTheOneTextOfAnySourceUntilQuarkus4() {
        put("map.x", "replicated");
        assertThat(injected(config(Map.of("map", "x=file")), "map", "map"))
                .isEqualTo(Map.of("x", QuarkusCompat.CURRENT.prefersWholeMaps() ? "file" : "replicated"));
    }

    /** It knows the form with all in one text for lists only. */
    @Test
    void aMappingReadsTheElementsOfAMap() {
        put("mapped.map.x", "1");
        put("mapped.map", "x=2;y=3");
        SmallRyeConfig config = config(Map.of());
        LiveValues values = new LiveValues(source, States.seenIn(state), config, ConfigBuilderSettings.PLAIN,
                getClass().getClassLoader(),
                ConfigValidator.EMPTY);

        assertThat(((Mapped) values.mapping(Mapped.class, "mapped").get()).map()).isEqualTo(Map.of("x", "1"));
        assertThat(new OverrideResolver(config, source).winner("mapped.map", "mapped.map").name()).isEqualTo("mapped.map.x");
    }

    /** Without the annotation, or the build would take it for settings of the extension. */
    interface Mapped {
        Map<String, String> map();
    }

    @Test
    void namesThatNobodyDeclaresAsAMapAreIndependent() {
        put("cors", "true");
        put("cors.methods", "GET");
        put("servers", "2");
        put("servers[0].host", "a");
        SmallRyeConfig config = config(Map.of());

        assertThat(config.getPropertyNames()).contains("cors", "cors.methods", "servers", "servers[0].host");
        for (String name : List.of("cors", "cors.methods", "servers", "servers[0].host")) {
            assertThat(config.getOptionalValue(name, String.class)).as(name).isPresent();
        }
    }

    private static List<Supplier<?>> lists(SmallRyeConfig config) {
        return List.of(() -> config.getValues("tags", String.class),
                () -> config.getOptionalValues("tags", String.class).orElseThrow(),
                () -> injected(config, "tags", "list"),
                () -> ((Optional<?>) injected(config, "tags", "optionalList")).orElseThrow());
    }

    private static List<Supplier<?>> maps(SmallRyeConfig config) {
        return List.of(() -> config.getValues("map", String.class, String.class),
                () -> config.getOptionalValues("map", String.class, String.class).orElseThrow(),
                () -> injected(config, "map", "map"),
                () -> ((Optional<?>) injected(config, "map", "optionalMap")).orElseThrow());
    }

    /** As a {@code Supplier}, a {@code Provider} and an {@code Instance} read it. */
    private static Object injected(SmallRyeConfig config, String name, String field) {
        return ConfigProducerUtil.<Object> getValue(name, type(field), null, config);
    }

    private static Type type(String field) {
        try {
            return Types.class.getDeclaredField(field).getGenericType();
        } catch (NoSuchFieldException e) {
            throw new AssertionError(e);
        }
    }

    @SuppressWarnings("unused")
    private static final class Types {
        @Nullable
        Supplier<Optional<String>> optional;
        @Nullable
        Supplier<List<String>> list;
        @Nullable
        Supplier<Optional<List<String>>> optionalList;
        @Nullable
        Supplier<Map<String, String>> map;
        @Nullable
        Supplier<Optional<Map<String, String>>> optionalMap;
    }

    private void put(String name, @Nullable String value) {
        put(new Change(name, value, Expectation.none()));
    }

    private void put(Change... changes) {
        index++;
        state.apply(index, TransactionCodec.encode(new Transaction(new Transaction.Stamp(index, 10, 1000), "test", null, null,
                List.of(changes))));
        state.publish();
    }

    private SmallRyeConfig config(Map<String, String> file) {
        return config(new PropertiesConfigSource(file, "file", 250));
    }

    private RaftConfigSource source(TimeLimits limits) {
        return new RaftConfigSource(States.seenIn(state), name -> false, new ListedNames(null, name -> false),
                new CollectionSyntax(name -> name.endsWith("map"), "mapped.map"::equals, name -> false), null, 270, true,
                Runnable::run,
                limits);
    }

    private SmallRyeConfig config(ConfigSource file) {
        SmallRyeConfig config = new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(file)
                .withSources(source, source.lastValues())
                .build();
        source.refreshNames(States.seen(state), config);
        return config;
    }
}
