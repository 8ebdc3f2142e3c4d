package io.quarkiverse.raftconfig.cluster.node.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrame;
import io.quarkiverse.raftconfig.cluster.follow.FeedProtocol;
import io.quarkiverse.raftconfig.cluster.follow.FeedStatus;
import io.quarkiverse.raftconfig.cluster.follow.FeedTiming;
import io.quarkiverse.raftconfig.cluster.follow.FrameFragmenter;
import io.quarkiverse.raftconfig.cluster.ports.FeedLink;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.sim.VirtualTime;

/** What a node announces about its followers. Other members send their checks where a build is announced. */
class FeedServerTest {
    private final VirtualTime time = new VirtualTime();
    private final SimLoop loop = new SimLoop(time);
    private final FeedProtocol feedProtocol = new FeedProtocol(2, null);
    private final FeedServer server = new FeedServer(loop, feedProtocol, (link, ask) -> {
    });

    @Test
    void theBuildOfTheLastFollowerIsWithdrawnWhenThatFollowerHangs() {
        // given a node with one follower
        List<Set<ApplicationBuild>> announced = new ArrayList<>();
        server.onNewBuilds(() -> announced.add(server.builds()));
        feedProtocol.publish(
                new FeedStatus(new ClusterId(1, 1), new ConfigState().published(), loop.nowMillis(), List.of(), List.of()));
        Link link = new Link();
        server.accept(link);
        link.receive(new FeedFrame.Follow(1, null));

        // when the follower is silent until the node closes its link
        time.passUntil(() -> link.isClosed, 2 * FeedTiming.AGE_MILLIS_MAX);

        // then
        assertThat(link.isClosed).isTrue();
        assertThat(announced).containsExactly(Set.of(), Set.of(ApplicationBuild.UNKNOWN), Set.of());
    }

    private static final class Link implements FeedLink {
        private @Nullable Listener listener;
        private boolean isClosed;

        void receive(FeedFrame frame) {
            FrameFragmenter.of(frame).forEach(Objects.requireNonNull(listener)::received);
        }

        @Override
        public void listen(Listener newListener) {
            listener = newListener;
        }

        @Override
        public void send(byte[] frame) {
            // The follower hangs.
        }

        @Override
        public boolean isFull() {
            return false;
        }

        @Override
        public boolean mayServe() {
            return false;
        }

        @Override
        public @Nullable String name() {
            return null;
        }

        @Override
        public String host() {
            return "orders-1";
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
