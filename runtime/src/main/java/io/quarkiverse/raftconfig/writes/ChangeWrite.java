package io.quarkiverse.raftconfig.writes;

import static io.quarkiverse.raftconfig.writes.WriteRule.APPROVAL;
import static io.quarkiverse.raftconfig.writes.WriteRule.CHECKED;
import static io.quarkiverse.raftconfig.writes.WriteRule.CONDITIONS;
import static io.quarkiverse.raftconfig.writes.WriteRule.IF_MATCH;
import static io.quarkiverse.raftconfig.writes.WriteRule.KEY;
import static io.quarkiverse.raftconfig.writes.WriteRule.KNOWN_NAMES;
import static io.quarkiverse.raftconfig.writes.WriteRule.NEW_VALUES;
import static io.quarkiverse.raftconfig.writes.WriteRule.NEXT_START;
import static io.quarkiverse.raftconfig.writes.WriteRule.OTHER_APPLICATIONS;
import static io.quarkiverse.raftconfig.writes.WriteRule.PLANNABLE;
import static io.quarkiverse.raftconfig.writes.WriteRule.PROPOSABLE;
import static io.quarkiverse.raftconfig.writes.WriteRule.READABLE_SECRETS;
import static io.quarkiverse.raftconfig.writes.WriteRule.REQUIRED_TRIAL;
import static io.quarkiverse.raftconfig.writes.WriteRule.RESERVED_NAMES;
import static io.quarkiverse.raftconfig.writes.WriteRule.REVEALABLE;
import static io.quarkiverse.raftconfig.writes.WriteRule.SIZE;
import static io.quarkiverse.raftconfig.writes.WriteRule.TIMES;
import static io.quarkiverse.raftconfig.writes.WriteRule.TRIABLE;

import io.quarkiverse.raftconfig.properties.state.Outcome;

/** Puts or removes properties, now or later. */
public final class ChangeWrite extends ListedChangesWrite {
    public static final WriteKind KIND = new ChangeWrite();

    private ChangeWrite() {
        super(WritePolicy.of(TIMES, KEY, IF_MATCH, REQUIRED_TRIAL, APPROVAL, RESERVED_NAMES, PROPOSABLE, SIZE, NEW_VALUES,
                CONDITIONS, REVEALABLE, PLANNABLE, NEXT_START, OTHER_APPLICATIONS, KNOWN_NAMES, READABLE_SECRETS, CHECKED,
                TRIABLE));
    }

    /** The command of a plan has compares, which fail if a property has changed since it was encoded. */
    @Override
    boolean isOutdated(Write write, Outcome outcome) {
        return !write.schedule().isNow() && outcome instanceof Outcome.Applied applied && !applied.succeeded();
    }

    @Override
    void checkSizes(Write write, WriteValidator validator) {
        validator.checkSizesOfTransaction(write);
    }

    @Override
    boolean hasNewValues() {
        return true;
    }
}
