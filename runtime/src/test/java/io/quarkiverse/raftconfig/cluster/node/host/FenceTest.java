package io.quarkiverse.raftconfig.cluster.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

/** What is held back until a write is durable. */
class FenceTest {
    private final List<String> sent = new ArrayList<>();
    private final DurabilityFence<String> fence = new DurabilityFence<>(sent::add);

    @Test
    void whatWaitsForADiskLeavesInOrderOnceItsWriteIsDurable() {
        fence.send(List.of("at once"));
        long first = fence.issue();
        fence.send(List.of("a", "b"));
        long second = fence.issue();
        fence.send(List.of("a"));
        assertThat(sent).containsExactly("at once");
        fence.durable(first);
        assertThat(sent).containsExactly("at once", "a", "b");
        fence.durable(second);
        assertThat(sent).containsExactly("at once", "a", "b", "a");
    }

    /** A follower acknowledges the same again with each heartbeat, for as long as its disk hangs. */
    @Test
    void aRepetitionIsNotHeldAgain() {
        long write = fence.issue();
        for (int i = 0; i < 1000; i++) {
            fence.send(List.of("held to 7"));
        }
        fence.durable(write);
        assertThat(sent).containsExactly("held to 7");
    }
}
