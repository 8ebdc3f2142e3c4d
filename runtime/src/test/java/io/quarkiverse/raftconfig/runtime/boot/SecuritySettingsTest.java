package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.SecuritySettings;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.States;
import io.quarkiverse.raftconfig.runtime.source.CollectionSyntax;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** The right to write properties never becomes the right to change who may do what. */
class SecuritySettingsTest {
    private static final String ROLES = "quarkus.security.users.embedded.roles.sam";
    private static final List<String> SETTINGS = List.of(ROLES, "quarkus.http.auth.policy.p.roles-allowed[0]",
            "quarkus.oidc.auth-server-url", "quarkus.raft-config.rights.admin", "org.acme.Client/mp-rest/trustStore",
            "QuarkusSecurityRolesAllowedConfigSource.property-0");
    /** In this order: each refers to later ones only. */
    private static final List<String> NAMES = List.of("shop.a", "\"shop\".b", "shop.list[0]", "SHOP_C", "p.2", "p.1", "shop.d",
            "shop.e");
    private static final int RUNS = 1_000;

    private final NameRules rules = new NameRules(List.of(), NameRules.matching(List.of()));

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "${sam.roles}|sam.roles",
            "${sam.roles:sales}|sam.roles",
            "${other:${sam.roles:sales}}|sam.roles",
            "${given:${sam.roles:sales}}|sam.roles",
            "${first${digit}}|first1",
            "a,${indirect}|sam.roles",
            "${sam.roles}|%prod.sam.roles",
            "${sam.roles}|\"sam\".Roles",
            "${\"sam\".roles}|sam.roles",
            "${sam.roles}|sam.roles[0]",
    })
    void protectsWhateverASecuritySettingRefersTo(String roles, String name) {
        config(Map.of(ROLES, roles, "given", "x", "digit", "1", "indirect", "${sam.roles}"), Map.of(), Map.of(), rules, true);

        assertThat(rules.isProtected(name)).isTrue();
        assertThat(rules.referringSetting(name)).isEqualTo(ROLES);
    }

    /** {@code @RolesAllowed("${shop.admins}")}: Quarkus keeps the expression in a source with a low ordinal. */
    @Test
    void protectsTheRolesOfAnnotations() {
        String property = "QuarkusSecurityRolesAllowedConfigSource.property-0";
        SmallRyeConfig config = config(Map.of(property, "${shop.admins:boss}"), Map.of(),
                Map.of(property, "sales", "shop.admins", "sales"), rules, true);

        assertThat(config.getValue(property, String.class)).isEqualTo("boss");
        assertThat(rules.referringSetting("shop.admins")).isEqualTo("@RolesAllowed");
        assertThat(rules.isProtected(property)).isTrue();
    }

    @Test
    void otherReferencesGoOnWorking() {
        Map<String, String> file = Map.of("quarkus.http.port", "${shop.port}", "quarkus.datasource.jdbc.max-size",
                "${shop.pool}",
                "quarkus.http.ssl-port", "${shop.ssl-port:1}");
        SmallRyeConfig config = config(file, Map.of(), Map.of("shop.port", "80", "shop.pool", "7", "shop.ssl-port", "443"),
                rules,
                true);

        assertThat(rules.isProtected("shop.port")).isFalse();
        assertThat(file.keySet()).map(it -> config.getValue(it, Integer.class)).containsExactlyInAnyOrder(80, 7, 443);
    }

    @ParameterizedTest
    @ValueSource(strings = { "sam.roles", "%prod.sam.roles", "sam.roles[0]" })
    void aSingleNameCanBePermitted(String name) {
        NameRules permitting = new NameRules(List.of("!" + name, "!sam.*"), NameRules.matching(List.of()));
        SmallRyeConfig config = config(Map.of(ROLES, "${sam.roles:sales}${sam.other:}"), Map.of(),
                Map.of("sam.roles", "support", "sam.other", "!"), permitting, true);

        assertThat(permitting.isProtected(name)).isFalse();
        assertThat(permitting.isProtected("sam.other")).isTrue();
        assertThat(config.getValue(ROLES, String.class)).isEqualTo(name.endsWith("]") ? "sales" : "support");
    }

    @Test
    void noStoredValueChangesASecuritySetting() {
        int affected = 0;
        for (int seed = 0; seed < RUNS; seed++) {
            // given settings with random expressions in two sources, of which one lists no names, and any stored values
            Random random = new Random(seed);
            Map<String, String> file = new HashMap<>();
            Map<String, String> unlisted = new HashMap<>();
            SETTINGS.forEach(it -> (random.nextInt(4) == 0 ? unlisted : file)
                    .put(random.nextInt(4) == 0 ? "%prod." + it : it, expression(random, 0)));
            for (int i = 0; i < NAMES.size(); i++) {
                if (random.nextInt(3) == 0) {
                    (random.nextBoolean() ? unlisted : file).put(NAMES.get(i), expression(random, i + 1));
                }
            }
            Map<String, String> stored = new TreeMap<>();
            NAMES.forEach(it -> {
                if (random.nextInt(3) > 0) {
                    stored.put(random.nextInt(4) == 0 ? "%prod." + it : it, String.valueOf(1 + random.nextInt(2)));
                }
            });

            // then each setting has the value that it has with an empty store
            NameRules rules = new NameRules(List.of(), NameRules.matching(List.of()));
            Map<String, String> expected = settings(config(file, unlisted, Map.of(), rules, true));
            assertThat(settings(config(file, unlisted, stored, new NameRules(List.of(), NameRules.matching(List.of())), true)))
                    .as("seed %d: %s %s %s", seed, file, unlisted, stored).isEqualTo(expected);

            // and it has that without the interceptor too if writes of protected names are rejected
            affected += settings(config(file, unlisted, stored, rules, false)).equals(expected) ? 0 : 1;
            stored.keySet().removeIf(rules::isProtected);
            assertThat(settings(config(file, unlisted, stored, rules, false)))
                    .as("seed %d: %s %s %s", seed, file, unlisted, stored).isEqualTo(expected);
        }
        assertThat(affected).as("runs in which stored values would change a setting").isGreaterThan(RUNS / 10);
    }

    /** @param first of the names to which it may refer */
    private static String expression(Random random, int first) {
        if (first >= NAMES.size()) {
            return "1";
        }
        String name = NAMES.get(first + random.nextInt(NAMES.size() - first));
        return switch (random.nextInt(first < 4 ? 6 : 5)) {
            case 0 -> "1";
            case 1 -> "${" + name + "}";
            case 2 -> "${" + name + ":none}";
            case 3 -> "${" + name + ":" + expression(random, first + 1) + "}";
            case 4 -> "x,${" + name + ":}" + expression(random, first + 1);
            default -> "${p.${" + NAMES.get(6 + random.nextInt(2)) + ":1}:none}";
        };
    }

    private static Map<String, String> settings(SmallRyeConfig config) {
        return SETTINGS.stream()
                .collect(Collectors.toMap(it -> it, it -> String.valueOf(config.getConfigValue(it).getValue())));
    }

    /** As {@link RaftConfigSourceFactory} does it, without a node. */
    private static SmallRyeConfig config(Map<String, String> file, Map<String, String> unlisted, Map<String, String> stored,
            NameRules rules, boolean guarded) {
        ConfigState state = new ConfigState();
        List<Change> changes = new ArrayList<>();
        stored.forEach((name, value) -> changes.add(new Change(name, value, Expectation.none())));
        state.apply(1,
                TransactionCodec.encode(new Transaction(new Transaction.Stamp(1, 10, 1000), "test", null, null, changes)));
        state.publish();
        SecuritySettingsInterceptor security = new SecuritySettingsInterceptor();
        ConfigSourceFactory factory = context -> {
            RaftConfigSource source = new RaftConfigSource(States.seenIn(state), name -> false, name -> false,
                    new CollectionSyntax(name -> false, name -> false, name -> false), 270, true, Runnable::run);
            if (guarded) {
                security.reportsTo(rules);
                security.guardsAgainst(source);
            }
            return List.of(source, source.lastValues());
        };
        SmallRyeConfig config = new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withProfile("prod")
                .withInterceptors(security)
                .withSources(new PropertiesConfigSource(file, "file", 250), unlisted(unlisted))
                .withSources(factory)
                .build();
        SecuritySettingsInterceptor.readAll(config.getPropertyNames().iterator(), config::getConfigValue);
        SETTINGS.forEach(config::getConfigValue);
        assertThat(SETTINGS).allMatch(SecuritySettings::include);
        return config;
    }

    /** As that of Vault. */
    private static ConfigSource unlisted(Map<String, String> values) {
        return new ConfigSource() {
            @Override
            public Set<String> getPropertyNames() {
                return Set.of();
            }

            @Override
            public @Nullable String getValue(String name) {
                return values.get(name);
            }

            @Override
            public String getName() {
                return "unlisted";
            }

            @Override
            public int getOrdinal() {
                return 260;
            }
        };
    }
}
