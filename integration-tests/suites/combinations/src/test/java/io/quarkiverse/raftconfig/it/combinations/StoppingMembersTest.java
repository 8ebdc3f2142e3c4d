package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerWritePolicy;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.writes.CheckedFollowersWrites;

/** What a write says if members stop. {@code RollingRestartsTest} has the restarts that change no result. */
class StoppingMembersTest {
    private final Installation installation = new Installation(Safeguard.DIRECT);

    @Test
    void withoutALeaderTheWriteDoesNotBlameTheService() {
        // given a service that has left its member, because that has no majority
        WiredNode member = installation.member();
        List<WiredNode> others = installation.nodes().stream().filter(it -> !it.id().equals(member.id())).toList();
        installation.startOrdersAt(member);
        others.forEach(installation::crash);
        installation.time().passMillis(30_000);

        Answer answer = installation.send(member, put("%orders.shop.limit", 7).query("unchecked", "reject"));

        assertThat(answer.toString()).contains("503", "no-leader").doesNotContain("unchecked");
    }

    @Test
    void aWriteThatAFollowerSendsAgainIsChecked() {
        // given a write whose first member has stopped, and which orders can't use
        installation.startOrders();
        WiredNode member = installation.member();
        byte[] write = CommandCodec
                .encode(new Transaction("f/job", null, "key", List.of(new Change("shop.limit", "banana", Expectation.none()))));

        var copy = new CheckedFollowersWrites(List.of("shop."), member.client()::writer, member.node()::state).accepted("f",
                write, FollowerWritePolicy.Purpose.COPY, true, FeedRequest.Write.NOT_CHECKED, 5_000);

        assertThatThrownBy(() -> installation.get(copy)).hasCauseInstanceOf(OutcomeUnknown.class)
                .hasMessageContaining("this member rejects the write");
    }

    @Test
    void aTrialWhoseMemberStopsCanBeRepeatedAtOnce() {
        // given a running trial
        installation.startOrders();
        WiredNode member = installation.member();
        var trial = put("shop.limit", 7).query("trial", "10s").send(member.api(), installation.time()).answer();
        installation.time().passMillis(4_000);

        // when its member stops, then the response asks the client to send it again
        member.client().endWatchesAndTrials();
        assertThat(installation.get(trial).toString()).contains("503", "the member that coordinates the trial stops");

        // and another member makes the write
        Answer again = installation.send(installation.leader(), put("shop.limit", 7).query("trial", "10s"));
        assertThat(again.status()).isEqualTo(201);
    }

}
