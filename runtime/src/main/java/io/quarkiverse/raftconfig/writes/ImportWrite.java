package io.quarkiverse.raftconfig.writes;

import static io.quarkiverse.raftconfig.writes.WriteRule.APPROVAL;
import static io.quarkiverse.raftconfig.writes.WriteRule.CHECKED;
import static io.quarkiverse.raftconfig.writes.WriteRule.CONDITIONS;
import static io.quarkiverse.raftconfig.writes.WriteRule.DRIFT;
import static io.quarkiverse.raftconfig.writes.WriteRule.IF_MATCH;
import static io.quarkiverse.raftconfig.writes.WriteRule.KNOWN_NAMES;
import static io.quarkiverse.raftconfig.writes.WriteRule.NEW_VALUES;
import static io.quarkiverse.raftconfig.writes.WriteRule.NEXT_START;
import static io.quarkiverse.raftconfig.writes.WriteRule.OTHER_APPLICATIONS;
import static io.quarkiverse.raftconfig.writes.WriteRule.OVERRIDES;
import static io.quarkiverse.raftconfig.writes.WriteRule.PROPOSABLE;
import static io.quarkiverse.raftconfig.writes.WriteRule.READABLE_SECRETS;
import static io.quarkiverse.raftconfig.writes.WriteRule.REMOVALS;
import static io.quarkiverse.raftconfig.writes.WriteRule.REQUIRED_TRIAL;
import static io.quarkiverse.raftconfig.writes.WriteRule.RESERVED_NAMES;
import static io.quarkiverse.raftconfig.writes.WriteRule.SIZE;
import static io.quarkiverse.raftconfig.writes.WriteRule.USED_NAMES;

/** Makes the changes by which a file differs from the store. */
public final class ImportWrite extends ListedChangesWrite {
    public static final WriteKind KIND = new ImportWrite();

    private ImportWrite() {
        super(WritePolicy.of(REQUIRED_TRIAL, APPROVAL, RESERVED_NAMES, IF_MATCH, PROPOSABLE, SIZE, NEW_VALUES, CONDITIONS,
                DRIFT, REMOVALS, NEXT_START, OTHER_APPLICATIONS, OVERRIDES, KNOWN_NAMES, USED_NAMES, READABLE_SECRETS,
                CHECKED));
    }

    /** The store already has what the file has. */
    @Override
    boolean sendsNothing(Write write) {
        return write.transaction().changes().isEmpty();
    }

    @Override
    boolean hasNewValues() {
        return true;
    }
}
