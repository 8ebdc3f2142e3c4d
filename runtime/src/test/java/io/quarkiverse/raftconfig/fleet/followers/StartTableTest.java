package io.quarkiverse.raftconfig.fleet.followers;

import static io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome.EXITED;
import static io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome.FAILED;
import static io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome.GOOD;
import static io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome.LOST;
import static io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome.OPEN;
import static io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin.Role;
import io.quarkiverse.raftconfig.fleet.followers.codec.FeedFrameCodec;

/** Which starts count as failed, and what ends that. */
class StartTableTest {
    private static final ApplicationBuild ORDERS = new ApplicationBuild("orders", "1", List.of("orders", "prod"));

    private final StartTable table = new StartTable();
    private long lastId;

    @Test
    void countsTheFailuresSinceTheLastGoodStart() {
        add(ORDERS, 18, FAILED);
        InstanceStart good = add(ORDERS, 19, GOOD);
        InstanceStart first = add(ORDERS, 20, FAILED);
        add(ORDERS, 20, STOPPED);
        InstanceStart second = add(ORDERS, 20, EXITED);
        add(ORDERS, 20, OPEN);

        assertThat(table.failures(0, true)).containsExactly(new FailedStarts(good, List.of(second, first)));
    }

    @Test
    void onlyALaterGoodStartWithTheSameProfilesEndsTheWarning() {
        // given an instance that has started before a failure
        InstanceStart earlier = add(ORDERS, 20, OPEN);
        add(ORDERS, 20, FAILED);

        // when it turns out well, as do instances with older values or other profiles, then the warning stays
        table.add(0, earlier.with(GOOD));
        add(ORDERS, 19, GOOD);
        add(new ApplicationBuild("orders", "1", List.of("orders", "staging")), 21, GOOD);
        assertThat(table.failures(0, true)).hasSize(1);

        // until a later one starts well, of any build
        add(new ApplicationBuild("orders", "2", ORDERS.profiles()), 20, GOOD);
        assertThat(table.failures(0, true)).isEmpty();
    }

    @Test
    void theGoodStartOfAJobEndsOnlyTheFailuresOfJobs() {
        InstanceStart good = add(ORDERS, 19, GOOD);
        addOf(new ProcessOrigin(1, 1, Role.JOB), EXITED);
        InstanceStart ofReplica = addOf(new ProcessOrigin(2, 1, Role.REPLICA), FAILED);

        addOf(new ProcessOrigin(1, 1, Role.JOB), GOOD);

        assertThat(table.failures(0, true)).containsExactly(new FailedStarts(good, List.of(ofReplica)));
    }

    @Test
    void anExpectedStartReachesOtherMembersAndEndsWithAGoodOne() {
        var frame = new FeedFrame.Starts(null,
                List.of(InstanceStart.expected(7, ORDERS, "node", 20, 0, new ProcessOrigin(1, 1, Role.REPLICA))));

        assertThat(FeedFrameCodec.decode(FeedFrameCodec.encode(frame))).isEqualTo(frame);
        frame.others().forEach(it -> table.add(0, it));
        assertThat(table.expected()).hasSize(1);

        add(ORDERS, 20, GOOD);
        assertThat(table.expected()).isEmpty();
    }

    @Test
    void theGoodStartOfAJobDoesNotHideThatOfAReplica() {
        InstanceStart good = add(ORDERS, 19, GOOD);

        addOf(new ProcessOrigin(1, 1, Role.JOB), GOOD);

        assertThat(table.lastGoodOfReplica(ORDERS)).isEqualTo(good);
    }

    @Test
    void aGoodStartEndsTheFailuresOfReplicasWhenItsProcessTurnsOutToBeOne() {
        addOf(new ProcessOrigin(2, 1, Role.REPLICA), FAILED);
        InstanceStart warmingUp = addOf(new ProcessOrigin(1, 1, Role.JOB), GOOD);

        table.add(0, warmingUp.asOfReplica());

        assertThat(table.allFailures(0, true)).isEmpty();
    }

