package io.quarkiverse.raftconfig.runtime.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.sun.management.ThreadMXBean;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.properties.state.States;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** What the application {@code orders} reads from a store that it shares with others. */
class OwnPropertiesTest {
    private static final CollectionSyntax SYNTAX = new CollectionSyntax(name -> name.endsWith("map"), name -> false,
            name -> false);

    private final ConfigState state = new ConfigState();
    private long index;
    private ListedNames listed = new ListedNames(null, name -> false);

    private record Application(RaftConfigSource source, SmallRyeConfig config) {
        OverrideResolver.Winner winner(String stored) {
            return new OverrideResolver(config, source).winner(stored, ParsedName.of(stored).withoutProfile());
        }
    }

    /** The name may be a profile too, as for an application that had it as its parent profile. The last profile wins. */
    @ParameterizedTest
    @ValueSource(strings = { "prod", "orders,prod", "prod,orders", "common,prod" })
    void anOwnPropertyWinsAgainstSharedOnesAndFilesButNotAgainstTheEnvironment(String profiles) {
        // given all combinations of the places that can have a value
        List<String> names = List.of("x", "%prod.x");
        for (int places = 0; places < 64; places++) {
            Map<String, String> file = new HashMap<>();
            Map<String, String> environment = new HashMap<>();
            for (int i = 0; i < names.size(); i++) {
                put(names.get(i), (places & (1 << i)) == 0 ? null : "shared");
                if ((places & (4 << i)) != 0) {
                    file.put(names.get(i), "file");
                }
                if ((places & (16 << i)) != 0) {
                    environment.put(names.get(i), "environment");
                }
            }
            put("%billing.x", "other");
            put("%orders.x", null);
            Application named = start(true, profiles, file, environment);
            String what = "places " + places;

            // then the name changes nothing without an own property
            assertThat(named.config.getConfigValue("x")).as(what)
                    .isEqualTo(start(false, profiles, file, environment).config.getConfigValue("x"));

            // when there is one, then only the environment wins against it
            put("%orders.x", "own");
            assertThat(named.config.getValue("x", String.class)).as(what)
                    .isEqualTo(environment.isEmpty() ? "own" : "environment");
            assertThat(named.winner("%orders.x").is("%orders.x")).as(what).isEqualTo(environment.isEmpty());
        }
    }

    @Test
    void withoutTheNameItIsAValueOfAnInactiveProfile() {
        putAll("x=shared %orders.x=own");

        assertThat(start(false, "prod", Map.of(), Map.of()).config.getValue("x", String.class)).isEqualTo("shared");
    }

    @Test
    void onlyTheStoreHasOwnProperties() {
        put("%orders.stored", "1");
        SmallRyeConfig config = start(true, "prod", Map.of("%orders.deployed", "1"), Map.of()).config;

        List<String> names = new ArrayList<>();
        config.getPropertyNames().forEach(names::add);
        assertThat(names).contains("stored").doesNotContain("deployed", "%orders.stored");
        assertThat(config.getOptionalValue("deployed", String.class)).isEmpty();
    }

    @Test
    void anOwnPropertyDoesNotActivateTheSameNameInAnotherSource() {
        putAll("x=shared %orders.x=own");
        Application orders = start(true, "prod", Map.of(), Map.of("%orders.x", "dormant"));

        assertThat(orders.config.getValue("x", String.class)).isEqualTo("own");
        assertThat(orders.winner("%orders.x").is("%orders.x")).isTrue();

        // but the environment wins with a profile that is active
        assertThat(start(true, "orders,prod", Map.of(), Map.of("%orders.x", "active")).config.getValue("x", String.class))
                .isEqualTo("active");
    }

    @Test
    void anExpressionOfAFileGetsTheOwnValueWhichIsText() {
        putAll("town=Graz %orders.town=${user.home}");

        assertThat(start(true, "prod", Map.of("sign", "in ${town}"), Map.of()).config.getValue("sign", String.class))
                .isEqualTo("in ${user.home}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "t[0]=a t[1]=b             | %orders.t=x,y                 | x,y",
            "t[0]=a t[1]=b             | %orders.t[0]=x                | x",
            "%prod.t[0]=a %prod.t[1]=b | %orders.t[0]=x                | x",
            "t=a,b,c                   | %orders.t[0]=x %orders.t[1]=y | x,y",
            "t=a,b                     | %orders.t=x                   | x",
            "t[0]=a t[1]=b             | %orders.t[1]=y                | a,y",
            "t[0]=a t[1]=b             | %billing.t[0]=x               | a,b",
            "t[0]=a t[1]=b             | %orders.tt[0]=x               | a,b",
    })
    void anOwnListReplacesTheSharedOneIfItHasTheFirstElement(String shared, String own, String expected) {
        // given shared elements that are newer
        putAll(own);
        putAll(shared);

        assertThat(start().config.getValues("t", String.class)).containsExactly(expected.split(","));
    }

    @Test
    void aHiddenElementNamesTheOwnListAndComesBackWithoutIt() {
        putAll("t[0]=a t[1]=b %orders.t[0]=x");
        Application orders = start();
        assertThat(orders.winner("t[1]").name()).isEqualTo("%orders.t[0]");

        put("%orders.t[0]", null);
        orders.source.refreshNames(States.seen(state), orders.config);

        assertThat(orders.config.getValues("t", String.class)).containsExactly("a", "b");
    }

