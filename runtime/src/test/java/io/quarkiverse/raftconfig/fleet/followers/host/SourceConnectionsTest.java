package io.quarkiverse.raftconfig.fleet.followers.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowInput;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport;
import io.quarkiverse.raftconfig.fleet.previous.OldLinks;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.sim.VirtualTime;

/** What a follower concludes from the bytes of a source. */
class SourceConnectionsTest {
    private static final FeedFrame.Alive FIRST = new FeedFrame.Alive(new ClusterId(1, 2), 7, 0, 9, 0, List.of(), List.of());
    private static final FeedFrame.Part STEP = new FeedFrame.Part(true, Bytes.EMPTY);

    private final VirtualTime time = new VirtualTime();
    private final ScriptedLink link = new ScriptedLink();
    private final List<FollowInput> inputs = new ArrayList<>();
    private final SourceConnections sources = new SourceConnections(new SimLoop(time), new FeedTransport() {
        @Override
        public CompletionStage<Integer> open(Consumer<FeedLink> accepted) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<FeedLink> dial(String address) {
            return CompletableFuture.completedFuture(link);
        }

        @Override
        public CompletionStage<Void> close() {
            throw new UnsupportedOperationException();
        }
    }, inputs::add, (_, _) -> {
    });

    @Test
    void aSourceThatIsTooOldIsLeftWithTheWayOut() {
        // given a link to a source
        sources.carryOut(new FollowEffects(List.of(), List.of(new FollowEffects.Dial(1, "store:7431", false)), List.of(),
                List.of(), List.of(), 0));
        time.passMillis(1);

        // when its sign of life has the version 1
        link.receive(List.of(HexFormat.of().parseHex("00010500000038" + "0000000000000001".repeat(6) + "0".repeat(16))));

        // then
        assertThat(link.isClosed).isTrue();
        assertThat(inputs).endsWith(new FollowInput.Closed(1));
        assertThat(sources.rejection()).contains("too old", "Update the store");
    }

    @Test
    void aSourceThatSendsStepsWithoutIntervalsIsLeft() {
        // given a source that begins like the previous release, when a sign of life after a step has no interval
        dial(1, FIRST, STEP, FIRST);

        // then
        assertThat(link.isClosed).isTrue();
        assertThat(sources.rejection()).contains("too old", "Update the store");
    }

    @Test
    void thePreviousReleaseIsFollowedWhereAnOlderOneHasAnswered() {
        // given an address at which a source was too old
        dial(1, FIRST, STEP, FIRST);

        // when the previous release answers there, and sends two signs of life before it gets the resumption
        dial(2, FIRST, FIRST, STEP, FIRST.after(3_000, null));

        // then
        assertThat(link.isClosed).isFalse();
        assertThat(sources.rejection()).isNull();
    }

    private void dial(long number, FeedFrame... received) {
        link.isClosed = false;
        link.frames = OldLinks.end();
        sources.carryOut(new FollowEffects(List.of(), List.of(new FollowEffects.Dial(number, "store:7431", false)), List.of(),
                List.of(), List.of(), 0));
        time.passMillis(1);
        Stream.of(received).forEach(link::receive);
    }
}
