package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.raft.Leadership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** What the health checks of a follower know about the leader, and how soon. {@code FollowersIT} has real processes. */
class LeaderOfFollowersTest {
    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode first = installation.leader();
    private final WiredNode source = installation.member();

    @Test
    void theHolderOfATokenKnowsTheLeader() {
        WiredNode orders = installation.startOrdersWithItsToken(frame -> {
        });

        assertThat(leadership(orders)).isEqualTo(new Leadership(new NodeId(first.id()), leadership(first).term(), 3, 3));
    }

    @Test
    void aFollowerNamesTheNextLeaderWithinTwoSeconds() {
        WiredNode orders = installation.startOrdersAt(source);

        installation.crash(first);
        installation.time().passMillis(2_000);

        assertThat(leadership(orders)).isEqualTo(leadership(source));
        assertThat(leadership(orders).leader()).isNotNull().isNotEqualTo(new NodeId(first.id()));
    }

    @Test
    void aFollowerNamesNoLeaderWithoutAMajority() {
        // given a follower of the member that will be left
        List<WiredNode> others = installation.nodes().stream().filter(it -> !it.id().equals(source.id())).toList();
        WiredNode orders = installation.startOrdersAt(source);

        // when the others are killed
        others.forEach(installation::crash);
        installation.time().passMillis(2_000);

        // then it names no leader, although its values still count as confirmed
        assertThat(orders.node().status().caughtUp()).isTrue();
        assertThat(leadership(orders)).isEqualTo(new Leadership(null, leadership(source).term(), 3, 1));
    }

    @Test
    void aFollowerOfASilentSourceKnowsNothingOnceItsValuesAreNotConfirmed() {
        WiredNode orders = installation.startOrdersAt(source);

        // The link stays open.
        installation.crash(source);
        installation.time().passMillis(FeedTiming.AGE_MILLIS_MAX + 1);

        assertThat(leadership(orders)).isEqualTo(Leadership.UNKNOWN);
    }

    private static Leadership leadership(WiredNode node) {
        return node.node().status().leadership();
    }
}
