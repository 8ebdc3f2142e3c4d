package io.quarkiverse.raftconfig.properties.command;

import java.time.Instant;
import java.util.List;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.bytes.StateReader;
import io.quarkiverse.raftconfig.properties.bytes.StateWriter;
import io.quarkiverse.raftconfig.properties.command.Outcome.NotRestored.Reason;

/** The bytes of an {@link Outcome}, with which the leader answers a forwarded write: version, kind, the fields in order. */
public final class OutcomeCodec {
    private static final int VERSION = 3;

    private static final int APPLIED = 1;
    private static final int MISMATCH = 2;
    private static final int KEY_REUSED = 3;
    private static final int KEYS_EXHAUSTED = 4;
    private static final int PART_TAKEN = 5;
    private static final int RESTORED = 6;
    private static final int NOT_RESTORED = 7;
    private static final int ROLLED_BACK = 8;
    private static final int COMPACTED = 9;
    private static final int FORGOTTEN = 10;

    /** Their codes are their places, from 1 on. */
    private static final List<Reason> REASONS = List.of(Reason.NOT_FRESH, Reason.INTERRUPTED, Reason.MALFORMED);

    private OutcomeCodec() {
    }

    public static byte[] encode(Outcome outcome) {
        return StateWriter.toBytes(out -> write(out.u8(VERSION), outcome));
    }

    private static void write(StateWriter out, Outcome outcome) {
        switch (outcome) {
            case Outcome.Applied applied ->
                out.u8(APPLIED).number(applied.revision()).flag(applied.succeeded()).flag(applied.repeated())
                        .all(applied.results(), (to, it) -> to.string(it.name()).flag(it.existed())
                                .optional(it.property(), OutcomeCodec::writeContent));
            case Outcome.Mismatch mismatch -> out.u8(MISMATCH).string(mismatch.name()).number(mismatch.currentRevision());
            case Outcome.KeyReused _ -> out.u8(KEY_REUSED);
            case Outcome.KeysExhausted _ -> out.u8(KEYS_EXHAUSTED);
            case Outcome.PartTaken _ -> out.u8(PART_TAKEN);
            case Outcome.Restored restored -> out.u8(RESTORED).number(restored.revision());
            case Outcome.NotRestored not -> out.u8(NOT_RESTORED).u8(REASONS.indexOf(not.reason()) + 1);
            case Outcome.RolledBack done ->
                out.u8(ROLLED_BACK).number(done.revision()).flag(done.changed()).flag(done.repeated());
            case Outcome.Compacted compacted -> out.u8(COMPACTED).number(compacted.oldestRevision());
            case Outcome.Forgotten _ -> out.u8(FORGOTTEN);
        }
    }

    /** @throws MalformedStateException if these are not the bytes of an outcome, all of them */
    public static Outcome decode(byte[] bytes) {
        return StateReader.read("an outcome", bytes, in -> {
            in.version("outcome", VERSION, VERSION);
            int kind = in.u8();
            return switch (kind) {
                case APPLIED -> {
                    long revision = in.number();
                    boolean succeeded = in.flag();
                    boolean repeated = in.flag();
                    yield new Outcome.Applied(revision, succeeded, in.all(OutcomeCodec::readResult), repeated);
                }
                case MISMATCH -> new Outcome.Mismatch(in.string(), in.number());
                case KEY_REUSED -> new Outcome.KeyReused();
                case KEYS_EXHAUSTED -> new Outcome.KeysExhausted();
                case PART_TAKEN -> new Outcome.PartTaken();
                case RESTORED -> new Outcome.Restored(in.number());
                case NOT_RESTORED -> new Outcome.NotRestored(readReason(in));
                case ROLLED_BACK -> new Outcome.RolledBack(in.number(), in.flag(), in.flag());
                case COMPACTED -> new Outcome.Compacted(in.number());
                case FORGOTTEN -> new Outcome.Forgotten();
                default -> throw new MalformedStateException("no such outcome: " + kind);
            };
        });
    }

    private static Outcome.Result readResult(StateReader in) {
        String name = in.string();
        boolean existed = in.flag();
        return new Outcome.Result(name, in.flag() ? readContent(in, name) : null, existed);
    }

    private static Reason readReason(StateReader in) {
        int code = in.u8();
        if (code == 0 || code > REASONS.size()) {
            throw new MalformedStateException("no such reason: " + code);
        }
        return REASONS.get(code - 1);
    }

    public static void writeProperty(StateWriter out, Property property) {
        out.string(property.name()).field(property, OutcomeCodec::writeContent);
    }

    /** All but the name: the same bytes in an outcome, an image and its history. */
    public static void writeContent(StateWriter out, Property property) {
        out.string(property.value()).number(property.revision()).number(property.createdRevision()).number(property.version())
                .string(property.modifiedBy()).number(property.modifiedAt().toEpochMilli()).nullable(property.comment());
    }

    public static Property readProperty(StateReader in) {
        return readContent(in, in.string());
    }

    public static Property readContent(StateReader in, String name) {
        return new Property(name, in.string(), in.number(), in.number(), in.number(), in.string(),
                Instant.ofEpochMilli(in.number()), in.nullable());
    }
}
