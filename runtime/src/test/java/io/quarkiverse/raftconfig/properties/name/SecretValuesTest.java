package io.quarkiverse.raftconfig.properties.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value can make a property secret, or readable, whatever its name suggests. */
class SecretValuesTest {
    private static final String FLAG = "flags.password-reset";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            %orders.quarkus.datasource.jdbc.url | jdbc:postgresql://db/shop?password=x | true
            %orders.quarkus.redis.hosts         | redis://ann:x@cache                  | true
            %orders.quarkus.redis.hosts         | redis://ann@cache                    | false
            %orders.quarkus.redis.hosts         | redis://cache                        | false
            shop.cache                          | redis://ann:x@cache                  | false
            """)
    void aUrlWithAPasswordIsSecretInASettingThatNeedsOpening(String name, String value, boolean isSecret) {
        assertThat(NameRules.DEFAULTS.isSecret(name, value)).isEqualTo(isSecret);
    }

    @ParameterizedTest
    @CsvSource({ "on, false", "25%, false", "'', false", "hunter2, true" })
    void aFlagWithoutTextIsReadableDespiteItsName(String value, boolean isSecret) {
        assertThat(NameRules.DEFAULTS.isSecret(FLAG, value)).isEqualTo(isSecret);
    }

    @Test
    void aSwitchThatIsNotAFlagStaysSecret() {
        assertThat(NameRules.DEFAULTS.isSecret("db.password", "on")).isTrue();
    }

    @Test
    void aFlagIsSecretIfTheOperatorListsItOrTheApplicationDeclaresIt() {
        NameRules listed = new NameRules(null, NameRules.matching(List.of("flags.*")));
        NameRules declared = new NameRules(null, NameRules.SECRET, List.of(), List.of(),
                new DeclaredNames(name -> false, FLAG::equals, null));

        assertThat(listed.isSecret(FLAG, "on")).isTrue();
        assertThat(declared.isSecret(FLAG, "on")).isTrue();
    }

    @Test
    void nodesOfEarlierVersionsMayEncryptMoreNamesUnlessTheOperatorListsTheSecrets() {
        String name = "password.min-length";
        NameRules listed = new NameRules(null, NameRules.matching(List.of("pin")));

        assertThat(NameRules.DEFAULTS.secretRules().getFirst().test(name)).isFalse();
        assertThat(NameRules.DEFAULTS.secretRules()).anyMatch(rule -> rule.test(name));
        assertThat(listed.secretRules()).allMatch(rule -> rule.test("pin")).noneMatch(rule -> rule.test(name));
    }
}
