package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.util.stream.Stream;

/** Why a node refuses a connection. Only the code is sent: a refused node learns nothing else about this one. */
enum HandshakeRefusal {
    PROTOCOL_VERSION(1, "has no protocol version in common with the other node"),
    OTHER_CLUSTER(2, "belongs to another cluster"),
    OTHER_NODE(3, "is not the expected node: an address in the list of members leads to another node"),
    DUPLICATE_NODE_ID(4, "has a node id that another node with another data directory uses"),
    /** Not a failure: of two connections of a pair, the other one is used. */
    ALREADY_CONNECTED(5, "is connected already"),
    SECOND_PROCESS(6,
            "has the node id and the storage id of another process that runs: its data directory was copied. Stop one of "
                    + "the two (after a restart, this may be reported for some seconds)"),
    DIALLED_A_COPY(7, "has dialled a process that a third node refuses, because another process has the same identity"),
    NO_ROOM(8, "is not a member, and the other node accepts no more of these"),
    FEATURE_LEVEL(9, "runs a version that is too old for the feature level of the cluster: update it"),
    /** For a node that is older than the previous release, whatever the level of the cluster. It knows only the code 9. */
    BELOW_OLDEST_LEVEL(9, "runs a version that is too old for a rolling update. Stop all members, and start them with the "
            + "new version and the same data directories"),
    CERTIFICATE(10, "has a certificate that is not for its node id"),
    /** A code of a later version. */
    UNKNOWN(255, "is refused for a reason that only a later version knows");

    final int code;
    /** What is wrong with the refused node: completes a sentence that begins with its node id. */
    final String words;

    HandshakeRefusal(int code, String words) {
        this.code = code;
        this.words = words;
    }

    static HandshakeRefusal of(int code) {
        return Stream.of(values()).filter(refusal -> refusal.code == code).findFirst().orElse(UNKNOWN);
    }
}
