package io.quarkiverse.raftconfig.properties.state;

import static io.quarkiverse.raftconfig.properties.state.TestStore.put;
import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PropertyOwnersTest {
    @ParameterizedTest
    @CsvSource({ "x, ''", "%prod.x, ''", "%orders.x, orders", "%until+20991227T000000Z--orders.x, orders",
            "%until+20991227T000000Z.x, ''", "%proposal-0123456789abcdef--orders.x, orders",
            "%token+0123456789abcdef.orders, orders", "'%a,b.x', ''", "%orders, ''" })
    void aNameBelongsToTheApplicationInItsProfile(String stored, String owner) {
        assertThat(PropertyOwners.of(stored)).isEqualTo(owner);
    }

    @ParameterizedTest
    @CsvSource({ "shop., ''", "%prod., ''", "%orders., orders", "%orders.shop, orders", "'',", "%,", "%orders,",
            "%proposal-0123456789abcdef--orders.," })
    void aPrefixHasAnOwnerIfAllItsNamesHaveTheSame(String prefix, @Nullable String owner) {
        assertThat(PropertyOwners.ofPrefix(prefix)).isEqualTo(owner);
    }

    @Test
    void eachApplicationIsListedOnce() {
        TestStore store = new TestStore();
        store.write(put("x", "1"), put("%prod.x", "1"), put("%orders.x", "1"), put("%orders.y", "1"), put("%orders-eu.x", "1"));
        store.planBegin(60, put("%billing.x", "1"));

        assertThat(PropertyOwners.applicationsIn(store.published().properties())).containsExactly("orders-eu", "orders");
    }
}
