package io.quarkiverse.raftconfig.rest.applications;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

import jakarta.inject.Inject;
import jakarta.validation.Validator;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.Comparison;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.kinds.ApprovalWrite;
import io.quarkiverse.raftconfig.writes.kinds.ChangeWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.response.Response;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.validator.BeanValidationConfigValidator;

/**
 * Random writes of all kinds, one after the other: whatever the store accepts, the application can start with it. The judge is
 * a configuration that SmallRye Config builds from scratch.
 */
@Tag("applications")
class AcceptedWritesTest {
    private static final int SEEDS = Integer.getInteger("raft.writes.seeds", 3);
    private static final int MORE_SEEDS = 7;
    private static final long FIRST = Long.getLong("raft.writes.first", 1);
    private static final int WRITES = 60;
    /** Each is wrong for some names. */
    private static final List<String> WRONG_VALUES = List.of("", "101", "no");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Path DIRECTORY = StoredState.newDirectory();

    /** Names that are written together more often than others. */
    private static final List<List<String>> GROUPS = List.of(
            List.of("catalog.fees.new.percent", "catalog.fees.new.label", "catalog.fees.new.visible"),
            List.of("catalog.fees.\"a.b\".percent", "catalog.fees.\"a.b\".label"),
            List.of("catalog.fees.old.percent", "catalog.fees.old.label"),
            List.of("catalog.fees.\"old[1]\".percent", "catalog.fees.\"old[1]\".label"),
            List.of("catalog.fees.\"a.b[1]\".percent", "catalog.fees.\"a.b[1]\".label"),
            List.of("catalog.fees.new.by-country.\"at[0]\".key-file", "catalog.fees.new.by-country.\"at[0]\".cert"),
            List.of("catalog.notes.\"a\"", "catalog.notes.\"a[0]\"", "catalog.notes.\"a[1]\""),
            List.of("regions.\"at[0]\".language", "regions.\"home[0]\".language", "regions.home.language"),
            List.of("catalog.fees.old.tls.key-file", "catalog.fees.old.tls.cert"),
            List.of("catalog.fees.new.by-country.at.key-file", "catalog.fees.new.by-country.at.cert"),
            List.of("catalog.fees.deployed.percent", "catalog.fees.deployed.label", "%test.catalog.fees.deployed.label"),
            List.of("%test.catalog.fees.new.percent", "%prod.catalog.fees.new.label", "%test.catalog.tls.cert"),
            List.of("%prod.catalog.fees.new.visible", "%prod.catalog.shelves.low.places"),
            List.of("catalog.steps[0].percent", "catalog.steps[0].label"),
            List.of("catalog.steps[1].percent", "catalog.steps[1].label"),
            List.of("catalog.tls.key-file", "catalog.tls.cert"),
            List.of("catalog.shelves.low.places", "catalog.shelves.low.lock.key-file", "catalog.shelves.low.lock.cert"),
            List.of("catalog.notes.a", "catalog.notes.b", "catalog.notes.c", "catalog.notes.d"),
            List.of("catalog.by-year.2026", "catalog.by-year.soon", "catalog.host", "catalog.title", "catalog.currency"),
            List.of("regions.tls.key-file", "regions.tls.cert", "regions.language"),
            List.of("regions.at.login.user", "regions.at.login.password"),
            List.of("regions.at.tls.key-file", "regions.at.tls.cert"),
            List.of("shop.name", "shop.town", "shop.country", "shop.address", "limits.most", "limits.least"),
            List.of("shop.tags", "shop.tags[0]", "shop.tags[1]"));

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = NextStartTest.application(DIRECTORY);

    /** The newest revision that has the values with which the application has started. */
    private static long beginning = NextStartTest.STORED.size();

    @Inject
    ConfigStore store;

    @Inject
    ConfigClient client;

    @Inject
    Validator validator;

    @Inject
    Catalog.Shop shop;

    /** A way to write. */
    private enum Way {
        PATCH(true),
        APPLY(true),
        TRANSACT(true),
        OTHERWISE(true),
        UNTIL(true),
        APPROVE(true),
        SINGLE(false),
        IMPORT(false),
        /** Keeps secrets and temporary values that the file does not have. */
        REPLACE(false),
        SKIP_REFUSED(false);

        /** Whether it makes exactly the changes that it gets. */
        final boolean isExact;

        Way(boolean isExact) {
            this.isExact = isExact;
        }
    }

    @Test
    void theApplicationStartsWithWhateverTheStoreAccepts() {
        writeRandomly(FIRST, SEEDS);
    }

