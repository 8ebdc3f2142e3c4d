package io.quarkiverse.raftconfig.properties.command;

import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.bytes.StateReader;
import io.quarkiverse.raftconfig.properties.bytes.StateWriter;
import io.quarkiverse.raftconfig.properties.command.StoredOutcome.Trace;

/** Encodes and decodes a {@link StoredOutcome}, as a part of the state. */
public final class StoredOutcomeCodec {
    private static final int DONE = 1;
    private static final int MISMATCHED = 2;
    private static final int ROLLED_BACK = 3;
    private static final int COMPACTED = 4;

    private StoredOutcomeCodec() {
    }

    public static void write(StateWriter out, StoredOutcome storedOutcome) {
        switch (storedOutcome) {
            case StoredOutcome.Done done -> out.u8(DONE).flag(done.succeeded()).number(done.revision()).all(done.traces(),
                    (to, it) -> to.flag(it.existed()).number(it.createdRevision()).number(it.version()));
            case StoredOutcome.Mismatched not ->
                out.u8(MISMATCHED).flag(not.succeeded()).number(not.mismatched()).number(not.currentRevision());
            case StoredOutcome.RolledBack done -> out.u8(ROLLED_BACK).number(done.revision()).flag(done.changed());
            case StoredOutcome.Compacted compacted -> out.u8(COMPACTED).number(compacted.oldestRevision());
        }
    }

    public static StoredOutcome read(StateReader in) {
        int kind = in.u8();
        return switch (kind) {
            case DONE -> new StoredOutcome.Done(in.flag(), in.number(),
                    in.all(from -> new Trace(from.flag(), from.number(), from.number())));
            case MISMATCHED -> new StoredOutcome.Mismatched(in.flag(), in.count(), in.number());
            case ROLLED_BACK -> new StoredOutcome.RolledBack(in.number(), in.flag());
            case COMPACTED -> new StoredOutcome.Compacted(in.number());
            default -> throw new MalformedStateException("no such memory: " + kind);
        };
    }
}
