package io.quarkiverse.raftconfig.fleet.trials.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.fleet.checks.CheckingValues;
import io.quarkiverse.raftconfig.fleet.checks.ConnectedFollowers;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.trials.HealthSample;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Reason;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Verdict;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.rejection.CodedViolation;

/** A trial ends in one way, whenever its caller takes it back. */
class CoordinatedTrialTest {
    private static final long PROPOSAL = 7;
    private static final ApplicationBuild BUILD = new ApplicationBuild("shop", "schema");

    @Test
    void aTrialThatIsTakenBackBeforeItsVerdictFails() {
        Member member = new Member();

        member.trial.takeBack();

        assertThat(member.verdict()).isCompletedWithValueMatching(it -> it.reason() == Reason.TAKEN_BACK);
        assertThat(member.failure()).isNotNull().extracting(CoordinatedTrial.Failure::reason).asString().contains("taken back");
        assertThat(member.participant.coordinated(Reason.TAKEN_BACK)).isEqualTo(1);
        assertThat(member.participant.coordinated(Reason.AGREED)).isZero();
    }

    @Test
    void aTrialThatIsTakenBackWhileAllAgreeIsNotReportedAsFailed() throws InterruptedException {
        // given the beat that finds that no application declares the property
        Member undisturbed = new Member();
        undisturbed.runUntilVerdict();

        // when the caller takes the trial back during that beat
        Member member = new Member();
        Thread caller = new Thread(member.trial::takeBack);
        member.duringBeat = () -> {
            if (member.beats == undisturbed.beats) {
                caller.start();
                await().atMost(Duration.ofSeconds(30)).until(() -> caller.getState() == Thread.State.BLOCKED);
            }
        };
        member.runUntilVerdict();
        caller.join();

        // then the value is written, and nobody hears of a failure
        assertThat(member.verdict()).isCompletedWithValueMatching(Verdict::isAgreed);
        assertThat(member.failure()).isNull();
    }

    /** The only one of its cluster. It coordinates the trial of a proposal. */
    private static final class Member {
        final OneThread loop = new OneThread();
        final TrialParticipantHost participant = new TrialParticipantHost("a", 1, loop);
        final CoordinatedTrial trial;
        int beats;
        Runnable duringBeat = () -> {
        };

        Member() {
            participant.runs(new DeclaresNothing());
            BooleanSupplier isOvertaken = () -> {
                beats++;
                duringBeat.run();
                return false;
            };
            FeedFrame.About about = new FeedFrame.About(List.of("shop.price"), "ann", "a", 5_000, PROPOSAL, "");
            trial = new CoordinatedTrial(loop, participant, ConnectedFollowers.NONE, 1, () -> List.of(BUILD),
                    new CoordinatedTrial.Values(about, 1, Bytes.wrap(new byte[1]), List.of(), false, isOvertaken, progress -> {
                    }));
        }

        void runUntilVerdict() {
            while (!verdict().isDone()) {
                loop.runNext();
            }
        }

        CompletableFuture<Verdict> verdict() {
            return trial.verdict().toCompletableFuture();
        }

        CoordinatedTrial.@Nullable Failure failure() {
            return participant.failureOf(PROPOSAL);
        }
    }

    private static final class DeclaresNothing implements CheckingValues {
        @Override
        public ApplicationBuild build() {
            return BUILD;
        }

        @Override
        public CompletionStage<List<CodedViolation>> problems(Transaction values) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public boolean declares(List<String> names) {
            return false;
        }

        @Override
        public CompletionStage<HealthSample> sampleHealth(long now, Phase phase) {
            return CompletableFuture.completedFuture(new HealthSample(now, null, "nothing", false));
        }
    }

    /** Runs its tasks on the thread of the test, in the order in which they came. Each takes 100 ms. */
    private static final class OneThread implements NodeEventLoop {
        private final Queue<Runnable> tasks = new ArrayDeque<>();
        private long nowMillis;

        void runNext() {
            nowMillis += 100;
            tasks.remove().run();
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        @Override
        public Timer schedule(long delayMillis, Runnable task) {
            tasks.add(task);
            return () -> tasks.remove(task);
        }

        @Override
        public long nowMillis() {
            return nowMillis;
        }

        @Override
        public long wallClockMillis() {
            return 0;
        }
    }
}
