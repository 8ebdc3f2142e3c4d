package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.States;
import io.quarkiverse.raftconfig.runtime.schema.PropertyReferences;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.CollectionSyntax;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** The changes of a name need whatever those settings need that refer to it. */
class ReferencesTest {
    private static final List<String> SETTINGS = List.of("payments.limit", "payments.fee", "quarkus.log.level",
            "quarkus.log.console.level", "quarkus.http.access-log.pattern", "quarkus.security.users.embedded.roles.sam");
    /** In this order: each refers to later ones only. */
    private static final List<String> NAMES = List.of("bank.a", "bank.b", "hosts", "BANK_C", "p.2", "p.1", "bank.d", "bank.e");
    private static final int RUNS = 150;
    private static final int WRITES = 15;

    private final Map<String, String> environment = new HashMap<>();
    private final ConfigState state = new ConfigState();
    private long nextIndex = 1;

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "${bank.limit}|bank.limit",
            "${bank.limit:100}|%prod.bank.limit",
            "${other:${bank.limit:100}}|bank.limit",
            "${given:${bank.limit:100}}|bank.limit",
            "x${indirect}|bank.limit",
            "${bank.limit}|bank.limit[0]",
            "${bank.limit}|bank",
            "${limits.${region}}|region",
            "${limits.${region}}|limits.eu",
            "${limits.${region}}|limits.us",
            "${limits.${region}}|of.us",
            "${${which}}|which",
            "${${which}}|bank.limit",
    })
    void whatASettingNeedsAReferenceNeeds(String expression, String name) {
        Map<String, String> others = Map.of("given", "x", "indirect", "${bank.limit}", "region", "eu", "limits.us", "${of.us}",
                "which", "bank.limit");
        for (String setting : List.of("payments.limit", "quarkus.log.level", "quarkus.http.access-log.pattern")) {
            Map<String, String> file = new HashMap<>(others);
            file.put(setting, expression);
            boolean isLogging = !setting.startsWith("payments");

            // given a store that hides the expression for now
            write("payments.limit", "5");
            NameRules rules = rules();
            config(file, rules);

            assertThat(rules.needsApproval(name)).isEqualTo(!isLogging);
            assertThat(rules.isTriedFirst(name)).isEqualTo(!isLogging);
            assertThat(rules.isForAdministrators(name)).isEqualTo(isLogging);
            assertThat(rules.isProtected(name)).isFalse();
            for (String other : List.of("bank-limit", "greeting", "payment.x")) {
                assertThat(rules.needsApproval(other) || rules.isTriedFirst(other) || rules.isForAdministrators(other))
                        .as(other).isFalse();
            }
        }
    }

    @Test
    void anOperatorCanPermitANameOfLogging() {
        NameRules rules = new NameRules(List.of("!shop.name"), NameRules.SECRET);
        config(Map.of("quarkus.log.file.path", "${shop.name}/${shop.log}"), rules);
        assertThat(rules.isForAdministrators("shop.name")).isFalse();
        assertThat(rules.isForAdministrators("shop.log")).isTrue();
    }

    @Test
    void aSettingMayBeAnEnvironmentVariable() {
        environment.put("PAYMENTS_LIMIT", "${bank.limit:100}");
        environment.put("QUARKUS_HTTP_ACCESS_LOG_PATTERN", "${shop.log:common}");
        NameRules rules = rules();
        config(Map.of(), rules);

        assertThat(rules.needsApproval("bank.limit")).isTrue();
        assertThat(rules.isTriedFirst("bank.limit")).isTrue();
        assertThat(rules.isForAdministrators("shop.log")).isTrue();
    }

    /** The audit log is written by the same handlers. */
    @Test
    void aHandlerWritesNoLessThanItIsDeployedTo() {
        Map<String, String> file = Map.of("quarkus.log.console.level", "${LOG_LEVEL:INFO}", "quarkus.log.console.enabled",
                "${CONSOLE:true}", "quarkus.log.level", "${LOG_LEVEL:INFO}", "quarkus.log.file.level", "${FILE_LEVEL}");
        write("CONSOLE", "false");
        write("LOG_LEVEL", "OFF");
        write("FILE_LEVEL", "ERROR");
        SmallRyeConfig config = config(file, rules());
        assertThat(config.getValue("quarkus.log.level", String.class)).isEqualTo("OFF");
        assertThat(config.getValue("quarkus.log.console.level", String.class)).isEqualTo("INFO");
        assertThat(config.getValue("quarkus.log.console.enabled", String.class)).isEqualTo("true");
        assertThat(config.getValue("quarkus.log.file.level", String.class)).isEqualTo("ERROR");

        write("LOG_LEVEL", "DEBUG");
        assertThat(config.getValue("quarkus.log.console.level", String.class)).isEqualTo("DEBUG");

        write("quarkus.log.file.level", "OFF");
        assertThat(config.getValue("quarkus.log.file.level", String.class)).isEqualTo("INFO");
    }

    /** Whatever one person with the right {@code write} stores, and whatever another has approved before. */
    @Test
    void onePersonAloneChangesNoSettingThatNeedsMore() {
        int rejected = 0;
        int approved = 0;
        for (int seed = 0; seed < RUNS; seed++) {
            // given settings with random expressions
            Random random = new Random(seed);
            Map<String, String> file = new TreeMap<>();
            environment.clear();
            for (String setting : SETTINGS) {
                String name = random.nextInt(4) == 0 ? "%prod." + setting : setting;
                if (random.nextInt(4) == 0) {
                    environment.put(name.replaceAll("\\W", "_").toUpperCase(Locale.ROOT), expression(random, 0));
                } else {
                    file.put(name, expression(random, 0));
                }
            }
            for (int i = 0; i < NAMES.size(); i++) {
                if (random.nextInt(3) == 0) {
                    file.put(NAMES.get(i), expression(random, i + 1));
                }
            }
            state.published().properties().keySet().forEach(name -> write(name, null));
            NameRules rules = rules();
            SmallRyeConfig config = config(file, rules);
            Map<String, String> before = settings(config);
            String temporary = null;

            List<String> writes = new ArrayList<>();
            for (int i = 0; i < WRITES; i++) {
                String name = name(random);
                String value = random.nextInt(3) == 0 ? null : String.valueOf(1 + random.nextInt(2));
                boolean needsMore = rules.isProtected(name) || rules.isForAdministrators(name) || rules.needsApproval(name);
                if (!needsMore) {
                    // when one person writes what they may write, then no setting changes
                    Map<String, String> now = settings(config);
                    write(name, value);
                    writes.add(name + "=" + value);
                    assertThat(settings(config)).as("seed %d: %s %s %s", seed, environment, file, writes).isEqualTo(now);
                } else if (temporary == null && !rules.isProtected(name) && state.published().find(name) == null
                        && value != null) {
                    // or another one approves a value for some time
                    write(name, value);
                    writes.add("approved " + name + "=" + value);
                    temporary = name;
                    approved++;
                    continue;
                } else {
                    rejected++;
                }
                if (random.nextInt(4) == 0) {
                    if (temporary != null) {
                        write(temporary, null);
                        writes.add("end of " + temporary);
                        temporary = null;
                    }
                    // and when that has ended, they are as they were deployed, also after a restart
                    assertThat(settings(config)).as("seed %d: %s %s %s", seed, environment, file, writes).isEqualTo(before);
                    rules = rules();
                    config = config(file, rules);
                    assertThat(settings(config)).as("restart, seed %d: %s %s %s", seed, environment, file, writes)
                            .isEqualTo(before);
                }
            }
        }
        assertThat(rejected).isGreaterThan(RUNS);
        assertThat(approved).isGreaterThan(RUNS / 10);
    }

    private static String name(Random random) {
        String name = random.nextInt(8) == 0 ? SETTINGS.get(random.nextInt(SETTINGS.size()))
                : NAMES.get(random.nextInt(NAMES.size()));
        return switch (random.nextInt(8)) {
            case 0 -> "%prod." + name;
            case 1 -> name + "[0]";
            case 2 -> name + ".x";
            case 3 -> name.replaceFirst("\\..*", "");
            default -> name;
        };
    }

    /** @param first of the names to which it may refer */
    private static String expression(Random random, int first) {
        if (first >= NAMES.size()) {
            return "1";
        }
        String name = NAMES.get(first + random.nextInt(NAMES.size() - first));
        return switch (random.nextInt(first < 4 ? 8 : 5)) {
            case 0 -> "1";
            case 1 -> "${" + name + "}";
            case 2 -> "${" + name + ":none}";
            case 3 -> "${" + name + ":" + expression(random, first + 1) + "}";
            case 4 -> "x,${" + name + ":}" + expression(random, first + 1);
            default -> "${p.${" + NAMES.get(6 + random.nextInt(2)) + ":1}:none}";
        };
    }

    private static Map<String, String> settings(SmallRyeConfig config) {
        Map<String, String> settings = new TreeMap<>();
        SETTINGS.forEach(it -> settings.put(it, String.valueOf(config.getConfigValue(it).getValue())));
        return settings;
    }

    private static NameRules rules() {
        return new NameRules(NameRules.PROTECTED, NameRules.SECRET, List.of("payments.*"), List.of("payments.*"));
    }

    private void write(String name, @Nullable String value) {
        Change change = new Change(name, value, Expectation.none());
        state.apply(nextIndex, TransactionCodec
                .encode(new Transaction(new Transaction.Stamp(nextIndex++, 10, 1000), "", null, null, List.of(change))));
        state.publish();
    }

    /** As {@link RaftConfigSourceFactory} and {@link EmbeddedNode} do it, without a node. */
    private SmallRyeConfig config(Map<String, String> file, NameRules rules) {
        SecuritySettingsInterceptor security = new SecuritySettingsInterceptor();
        RaftConfigSource source = new RaftConfigSource(States.seenIn(state), rules::isProtected, name -> false,
                new CollectionSyntax("bank"::equals, name -> false, name -> false), 270, true, Runnable::run);
        ConfigSourceFactory factory = context -> {
            security.reportsTo(rules);
            security.guardsAgainst(source);
            return List.of(source, source.lastValues());
        };
        SmallRyeConfig config = new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withProfile("prod")
                .withInterceptors(security)
                .withSources(new PropertiesConfigSource(file, "file", 250), new EnvConfigSource(environment, 300))
                .withSources(factory)
                .build();
        SecuritySettingsInterceptor.readAll(config.getPropertyNames().iterator(), config::getConfigValue);
        source.protectedNamesChanged();
        PropertyReferences.restrict(config, source, rules, Schema.of(ReferencesTest.class.getClassLoader()));
        return config;
    }
}
