package io.quarkiverse.raftconfig.cluster.wire.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.codec.FeedFrameCodec;
import io.quarkiverse.raftconfig.fleet.previous.AnyReleaseTransport;
import io.quarkiverse.raftconfig.fleet.previous.OldLinks;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** A member with members of older versions, which all have the same handshake. */
class OldMembersTest {
    private static final long TIMEOUT_MILLIS = 60_000;
    private static final FeedFrame QUESTION = FeedFrame.Census.EMPTY;
    private static final FeedFrame ANSWER = FeedFrame.Census.of(ApplicationBuild.UNKNOWN, BuildInstances.of(1, 7));

    private final TransportNode own = new TransportNode("a");
    private final TransportNode other = new TransportNode("b").open();
    private final PeerTransport transport = new AnyReleaseTransport(own.transport, own.loop);

    @AfterEach
    void close() {
        own.close();
        other.close();
    }

    @Test
    void thePreviousReleaseIsAskedAndAnsweredInItsEncoding() {
        // given a member that knows each old frame
        connect(OldLinks::decode, OldLinks.encode(ANSWER));
        own.answers = answering(FeedFrameCodec::decode, FeedFrameCodec.encode(ANSWER));

        // when each asks the other, then both can read the answers, also after the roll call that shows its age
        assertThat(List.of(ask(), ask())).containsOnly(new PeerResponse.OfFollowers(FeedFrameCodec.encode(ANSWER)));
        assertThat(other.request(own, new PeerRequest.OfFollowers(OldLinks.encode(QUESTION)), TIMEOUT_MILLIS).join())
                .isEqualTo(new PeerResponse.OfFollowers(OldLinks.encode(ANSWER)));
        assertThat(own.connected).hasSize(1);
    }

    @Test
    void aMemberThatKnowsNoRollCallIsRefusedWithTheWayOut() {
        // given a member that answers a census, but fails at a roll call
        connect(bytes -> OldLinks.decode(bytes) instanceof FeedFrame.Census census ? census : null, OldLinks.encode(ANSWER));

        // when it has been asked anything
        ask();

        // then it is refused, also when it is dialled again
        await().atMost(Duration.ofMillis(TIMEOUT_MILLIS)).untilAsserted(() -> assertThat(own.reasons)
                .anyMatch(it -> it.startsWith("b: refused: it runs a version that is too old for a rolling update. Stop all")));
        assertThat(own.isConnectedWith(other)).isFalse();
        assertThat(own.connected).hasSize(1);
    }

    @Test
    void aLaterReleaseThatKnowsNeitherFormOfAQuestionStays() {
        connect(_ -> null, Bytes.EMPTY);

        assertThat(List.of(ask(), ask())).hasOnlyElementsOfType(PeerResponse.Failed.class);
        assertThat(own.isConnectedWith(other)).isTrue();
    }

    private void connect(Function<Bytes, @Nullable FeedFrame> decoder, Bytes answer) {
        other.answers = answering(decoder, answer);
        own.call(() -> {
            transport.connectTo(new TreeMap<>(Map.of(other.replica.node(), other.address())));
            return transport.start(new PeerTransport.Local(own.replica, null, false, FeatureLevel.NEWEST), own);
        }).toCompletableFuture().join();
        await().atMost(Duration.ofMillis(TIMEOUT_MILLIS)).until(() -> own.isConnectedWith(other) && other.isConnectedWith(own));
    }

    private static BiFunction<ReplicaId, PeerRequest, CompletionStage<PeerResponse>> answering(
            Function<Bytes, @Nullable FeedFrame> decoder, Bytes answer) {
        return (_, request) -> decoder.apply(((PeerRequest.OfFollowers) request).message()) == null
                ? CompletableFuture.failedFuture(
                        new RequestFailedException(RequestFailure.CONFLICT, "this version does not know the question"))
                : CompletableFuture.completedFuture(new PeerResponse.OfFollowers(answer));
    }

    private PeerResponse ask() {
        PeerRequest question = new PeerRequest.OfFollowers(FeedFrameCodec.encode(QUESTION));
        return own.call(() -> transport.request(other.replica.node(), question, TIMEOUT_MILLIS)).toCompletableFuture().join();
    }
}
