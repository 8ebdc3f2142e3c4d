package io.quarkiverse.raftconfig.cluster.wire.http2;

import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;

/** What becomes of requests and responses between nodes that are written to bytes and read again. */
public final class OnTheWire {
    private OnTheWire() {
    }

    /** @throws IllegalStateException if this version does not know what it has written */
    public static PeerRequest read(PeerRequest request) {
        ByteWriter out = new ByteWriter();
        PeerRequestCodec.write(out, request);
        PeerRequest read = PeerRequestCodec.readRequest(new ByteReader(out.toArray()));
        if (read == null) {
            throw new IllegalStateException("unknown to who has written it: " + request);
        }
        return read;
    }

    /** @throws IllegalStateException if this version does not know what it has written */
    public static PeerResponse read(PeerResponse response) {
        ByteWriter out = new ByteWriter();
        PeerRequestCodec.write(out, response);
        PeerResponse read = PeerRequestCodec.readResponse(new ByteReader(out.toArray()));
        if (read == null) {
            throw new IllegalStateException("unknown to who has written it: " + response);
        }
        return read;
    }
}