    @Test
    void alsoWithMoreSeeds() {
        writeRandomly(FIRST + SEEDS, MORE_SEEDS);
    }

    private void writeRandomly(long first, int seeds) {
        int accepted = 0;
        int rejected = 0;
        for (long seed = first; seed < first + seeds; seed++) {
            // given a state with which the application starts
            beginning = store.rollback(beginning, "", WriteOptions.DEFAULTS);
            Random random = new Random(seed);
            for (int i = 0; i < WRITES; i++) {
                // when somebody writes anything
                Map<String, @Nullable String> changes = changes(random);
                Way way = Way.values()[random.nextInt(Way.values().length)];
                Map<String, String> before = stored();
                Map<String, String> wanted = after(changes);
                String refusal = write(way, changes);
                boolean isAccepted = refusal == null;

                // then it is accepted if, and only if, the application starts with it
                String what = "seed " + seed + ", write " + i + ": " + way + " " + changes + " in " + before + ": " + refusal;
                if (way.isExact && hasBothForms(wanted)) {
                    assertThat(isAccepted).as(what).isFalse();
                    assertThat(stored()).as(what).isEqualTo(before);
                } else if (refusal != null && isBeyondTheNextStart(refusal, changes)) {
                    assertThat(stored()).as(what).isEqualTo(before);
                } else if (way.isExact) {
                    String obstacle = obstacle(wanted);
                    assertThat(isAccepted).as(what + ": " + obstacle).isEqualTo(obstacle == null);
                    assertThat(stored()).as(what).isEqualTo(isAccepted ? wanted : before);
                } else {
                    assertThat(obstacle(stored())).as(what).isNull();
                }
                accepted += isAccepted ? 1 : 0;
                rejected += isAccepted ? 0 : 1;
            }
        }
        assertThat(accepted).isGreaterThan(seeds * WRITES / 10);
        assertThat(rejected).isGreaterThan(seeds * WRITES / 10);
    }

    /** The store also rejects a wrong value that another name hides, and what would break when temporary values end. */
    private static boolean isBeyondTheNextStart(String refusal, Map<String, @Nullable String> changes) {
        return WRONG_VALUES.stream().anyMatch(changes::containsValue) || refusal.contains("after the planned end");
    }

    private static Map<String, @Nullable String> changes(Random random) {
        Map<String, @Nullable String> changes = new TreeMap<>();
        while (changes.isEmpty()) {
            for (int groups = 1 + random.nextInt(2); groups > 0; groups--) {
                boolean removes = random.nextInt(3) == 0;
                boolean isWhole = random.nextBoolean();
                for (String name : GROUPS.get(random.nextInt(GROUPS.size()))) {
                    if (isWhole || random.nextBoolean()) {
                        changes.put(name, removes ? null : value(name, random));
                    }
                }
            }
        }
        return changes;
    }

    /** Usually valid. Never the name of a host: only a name server knows whether the application starts with it. */
    private static String value(String name, Random random) {
        if (name.endsWith("visible")) {
            return "true";
        } else if (name.endsWith("host")) {
            return "10.0.0." + random.nextInt(9);
        } else if (random.nextInt(15) == 0 && !name.startsWith("%prod")) {
            return WRONG_VALUES.get(random.nextInt(WRONG_VALUES.size()));
        }
        return String.valueOf(random.nextInt(100));
    }

    /** Why the write was rejected; null if it was accepted. */
    private @Nullable String write(Way way, Map<String, @Nullable String> changes) {
        try {
            switch (way) {
                case PATCH -> {
                    return refusal(given().contentType("application/merge-patch+json").header("If-Match", "*").body(changes)
                            .patch("/raft-config/v1/properties"));
                }
                case APPLY -> store.apply(asChanges(changes));
                case TRANSACT -> store.transact(Comparison.when("never", Expectation.absent()).then(asChanges(changes)));
                case OTHERWISE -> store.transact(Comparison.when("never", Expectation.present()).otherwise(asChanges(changes)));
                case UNTIL ->
                    store.apply(asChanges(changes), WriteOptions.DEFAULTS.withUntil(Instant.now().plus(Duration.ofHours(9))));
                case APPROVE -> approve(changes);
                case SINGLE -> {
                    String name = changes.keySet().iterator().next();
                    String value = changes.get(name);
                    if (value == null) {
                        store.delete(name);
                    } else {
                        store.put(name, value);
                    }
                }
                case IMPORT -> {
                    return imports(changes, "merge", null);
                }
                case REPLACE -> {
                    return imports(new TreeMap<>(after(changes)), "replace", null);
                }
                case SKIP_REFUSED ->
                    assertThat(imports(changes, "merge", "refused")).as("it leaves out what would be rejected").satisfiesAnyOf(
                            it -> assertThat(it).isNull(),
                            it -> assertThat(it).contains("no property with a value that can be imported"));
            }
            return null;
        } catch (Refused e) {
            return e.violations().toString();
        } catch (RejectedWrite e) {
            // Proposals go through the internal client, which does not convert its rejections.
            assertThat(way).isEqualTo(Way.APPROVE);
            assertThat(e.reason()).isEqualTo(RejectedWrite.Reason.REFUSED);
            return String.valueOf(e.getMessage());
        }
    }

