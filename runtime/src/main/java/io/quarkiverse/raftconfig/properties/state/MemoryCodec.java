package io.quarkiverse.raftconfig.properties.state;

import io.quarkiverse.raftconfig.properties.state.Memory.Trace;

/** The bytes of a {@link Memory}, a part of those of its state. */
final class MemoryCodec {
    private static final int DONE = 1;
    private static final int MISMATCHED = 2;
    private static final int ROLLED_BACK = 3;
    private static final int COMPACTED = 4;

    private MemoryCodec() {
    }

    static void write(StateWriter out, Memory memory) {
        if (memory instanceof Memory.Done done) {
            out.u8(DONE).flag(done.succeeded()).number(done.revision()).all(done.traces(),
                    (to, it) -> to.flag(it.existed()).number(it.createdRevision()).number(it.version()));
        } else if (memory instanceof Memory.Mismatched not) {
            out.u8(MISMATCHED).flag(not.succeeded()).number(not.mismatched()).number(not.currentRevision());
        } else if (memory instanceof Memory.RolledBack done) {
            out.u8(ROLLED_BACK).number(done.revision()).flag(done.changed());
        } else if (memory instanceof Memory.Compacted compacted) {
            out.u8(COMPACTED).number(compacted.oldestRevision());
        } else {
            throw new AssertionError("unhandled memory: " + memory);
        }
    }

    static Memory read(StateReader in) {
        int kind = in.u8();
        return switch (kind) {
            case DONE -> new Memory.Done(in.flag(), in.number(),
                    in.all(from -> new Trace(from.flag(), from.number(), from.number())));
            case MISMATCHED -> new Memory.Mismatched(in.flag(), in.count(), in.number());
            case ROLLED_BACK -> new Memory.RolledBack(in.number(), in.flag());
            case COMPACTED -> new Memory.Compacted(in.number());
            default -> throw new MalformedStateException("no such memory: " + kind);
        };
    }
}
