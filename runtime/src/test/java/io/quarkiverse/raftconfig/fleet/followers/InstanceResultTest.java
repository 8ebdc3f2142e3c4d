package io.quarkiverse.raftconfig.fleet.followers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.followers.TrialTally.InstanceResult;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally.Vote;

/** What people read about a trial that has failed. */
class InstanceResultTest {
    @Test
    void aReasonNamesTheInstanceIfThereIsOne() {
        assertThat(new InstanceResult("b", "shop", Vote.LOST, "has disappeared").shown()).isEqualTo("shop b: has disappeared");
        assertThat(new InstanceResult("", "shop", Vote.LOST, "has no instance").shown()).isEqualTo("shop: has no instance");
        assertThat(new InstanceResult("", "", Vote.LOST, "the node was paused").shown()).isEqualTo("the node was paused");
    }
}
