package io.quarkiverse.raftconfig.runtime.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import org.junit.jupiter.api.Test;

class ConstraintDetailsTest {
    @Test
    void aConstraintHasANameAndAttributes() {
        assertThat(ConstraintDetails.of("@Positive")).isEqualTo(Map.of("name", "Positive"));
        assertThat(ConstraintDetails.of("@DecimalMin(inclusive=false, value=0.5)"))
                .isEqualTo(Map.of("name", "DecimalMin", "attributes.inclusive", "false", "attributes.value", "0.5"));
    }

    @Test
    void aRegularExpressionMayLookLikeMoreAttributes() {
        assertThat(ConstraintDetails.of("@Pattern(flags=[DOTALL, COMMENTS], regexp=(a), b=c\n)")).isEqualTo(
                Map.of("name", "Pattern", "attributes.flags", "[DOTALL, COMMENTS]", "attributes.regexp", "(a), b=c\n"));
    }
}
