package io.quarkiverse.raftconfig.cluster.wire.http2;

import static io.quarkiverse.raftconfig.cluster.wire.http2.PeerTransportTest.awaitConnected;
import static io.quarkiverse.raftconfig.cluster.wire.http2.PeerTransportTest.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport.AnswerLostException;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport.NotConnectedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/** What one node asks of another. */
class PeerRequestTest {
    /** Longer than a test waits for an answer. */
    private static final long TIMEOUT_MILLIS = 600_000;
    private static final PeerRequest QUESTION = new PeerRequest.ReadIndex(1000);

    private final List<TransportNode> nodes = new ArrayList<>();
    private final TransportNode a = new TransportNode("a");
    private final TransportNode b = new TransportNode("b");

    @BeforeEach
    void connect() {
        nodes.addAll(List.of(a.open(), b.open()));
        b.connectTo(a);
        awaitConnected(a, b);
    }

    @AfterEach
    void closeAll() {
        nodes.forEach(TransportNode::close);
    }

    @Test
    void isAnsweredInBothDirections() {
        a.answers = (from, request) -> CompletableFuture.completedFuture(new PeerResponse.ReadIndex(11));
        b.answers = (from, request) -> CompletableFuture.completedFuture(new PeerResponse.ReadIndex(22));
        assertThat(join(a.request(b, QUESTION, TIMEOUT_MILLIS))).isEqualTo(new PeerResponse.ReadIndex(22));
        assertThat(join(b.request(a, QUESTION, TIMEOUT_MILLIS))).isEqualTo(new PeerResponse.ReadIndex(11));
    }

    @Test
    void isToldFromOthersThatAreUnderWay() {
        // given a peer that answers each question with its content, in reverse order
        List<Runnable> answers = new CopyOnWriteArrayList<>();
        b.answers = (from, request) -> {
            CompletableFuture<PeerResponse> answer = new CompletableFuture<>();
            answers.add(0,
                    () -> answer.complete(new PeerResponse.ProposalApplied(1, ((PeerRequest.Propose) request).command())));
            return answer;
        };

        // when many are asked at once, one of them long
        List<CompletableFuture<PeerResponse>> asked = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            asked.add(a.request(b, new PeerRequest.Propose(1000, content(i), null), TIMEOUT_MILLIS));
        }
        soon().untilAsserted(() -> assertThat(answers).hasSize(100));
        b.loop.execute(() -> answers.forEach(Runnable::run));

