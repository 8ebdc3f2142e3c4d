package io.quarkiverse.raftconfig.fleet.trials;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame.Step;
import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally;
import io.quarkiverse.raftconfig.fleet.trials.Traffic.Harm;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Verdict;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;
import io.quarkiverse.raftconfig.raft.Bytes;

/** One trial on instances with {@link Traffic}, with the real coordinator and votes, but without a network. */
final class TrafficTrial {
    private static final ApplicationBuild SHOP = new ApplicationBuild("shop", "1");

    int instances = 1;
    int requestsASecond = 20;
    long seconds = 20;
    long uptimeSeconds = 600;
    Harm harm = Harm.NONE;
    /** For how long an instance uses the value before it is harmed. */
    long harmlessSeconds;
    /** Whether the harm hits all instances when the trial begins, whatever value they use. */
    boolean hasOtherCause;
    List<ObjectionKind> accepted = List.of();
    /** What the instances have said at each beat of the last run. */
    final List<TrialTally> tallies = new ArrayList<>();

    Verdict run(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Traffic> traffic = Traffic.of(instances, random, requestsASecond, uptimeSeconds * 1_000, harm);
        List<TrialTarget> targets = new ArrayList<>();
        for (int i = 0; i < instances; i++) {
            targets.add(new TrialTarget(new LocalInstance("shop-" + i, SHOP, i), true, accepted, TimeLimits.PRODUCTION));
        }
        TrialCoordinator coordinator = new TrialCoordinator(0, seed, 1, Bytes.wrap(new byte[1]), List.of(),
                new FeedFrame.About(List.of("x"), "ann", "a", seconds * 1_000, 0, ""), false, TimeLimits.PRODUCTION);
        tallies.clear();
        for (long now = 0; coordinator.verdict() == null; now += TrialCoordinator.BEAT_MILLIS) {
            Step step = coordinator.step();
            List<TrialTally> votes = new ArrayList<>();
            for (int i = 0; i < instances; i++) {
                votes.add(vote(now, step, targets.get(i), traffic.get(i)));
            }
            tallies.add(TrialTally.sum(votes));
            if (coordinator.next(now, tallies.getLast()).step() != step) {
                for (int i = 0; i < instances; i++) {
                    advance(now, coordinator.step(), i == 0, targets.get(i), traffic.get(i));
                }
            }
        }
        return Objects.requireNonNull(coordinator.verdict());
    }

    private static TrialTally vote(long now, Step step, TrialTarget target, Traffic traffic) {
        traffic.runUntil(now);
        if (now % 1_000 == 0) {
            target.sampled(now,
                    traffic.sample(now, target.isTrying() ? Phase.TRYING : step == Step.CALL ? Phase.BEFORE : Phase.WATCHING));
        }
        return step == Step.CALL ? target.readiness()
                : target.isTrying() || step == Step.ALL ? target.opinion(now) : target.withoutValues();
    }

    private void advance(long now, Step step, boolean isFirst, TrialTarget target, Traffic traffic) {
        if (step == Step.ONE) {
            target.watches();
        }
        if (hasOtherCause) {
            traffic.isHarmedFrom(now);
        }
        if (!target.isTrying() && (isFirst || step == Step.ALL)) {
            target.begin(now);
            traffic.getsValue(now);
            traffic.isHarmedFrom(now + harmlessSeconds * 1_000);
        }
    }
}
