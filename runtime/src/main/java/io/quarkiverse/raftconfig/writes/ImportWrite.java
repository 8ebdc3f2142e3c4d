package io.quarkiverse.raftconfig.writes;

/** Makes the changes by which a file differs from the store. */
public final class ImportWrite extends ListedChangesWrite {
    public static final WriteKind KIND = new ImportWrite();

    private ImportWrite() {
        super(WritePolicy.IMPORT);
    }

    /** The store already has what the file has. */
    @Override
    boolean sendsNothing(Write write) {
        return write.transaction().changes().isEmpty();
    }

    /** An import from an {@link ImportSource} writes some values again, only to mark them. */
    @Override
    boolean mayRepeatValues() {
        return true;
    }

    /** The exports of earlier versions contain plans. */
    @Override
    boolean mayListPlans() {
        return true;
    }
}
