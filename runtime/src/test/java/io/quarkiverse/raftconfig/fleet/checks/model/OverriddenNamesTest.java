package io.quarkiverse.raftconfig.fleet.checks.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

class OverriddenNamesTest {
    @Test
    void theOneInstanceThatDiffersIsFoundAmongThousands() {
        OverriddenNames all = IntStream.range(1_000, 3_000)
                .mapToObj(it -> OverriddenNames.of("pod-" + it, it == 2_345 ? List.of("region", "key") : List.of("region")))
                .reduce(OverriddenNames.NONE, OverriddenNames::and);

        assertThat(all.nodesThatOverride("%orders.key")).containsExactly("pod-2345");
        assertThat(all.nodesThatOverride("region")).containsExactly("pod-1000", "pod-1001", "pod-1002", "pod-2345");
        assertThat(all.nodesThatOverride("region.name")).isEmpty();
    }

    @Test
    void aListIsOverriddenInBothForms() {
        OverriddenNames names = OverriddenNames.of("pod", List.of("hosts", "ports[0]"));

        assertThat(List.of("hosts[1]", "ports", "ports[0]")).allMatch(it -> !names.nodesThatOverride(it).isEmpty());
        assertThat(names.nodesThatOverride("ports[1]")).isEmpty();
    }
}
