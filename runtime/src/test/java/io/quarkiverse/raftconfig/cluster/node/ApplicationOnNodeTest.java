package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.NodeId;

/** What an application sees, another node can be asked for. */
class ApplicationOnNodeTest {
    private static final PeerRequest.Effective QUESTION = new PeerRequest.Effective(500, 10, "shop.", null, false);
    private static final Bytes PAGE = Bytes.wrap(new byte[] { '{', '}' });

    private final VirtualCluster cluster = VirtualCluster.running(3, 1);
    private final NodeId asked = cluster.leader();
    private final NodeId asker = cluster.follower();

    @Test
    void theApplicationThereAnswers() {
        cluster.node(asked).answerPeers(question -> CompletableFuture.completedFuture(
                question.equals(QUESTION) ? PAGE : Bytes.wrap(new byte[0])));
        assertThat(cluster.get(cluster.node(asker).askApplication(asked, QUESTION))).isEqualTo(PAGE);
    }

    @Test
    void whoCanNotBeAskedIsToldWithTheReason() {
        // there is no answer
        assertThat(failure()).startsWith("CONFLICT").contains("node " + asked + " did not answer", "has no HTTP API");

        // the answer is a failure, or does not come
        cluster.node(asked).answerPeers(question -> CompletableFuture.failedFuture(new IllegalStateException("s3cret")));
        assertThat(failure()).startsWith("CONFLICT").doesNotContain("s3cret");
        cluster.node(asked).answerPeers(question -> new CompletableFuture<>());
        assertThat(failure()).startsWith("CONFLICT").contains("no answer from " + asked);

        // it is not there
        cluster.crash(asked);
        assertThat(failure()).startsWith("CONFLICT").contains("not connected");
    }

    @Test
    void aMemberThatHasLostItsDataDirectoryIsNamed() {
        // given
        cluster.crash(asked);
        cluster.wipe(asked);
        cluster.awaitLeader();

        // when
        cluster.start(asked);
        cluster.await(() -> cluster.node(asker).status().connected().containsKey(asked));

        // then
        assertThat(failure()).startsWith("CONFLICT").contains("came back without its former data directory", "POST /members")
                .doesNotContain("HTTP API");
    }

    private String failure() {
        return cluster.failureText(cluster.node(asker).askApplication(asked, QUESTION));
    }
}