    @Test
    void aReplicaThatFailsBeforeItWaitsForTheExitStaysAReplica() {
        // given a failure that a restart has found to be that of a replica
        ProcessOrigin early = new ProcessOrigin(1, 1, Role.JOB);
        table.add(0, addOf(early, EXITED).asOfReplica());

        // when its supervisor tries more often than the table has room
        for (int i = 0; i <= StartTable.STARTS_MAX; i++) {
            addOf(early, EXITED);
        }

        // then
        assertThat(table.failures(0, true).getFirst().failures()).noneMatch(InstanceStart::isOfJob);
    }

    private InstanceStart addOf(ProcessOrigin origin, Outcome outcome) {
        InstanceStart start = new InstanceStart(++lastId, ORDERS, "node", 20, lastId, 1, outcome).withOrigin(origin);
        table.add(0, start);
        return start;
    }

    @Test
    void aLostInstanceHasTimeToConnectAgain() {
        InstanceStart lost = add(ORDERS, 20, LOST);

        assertThat(table.failures(StartTable.RECONNECT_MILLIS - 1, true)).isEmpty();
        assertThat(table.failures(StartTable.RECONNECT_MILLIS, true)).hasSize(1);

        table.add(0, lost.withLink(2).with(OPEN));
        assertThat(table.failures(StartTable.RECONNECT_MILLIS, true)).isEmpty();
    }

    @Test
    void theOrderOfTheReportsDoesNotMatter() {
        for (int seed = 0; seed < 100; seed++) {
            // given more starts than a table keeps, each with several reports
            Random random = new Random(seed);
            List<InstanceStart> reports = new ArrayList<>();
            for (int id = 0; id < 50; id++) {
                InstanceStart start = new InstanceStart(id, ORDERS, "n", random.nextInt(5), random.nextInt(9), 1, OPEN);
                Outcome last = random.nextInt(40) == 0 ? GOOD : List.of(LOST, STOPPED, FAILED).get(random.nextInt(3));
                reports.addAll(List.of(start, start.with(LOST), start.withLink(2), start.withLink(2).with(last)));
            }
            reports.forEach(it -> table.add(0, it));

            // when another table gets them in another order, then both are equal
            StartTable other = new StartTable();
            Collections.shuffle(reports, random);
            reports.forEach(it -> other.add(0, it));
            assertThat(other.since(0)).as("seed %d", seed).isEqualTo(table.since(0));
            table.clear();
        }
    }

    @Test
    void aCrashLoopKeepsTheGoodStartAndTheLatestFailures() {
        InstanceStart good = add(ORDERS, 19, GOOD);
        IntStream.range(0, 1_000).forEach(i -> add(ORDERS, 20, FAILED));

        assertThat(table.since(0)).hasSize(1 + StartTable.STARTS_MAX).startsWith(good);
        assertThat(table.failures(0, true).getFirst().latest().id()).isEqualTo(lastId);
    }

    @Test
    void memoryIsBoundedAndNoApplicationPushesAnotherOut() {
        InstanceStart failed = add(ORDERS, 1, FAILED);

        IntStream.range(0, 2_000).forEach(i -> add(new ApplicationBuild("billing", "1", List.of("p" + i)), 2, FAILED));
        assertThat(table.since(0)).hasSize(1 + StartTable.GROUPS_OF_APPLICATION_MAX).contains(failed);

        IntStream.range(0, 1_100).forEach(i -> add(new ApplicationBuild("a" + i, "1"), 2, FAILED));
        assertThat(table.since(0)).hasSize(StartTable.GROUPS_MAX);
    }

    private InstanceStart add(ApplicationBuild build, long revision, Outcome outcome) {
        lastId++;
        InstanceStart start = new InstanceStart(lastId, build, "node", revision, lastId, 1, outcome);
        table.add(0, start);
        return start;
    }
}
