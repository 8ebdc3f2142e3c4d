package io.quarkiverse.raftconfig.sim;

import io.quarkiverse.raftconfig.properties.state.PublishedState;

/** The store never exceeds its limits, however many nodes and leaders handle the writes. */
final class WithinLimits extends Invariant {
    private final int propertiesMax;

    WithinLimits(int propertiesMax) {
        this.propertiesMax = propertiesMax;
    }

    @Override
    void shown(SimNode node, PublishedState before, PublishedState now) {
        require(now.properties().size() <= propertiesMax,
                () -> node + " shows " + now.properties().size() + " properties, and " + propertiesMax + " are allowed");
    }
}
