package io.quarkiverse.raftconfig.raft.codec;

import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;

/**
 * Entries of the log.
 * <p>
 * A later version has written an entry of an unknown type. Without it, this node's state would differ from the others', so
 * it is malformed, and the node stops.
 */
public final class EntryCodec {
    private static final int VERSION = 1;
    private static final int NO_OP = 1;
    private static final int COMMAND = 2;
    private static final int MEMBERSHIP_CHANGE = 3;

    private EntryCodec() {
    }

    public static void write(ByteWriter out, Entry entry) {
        switch (entry.payload()) {
            case Payload.Command(var bytes) -> begin(out, COMMAND, entry).bytes(bytes);
            case Payload.MembershipChange(var membership) ->
                begin(out, MEMBERSHIP_CHANGE, entry).field(membership, MembershipCodec::write);
            case Payload.NoOp _ -> begin(out, NO_OP, entry);
        }
    }

    private static ByteWriter begin(ByteWriter out, int type, Entry entry) {
        return out.u8(VERSION).u8(type).field(entry.position(), FieldCodec::writePosition);
    }

    /** Reads one entry; the reader then continues after it. */
    public static Entry read(ByteReader in) {
        int version = in.u8();
        if (version != VERSION) {
            throw UnknownFormatException.ofVersion("an entry", version, VERSION);
        }
        int type = in.u8();
        Position position = FieldCodec.readPosition(in);
        if (position.index() == 0) {
            throw new MalformedException("an entry with index 0");
        }
        return new Entry(position, readPayload(in, type, position));
    }

    private static Payload readPayload(ByteReader in, int type, Position position) {
        return switch (type) {
            case NO_OP -> Payload.NoOp.INSTANCE;
            case COMMAND -> new Payload.Command(in.bytes());
            case MEMBERSHIP_CHANGE -> new Payload.MembershipChange(MembershipCodec.read(in));
            default -> throw new UnknownFormatException("entry " + position + " is of unknown type " + type
                    + ": a later version of this software wrote it");
        };
    }
}