    private static @Nullable String refusal(Response response) {
        assertThat(response.statusCode()).isIn(200, 201, 422);
        return response.statusCode() == 422 ? response.asString() : null;
    }

    private static @Nullable String imports(Map<String, @Nullable String> file, String mode, @Nullable String skip) {
        Map<String, String> values = present(file);
        var request = given().contentType("application/json").header("If-Match", "*").queryParam("mode", mode)
                .body(values);
        return refusal((skip == null ? request : request.queryParam("skip", skip)).post("/raft-config/v1/import"));
    }

    private static Map<String, String> present(Map<String, @Nullable String> changes) {
        Map<String, String> present = new TreeMap<>();
        changes.forEach((name, value) -> {
            if (value != null) {
                present.put(name, value);
            }
        });
        return present;
    }

    /** As the HTTP API does for the names in {@code names.approval}. */
    private void approve(Map<String, @Nullable String> changes) {
        List<Change> all = new ArrayList<>();
        changes.forEach((name, value) -> all.add(new Change(name, value, Expectation.none())));
        Transaction write = new Transaction("anna", null, null, all);
        if (present(changes).isEmpty() && after(changes).equals(stored())) {
            // Nobody can propose to remove what does not exist.
            return;
        }
        Proposal made = Objects.requireNonNull(client
                .write(Write.of(Write.Origin.HTTP, ChangeWrite.KIND, write, TIMEOUT).with(Write.Option.PROPOSED)).await()
                .indefinitely().proposal());
        client.write(Write.of(Write.Origin.HTTP, new ApprovalWrite(made.revision()),
                new Transaction("ben", null, null, List.of()), TIMEOUT)).await().indefinitely();
    }

    private static Changes asChanges(Map<String, @Nullable String> changes) {
        Changes all = Changes.none();
        for (Map.Entry<String, @Nullable String> change : changes.entrySet()) {
            String value = change.getValue();
            all = value == null ? all.remove(change.getKey()) : all.put(change.getKey(), value);
        }
        return all;
    }

    private Map<String, String> stored() {
        return store.list("").stream().collect(Collectors.toMap(Property::name, Property::value));
    }

    private Map<String, String> after(Map<String, @Nullable String> changes) {
        Map<String, @Nullable String> after = new TreeMap<>(stored());
        if (changes.get("shop.tags") != null) {
            // A list as one value replaces its elements.
            after.keySet().removeIf(name -> name.startsWith("shop.tags["));
        }
        after.putAll(changes);
        return present(after);
    }

    private static boolean hasBothForms(Map<String, String> values) {
        return values.containsKey("shop.tags") && values.keySet().stream().anyMatch(name -> name.startsWith("shop.tags["));
    }

    /** Why the application does not start with these replicated values; null if it does. */
    private @Nullable String obstacle(Map<String, String> stored) {
        try {
            SmallRyeConfig config = new SmallRyeConfigBuilder().forClassLoader(Thread.currentThread().getContextClassLoader())
                    .addDefaultInterceptors().addDiscoveredConverters().withProfile("test")
                    .withSources(new PropertiesConfigSource(stored, "stored", 270),
                            new PropertiesConfigSource(NextStartTest.DEPLOYED, "deployed", 250))
                    .withMapping(Catalog.class).withMapping(Catalog.Title.class).withMapping(Catalog.Regions.class)
                    .withMapping(Catalog.Limits.class, "limits")
                    .withValidator((BeanValidationConfigValidator) () -> validator).build();
            List.of("shop.name", "shop.country", "shop.address").forEach(it -> config.getValue(it, String.class));
            config.getValues("shop.tags", String.class);
            return null;
        } catch (RuntimeException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
