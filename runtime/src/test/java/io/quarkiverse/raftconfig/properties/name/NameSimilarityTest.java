package io.quarkiverse.raftconfig.properties.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which name is suggested for a mistyped one. */
class NameSimilarityTest {
    @ParameterizedTest
    @CsvSource({ "fee, fee, 0", "fee, fees, 1", "fee, tee, 1", "fee, xfee, 1", "form, from, 2", "kitten, sitting, 3",
            "'', fee, 3" })
    void theDistanceCountsAddedRemovedAndReplacedLetters(String one, String other, int distance) {
        assertThat(NameSimilarity.between(one, other, 3)).isEqualTo(distance);
        assertThat(NameSimilarity.between(other, one, 3)).isEqualTo(distance);
    }

    @Test
    void aDistanceAboveTheLimitIsReportedAsAboveIt() {
        assertThat(NameSimilarity.between("abcdef", "uvwxyz", 2)).isGreaterThan(2);
    }

    @ParameterizedTest
    @CsvSource({ "fee, fees, false", "rate, rates, true", "timeout, timeuot, false", "discount, discuont, true",
            "discount, discounted, true", "shop.discount.percent, shop.discuont.procent, false" })
    void aNameMayHaveOneTypoForFourLettersAndAtMostTwo(String name, String known, boolean isSuggested) {
        assertThat(NameSimilarity.nearest(name, Stream.of(known), it -> true)).isEqualTo(isSuggested ? known : null);
    }

    @Test
    void theNearestNameWinsAndThenTheFirstInTheAlphabet() {
        Stream<String> known = Stream.of("shop.bats", "shop.rates", "shop.late");

        assertThat(NameSimilarity.nearest("shop.rate", known, it -> true)).isEqualTo("shop.late");
    }

    @Test
    void theNameItselfWildcardsAndHiddenNamesAreNotSuggested() {
        Stream<String> known = Stream.of("shop.rate", "shop.rat*", "shop.rates");

        assertThat(NameSimilarity.nearest("shop.rate", known, it -> !it.equals("shop.rates"))).isNull();
    }
}