    @Test
    void aReaderWithTheFormerNamesGetsAWholeList() {
        putAll("%orders.own[0]=a %orders.own[1]=b shared[0]=a shared[1]=b");
        SmallRyeConfig config = start().config;

        put("%orders.own[1]", null);
        put("%orders.shared", "x");

        assertThat(config.getValues("own", String.class)).containsExactly("a", "b");
        assertThat(config.getValues("shared", String.class)).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "map.a=1 map.b=2 | %orders.map.b=3 %orders.map.c=4 | {a=1, b=3, c=4}",
            "map.a=1         | %orders.map=b=3                 | {b=3}",
            "map=a=1         | %orders.map.b=3                 | {b=3}",
            "map.a=1         | %orders.map=c=4 %orders.map.b=3 | {a=1, b=3}",
    })
    void mapsAreMergedByKeyUnlessOneIsASingleValue(String shared, String own, String expected) {
        putAll(own);
        putAll(shared);

        assertThat(new TreeMap<>(start().config.getValues("map", String.class, String.class))).hasToString(expected);
    }

    @Test
    void anOwnSettingHidesItsOtherSharedNames() {
        putAll("bank.uri=shared %orders.bank.url=own");
        Application orders = start();

        assertThat(orders.config.getOptionalValue("bank.uri", String.class)).isEmpty();
        assertThat(orders.winner("bank.uri").name()).isEqualTo("%orders.bank.url");
    }

    @Test
    void theNamesOfOtherApplicationsAreListedUnlessTheyAreLeftOut() {
        // given applications whose names sort directly before and after that of orders
        putAll("a=1 %prod.b=1 %dev.c=1 %orders.d=1 %eu.e=1 %order.x=1 %orders-2.x=1 %orders-2.y=1 %orders2.x=1 %z.x=1");
        assertThat(start(true, "prod,eu", Map.of(), Map.of()).config.getPropertyNames()).containsExactlyInAnyOrder("a", "b",
                "%dev.c", "d", "e", "%order.x", "%orders-2.x", "%orders-2.y", "%orders2.x", "%z.x");

        // when
        leaveOutOtherApplications();

        // then
        assertThat(start(true, "prod,eu", Map.of(), Map.of()).config.getPropertyNames()).containsExactlyInAnyOrder("a", "b",
                "%dev.c", "d", "e");
    }

    /** Responses of the HTTP API say what hides a property, also for other applications. */
    @Test
    void aLookupFindsWhatIsLeftOutInTheFormThatWasWrittenLast() {
        leaveOutOtherApplications();
        putAll("%billing.tags[0]=old %billing.tags=new");
        RaftConfigSource source = start().source;

        assertThat(source.getValue("%billing.tags")).isEqualTo("new");
        assertThat(source.getValue("%billing.tags[0]")).isNull();
        assertThat(source.hiddenBy("%billing.tags[0]")).isEqualTo("%billing.tags");
    }

    @Test
    void aNewNameCostsNoMoreBesideManyPropertiesThatAreLeftOut() {
        leaveOutOtherApplications();
        IntStream.range(0, 10).forEach(application -> put("%app-" + application + ".x", "1"));
        long besideFew = bytesOfRefresh("%orders.a");

        IntStream.range(0, 5_000).forEach(it -> put("%app-" + it % 10 + ".x" + it, "1"));

        // To list a name takes more than 100 bytes. The margin is for the JVM, which allocates when it compiles.
        assertThat(bytesOfRefresh("%orders.b")).isPositive().isLessThan(besideFew + 100_000);
    }

    /** What this thread allocates to take up the names after {@code added} was stored. */
    private long bytesOfRefresh(String added) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Application orders = start();
        put(added, "1");
        StateWithTrial now = States.seen(state);
        long before = threads.getCurrentThreadAllocatedBytes();
        orders.source.refreshNames(now, orders.config);
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(orders.config.getPropertyNames()).contains(ParsedName.of(added).withoutProfile());
        return bytes;
    }

    private void leaveOutOtherApplications() {
        listed = new ListedNames(PropertyOwners.readWith(Stream.of("orders", "prod", "eu")), name -> false);
    }

    private Application start() {
        return start(true, "prod", Map.of(), Map.of());
    }

    private Application start(boolean hasName, String profiles, Map<String, String> file, Map<String, String> environment) {
        List<String> active = List.of(profiles.split(","));
        List<String> setting = List.of("%orders.bank.url", "%orders.bank.uri");
        OwnProperties own = new OwnProperties("orders", active, SYNTAX, name -> setting.contains(name) ? setting : List.of());
        RaftConfigSource source = new RaftConfigSource(States.seenIn(state), name -> false, listed, SYNTAX,
                hasName ? own : null, 270, true, Runnable::run, new TimeLimits(30));
        NameListingInterceptor interceptor = new NameListingInterceptor();
        interceptor.protects(source);
        SmallRyeConfig config = new SmallRyeConfigBuilder().addDefaultInterceptors().withProfiles(new ArrayList<>(active))
                .withInterceptors(interceptor).withSources(source, source.lastValues(),
                        new PropertiesConfigSource(file, "file", 250), new PropertiesConfigSource(environment, "env", 300))
                .build();
        source.refreshNames(States.seen(state), config);
        return new Application(source, config);
    }

    /** @param properties {@code name=value}, separated by spaces; each is a revision */
    private void putAll(String properties) {
        for (String property : properties.split(" ", -1)) {
            int equals = property.indexOf('=');
            put(property.substring(0, equals), property.substring(equals + 1));
        }
    }

    private void put(String name, @Nullable String value) {
        index++;
        state.apply(index, TransactionCodec.encode(new Transaction(new Transaction.Stamp(index, 10, 1000), "test", null, null,
                List.of(new Change(name, value, Expectation.none())))));
        state.publish();
    }
}
