package io.quarkiverse.raftconfig.writes;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.secrets.Encryption;
import io.quarkiverse.raftconfig.properties.state.ClearState;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.Outcome;
import io.quarkiverse.raftconfig.properties.state.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StampedCommand;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.VisibleState;

/**
 * The state against which a write is checked and encoded.
 *
 * @param now as far as this node knows the clocks
 */
record Basis(PublishedState stored, Encryption encryption, Clocks now) {
    VisibleState visible() {
        return stored.visible();
    }

    /** May be a later state, so what is encoded from it must expect that its properties are unchanged. */
    ClearState clear() {
        return encryption.clear(stored);
    }

    /** The outcome of {@code command} if it were applied next. Times are those of this node. */
    Outcome preview(StampedCommand command) {
        return ConfigState.preview(stored,
                command.stamped(new Transaction.Stamp(now.logMillis(), 0, 0).showing(now.wall().toEpochMilli())));
    }

    /** Expects that the property {@code name} is still as it is here. */
    Expectation unchanged(String name) {
        Property present = stored.find(name);
        return present == null ? Expectation.absent() : Expectation.revision(present.revision());
    }

    Basis asOf(long revision) {
        return new Basis(stored.asOf(revision), encryption, now);
    }
}
