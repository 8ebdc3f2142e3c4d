package io.quarkiverse.raftconfig.raft;

public record Entry(Position position, Payload payload) {
    /** An estimate of what an entry needs beside its payload, in memory and on the wire. */
    private static final int OVERHEAD_BYTES = 64;

    public Entry {
        if (position.index() == 0) {
            throw new IllegalArgumentException("the first entry of a log has index 1");
        }
    }

    public long index() {
        return position.index();
    }

    public long term() {
        return position.term();
    }

    /** About how many bytes this entry needs in memory or in a message. */
    public int sizeBytes() {
        return switch (payload) {
            case Payload.Command(var bytes) -> OVERHEAD_BYTES + bytes.length();
            case Payload.MembershipChange(var membership) -> OVERHEAD_BYTES + 256 * membership.replicas().size();
            case Payload.NoOp _ -> OVERHEAD_BYTES;
        };
    }
}
