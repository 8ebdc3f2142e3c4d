package io.quarkiverse.raftconfig.properties.state;

import static io.quarkiverse.raftconfig.properties.state.TestStore.second;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Property;

/** Nodes of different versions compare these digests, so they must never change. */
class StateHashTest {
    @Test
    void theDigestOfAPropertyStaysTheSame() {
        Property property = new Property("fee", "5", 3, 1, 2, "ann", second(1), "why");

        assertThat(StateHash.of(property)).isEqualTo(0xC4F76C31934127B0L);
    }
}