        // then each gets its own answer
        for (int i = 0; i < 100; i++) {
            assertThat(join(asked.get(i))).isEqualTo(new PeerResponse.ProposalApplied(1, content(i)));
        }
    }

    private static Bytes content(int i) {
        byte[] bytes = new byte[i == 50 ? 1_000_000 : 10];
        bytes[0] = (byte) i;
        return Bytes.wrap(bytes);
    }

    @Test
    void aChunkOfASnapshotDelaysNobody() {
        // given a peer that answers questions, and takes its time with snapshots
        List<Object> arrived = new CopyOnWriteArrayList<>();
        b.answers = (from, request) -> {
            if (request instanceof PeerRequest.InstallSnapshot) {
                arrived.addAll(b.messages);
                arrived.add(request);
                return new CompletableFuture<>();
            }
            arrived.add(request);
            return CompletableFuture.completedFuture(new PeerResponse.ReadIndex(22));
        };

        // when a long chunk goes to it, then a question, and a heartbeat
        var chunk = new PeerRequest.InstallSnapshot(5, 3, SnapshotPoint.NONE, 5_000_000, 1, 0, Bytes.wrap(new byte[5_000_000]),
                2);
        var heartbeat = new Message.Heartbeat(a.replica, b.replica, 3, 1, 0);
        CompletableFuture<PeerResponse> answer = a.call(() -> {
            a.transport.request(b.replica.node(), chunk, TIMEOUT_MILLIS);
            CompletableFuture<PeerResponse> asked = a.transport.request(b.replica.node(), QUESTION, TIMEOUT_MILLIS)
                    .toCompletableFuture();
            a.transport.send(heartbeat);
            return asked;
        });

        // then these have come before it, for they are on other streams, and it comes whole
        assertThat(join(answer)).isEqualTo(new PeerResponse.ReadIndex(22));
        soon().until(() -> arrived.contains(chunk));
        assertThat(arrived).containsExactly(QUESTION, heartbeat, chunk);
    }

    @Test
    void failsAsNotSentIfThereIsNoConnection() {
        TransportNode stranger = new TransportNode("c");
        nodes.add(stranger.open());
        assertThatThrownBy(() -> join(a.request(stranger, QUESTION, 1000))).hasCauseInstanceOf(NotConnectedException.class);
    }

    @Test
    void failsAsUnansweredIfNoAnswerComesInTime() {
        b.answers = (from, request) -> new CompletableFuture<>();
        assertThatThrownBy(() -> join(a.request(b, QUESTION, 50))).hasCauseInstanceOf(AnswerLostException.class)
                .hasMessageContaining("within 50 ms");
    }

    @Test
    void failsAsUnansweredIfTheConnectionBreaks() {
        // given a question that is not answered
        CompletableFuture<PeerRequest> asked = new CompletableFuture<>();
        b.answers = (from, request) -> {
            asked.complete(request);
            return new CompletableFuture<>();
        };
        CompletableFuture<PeerResponse> answer = a.request(b, QUESTION, TIMEOUT_MILLIS);
        assertThat(asked.orTimeout(60, TimeUnit.SECONDS).join()).isEqualTo(QUESTION);

        // when the peer is gone
        nodes.remove(b);
        b.close();

        // then the asker does not wait
        assertThatThrownBy(() -> join(answer)).hasCauseInstanceOf(AnswerLostException.class);
    }

    @Test
    void isAnsweredAsUnknownIfThePeerFailsAtIt() {
        b.answers = (from, request) -> CompletableFuture.failedFuture(new IllegalStateException("s3cret"));
        assertThat(join(a.request(b, QUESTION, TIMEOUT_MILLIS))).isInstanceOfSatisfying(PeerResponse.Failed.class, failed -> {
            assertThat(failed.kind()).isEqualTo(RequestFailure.OUTCOME_UNKNOWN);
            assertThat(failed.reason()).doesNotContain("s3cret");
        });
    }

    /** Older versions send one when the time of a call ends while it is being forwarded. */
    @Test
    void aNegativeTimeoutHasNoTimeLeftAndLeavesTheConnectionOpen() {
        // given a peer that keeps one question, and answers others
        CompletableFuture<PeerResponse> kept = new CompletableFuture<>();
        List<PeerRequest> asked = new CopyOnWriteArrayList<>();
        b.answers = (from, request) -> {
            asked.add(request);
            return request.equals(QUESTION) ? kept : CompletableFuture.completedFuture(new PeerResponse.ReadIndex(22));
        };
        CompletableFuture<PeerResponse> first = a.request(b, QUESTION, TIMEOUT_MILLIS);

        // when it is asked with a negative timeout
        CompletableFuture<PeerResponse> second = a.request(b, new PeerRequest.ReadIndex(-1), TIMEOUT_MILLIS);

        // then it hears a question without any time left, and both are answered
        assertThat(join(second)).isEqualTo(new PeerResponse.ReadIndex(22));
        assertThat(asked).containsExactly(QUESTION, new PeerRequest.ReadIndex(0));
        kept.complete(new PeerResponse.ReadIndex(11));
        assertThat(join(first)).isEqualTo(new PeerResponse.ReadIndex(11));
    }

    private static PeerResponse join(CompletableFuture<PeerResponse> answer) {
        return answer.orTimeout(60, TimeUnit.SECONDS).join();
    }
}
