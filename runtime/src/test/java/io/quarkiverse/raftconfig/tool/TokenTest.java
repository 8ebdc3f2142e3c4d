package io.quarkiverse.raftconfig.tool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.wire.tls.SharedFollowerToken;

/** The command that makes a follow token from the secret of the nodes. */
class TokenTest {
    private static final String SECRET = "hYq2vC8mZk1R+f0sTQ7xJd5aWn3bLu6e";

    @Test
    void printsTheTokenAndNothingElse() {
        // when a secret is given as a file ends with it
        Ran token = Ran.with(Map.of("QUARKUS_RAFT_CONFIG_PEER_SECRET", SECRET + "\n"), "token");

        // then the output can be used as it is
        assertThat(token.code()).isEqualTo(RaftConfigTool.DONE);
        assertThat(token.out()).isEqualTo(SharedFollowerToken.of(SECRET).text() + System.lineSeparator());
        assertThat(token.err()).isEmpty();
    }

    @Test
    void saysWhereItReadsTheSecret() {
        assertRejected(Ran.of("token"), "QUARKUS_RAFT_CONFIG_PEER_SECRET is not set");
        assertRejected(Ran.of("token", SECRET), "token has no arguments");
        assertRejected(Ran.with(Map.of("QUARKUS_RAFT_CONFIG_PEER_SECRET", SECRET.substring(1)), "token"),
                "QUARKUS_RAFT_CONFIG_PEER_SECRET is too easy to guess");
    }

    private static void assertRejected(Ran token, String message) {
        assertThat(token.code()).isEqualTo(RaftConfigTool.WRONG_ARGUMENTS);
        assertThat(token.out()).isEmpty();
        assertThat(token.err()).contains(message).doesNotContain(SECRET.substring(1));
    }
}
