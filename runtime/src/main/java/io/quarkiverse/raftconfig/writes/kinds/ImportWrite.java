package io.quarkiverse.raftconfig.writes.kinds;

import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteKind;
import io.quarkiverse.raftconfig.writes.model.WritePolicy;

/** Makes the changes by which a file differs from the store. */
public final class ImportWrite extends ListedChangesWrite {
    public static final WriteKind KIND = new ImportWrite();

    private ImportWrite() {
        super(WritePolicy.IMPORT);
    }

    /** The store already has what the file has. */
    @Override
    public boolean sendsNothing(Write write) {
        return write.transaction().changes().isEmpty();
    }

    /** An import from an {@link ImportSource} writes some values again, only to mark them. */
    @Override
    public boolean mayRepeatValues() {
        return true;
    }

    /** The exports of earlier versions contain plans. */
    @Override
    public boolean mayListPlans() {
        return true;
    }
}
