package io.quarkiverse.raftconfig.properties.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Feature flags are recognized by their name and the form of their value. */
class FeatureFlagsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            flags.checkout         | ''       | checkout
            %orders.flags.checkout | %orders. | checkout
            flags."new.checkout"   | ''       | new.checkout
            """)
    void theKeyOfAFlagHasNoProfileAndNoQuotes(String name, String profile, String key) {
        assertThat(FeatureFlags.isName(name)).isTrue();
        assertThat(FeatureFlags.profileOf(name)).isEqualTo(profile);
        assertThat(FeatureFlags.keyOf(name)).isEqualTo(key);
    }

    @ParameterizedTest
    @ValueSource(strings = { "flags", "flagship.name", "shop.flags.checkout", "%flags.checkout" })
    void namesOutsideOfThePrefixAreNotFlags(String name) {
        assertThat(FeatureFlags.isName(name)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({ "true, true", "ON, true", "' yes ', true", "False, false", "off, false", "no, false", "1,", "50%," })
    void aSwitchIsOneOfSixWordsInAnyCase(String value, @Nullable Boolean isOn) {
        assertThat(FeatureFlags.isOn(value)).isEqualTo(isOn);
    }

    @ParameterizedTest
    @CsvSource({ "0%, 0", "0.01%, 1", ".5%, 50", "'12,5 %', 1250", "' 100% ', 10000" })
    void aShareCountsHundredthsOfAPercent(String value, int share) {
        assertThat(FeatureFlags.share(value)).isEqualTo(share);
    }

    @ParameterizedTest
    @ValueSource(strings = { "-1%", "100.01%", "0.001%", "1,000%" })
    void aPercentageOutOfRangeOrWithThreeDecimalsHasNoShare(String value) {
        assertThat(FeatureFlags.percent(value)).isNotNull();
        assertThat(FeatureFlags.share(value)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = { "50", "101%", "maybe", "{\"state\":1}", "{\"variants\":{\"on\":true}}", "\"state\" \"variants\"" })
    void otherValuesAreNotFlags(String value) {
        assertThat(FeatureFlags.isValue(value)).isFalse();
        assertThat(FeatureFlags.isValueWithoutText(value)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            off                                                   | true  | true
            25%                                                   | true  | true
            {"state":"ENABLED","variants":{"a":true,"b":false}}   | true  | true
            {"state":"ENABLED","variants":{"a":1,"b":-2.5e3}}     | false | true
            {"state":"ENABLED","variants":{"a":1,"b":"password"}} | false | false
            """)
    void theVariantsDecideWhetherAFlagIsBooleanOrHasText(String flag, boolean isBoolean, boolean isWithoutText) {
        assertThat(FeatureFlags.isValue(flag)).isTrue();
        assertThat(FeatureFlags.isBoolean(flag)).isEqualTo(isBoolean);
        assertThat(FeatureFlags.isValueWithoutText(flag)).isEqualTo(isWithoutText);
    }

    @Test
    void aMistypedFlagGetsASuggestionWithItsOwnProfile() {
        Stream<String> stored = Stream.of("chekout", "%billing.flags.checkout", "flags.search");

        assertThat(FeatureFlags.nearest("%orders.flags.chekout", stored)).isEqualTo("%orders.flags.checkout");
    }

    @Test
    void aKeyThatExistsGetsNoSuggestion() {
        assertThat(FeatureFlags.nearest("flags.checkout", Stream.of("flags.checkouts", "%orders.flags.checkout"))).isNull();
    }
}
