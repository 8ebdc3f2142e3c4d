package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import jakarta.validation.constraints.Max;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/** An instance reports the values that were stored without its check, and that it would have rejected. */
class InvalidStoredValuesTest {
    private static final PropertyDeclaration DISCOUNT = new PropertyDeclaration("discount", ValueType.of(int.class), false,
            true, Prices.class.getName(), "discount", false, null, List.of("@Max(100)"));

    private final Installation installation = new Installation(Safeguard.DIRECT);

    static class Prices {
        @Max(100)
        int discount;
    }

    @Test
    void aValueThatBreaksAConstraintIsReportedUntilItIsCorrected() {
        // given a value that was stored while the service hung
        WiredNode orders = installation.startOrders(DISCOUNT);
        assertThat(orders.condition().failed()).isEmpty();
        orders.hang();
        write(put("%orders.discount", 500));

        // then it is reported with its place
        assertThat(orders.condition().rejectedNames()).hasSize(1).allSatisfy((reader, names) -> {
            assertThat(reader.place()).contains("Prices");
            assertThat(reader.reason()).contains("the stored value of %orders.discount is invalid", "@Max(value=100)")
                    .doesNotContain("500");
            assertThat(names).containsExactly("discount");
        });

        write(put("%orders.discount", 50));
        assertThat(orders.condition().failed()).isEmpty();
    }

    @Test
    void onlyTheValueThatTheApplicationGetsCounts() {
        write(put("discount", 500));
        write(put("%billing.discount", 500));
        write(put("%orders.discount", 5));
        WiredNode orders = installation.startOrders(DISCOUNT);

        assertThat(orders.condition().failed()).isEmpty();
    }

    @Test
    void aSecretOfTheWrongTypeIsReportedWithoutItsValue() {
        WiredNode orders = installation.startOrders(DISCOUNT);
        orders.hang();
        write(put("%orders.discount", "canary").query("secret", true));

        assertThat(orders.condition().failed().toString()).contains("%orders.discount is invalid").doesNotContain("canary");
    }

    private void write(Exchange put) {
        installation.json(installation.leader(), put);
        installation.time().passMillis(100);
    }
}
