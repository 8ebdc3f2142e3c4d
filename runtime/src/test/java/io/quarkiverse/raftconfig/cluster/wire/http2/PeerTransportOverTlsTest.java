package io.quarkiverse.raftconfig.cluster.wire.http2;

import org.junit.jupiter.api.Tag;

import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;

/** All that holds for peers in plain text holds with TLS too. */
@Tag("core")
class PeerTransportOverTlsTest extends PeerTransportTest {
    @Override
    PeerSecurity security(String id) {
        return TransportNode.tls(id);
    }
}
