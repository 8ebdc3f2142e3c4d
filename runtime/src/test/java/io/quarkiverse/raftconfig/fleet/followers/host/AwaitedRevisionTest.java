package io.quarkiverse.raftconfig.fleet.followers.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Leadership;

class AwaitedRevisionTest {
    @Test
    void theFollowersBelowOneThatHasDiedBeforeTheWriteCountAsLost() {
        // given a follower with two below it, which dies
        FeedProtocol feed = new FeedProtocol(10, null);
        feed.publish(new FeedStatus(new ClusterId(1, 2), new ConfigState().published(), 0, List.of(), List.of(),
                Leadership.UNKNOWN));
        feed.received(0, 1, new FeedFrame.Follow(1, "relay:7431"), FollowerIdentity.PEER);
        feed.received(0, 1, new FeedFrame.Report(3, 0), FollowerIdentity.PEER);
        feed.closed(0, 1);

        // when a later write waits
        CompletableFuture<FeedResponse.Awaited> result = new CompletableFuture<>();
        new AwaitedRevision(feed, 1, 1, 1_000, 5_000, result).completeIfNobodyIsLeft();

        // then
        assertThat(result).isCompletedWithValue(new FeedResponse.Awaited(2, 0, 2));
    }
}
