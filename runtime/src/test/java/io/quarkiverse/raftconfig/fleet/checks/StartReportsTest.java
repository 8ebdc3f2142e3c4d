package io.quarkiverse.raftconfig.fleet.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.sim.VirtualTime;

/** How a member passes starts on, and when it does not show a failure. */
class StartReportsTest {
    private static final ApplicationBuild ORDERS = new ApplicationBuild("orders", "1");

    private final VirtualTime time = new VirtualTime();
    private final SimLoop loop = new SimLoop(time);
    private final SortedSet<ApplicationBuild> running = new TreeSet<>();
    private boolean isSilent;
    private int sent;
    private final StartReports reports = new StartReports((members, message, timeoutMillis) -> {
        sent++;
        return CompletableFuture.completedFuture(isSilent ? List.of() : List.of(message));
    }, loop, () -> running);

    @Test
    void aReportIsPassedOnOnce() {
        reports.connected(Set.of(new NodeId("b")));

        add(1, Outcome.FAILED);
        add(1, Outcome.FAILED);
        time.passMillis(60_000);

        assertThat(sent).isOne();
    }

    @Test
    void aLostInstanceMayFollowAMemberThatDoesNotAnswer() {
        // given a member that knows nothing of starts
        isSilent = true;
        reports.connected(Set.of(new NodeId("b")));

        // then only what an instance has reported itself counts
        add(1, Outcome.LOST);
        add(2, Outcome.FAILED);
        time.passMillis(60_000);
        assertThat(reports.failures().getFirst().failures()).extracting(InstanceStart::id).containsExactly(2L);

        // until that member is updated
        isSilent = false;
        time.passMillis(10_000);
        assertThat(reports.failures().getFirst().failures()).hasSize(2);
    }

    @Test
    void onlyAnApplicationWithoutInstancesIsForgottenAfterADay() {
        running.add(ORDERS);
        add(1, Outcome.FAILED);

        time.passMillis(TimeUnit.HOURS.toMillis(25));
        assertThat(reports.failures()).hasSize(1);

        running.clear();
        assertThat(reports.failures()).isEmpty();
    }

    private void add(long id, Outcome outcome) {
        var _ = reports.add(List.of(new InstanceStart(id, ORDERS, "node", 20, loop.wallClockMillis(), 1, outcome)));
    }
}
