package io.quarkiverse.raftconfig.fleet.trials;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame.Step;
import io.quarkiverse.raftconfig.fleet.followers.TrialBranch;
import io.quarkiverse.raftconfig.fleet.followers.TrialBranch.Presence;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally.InstanceResult;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally.Vote;

/**
 * On the coordinator, distinguishes an instance that moves to another member from one that is lost. An instance whose link
 * has closed has no vote, so the step can't end. If the same process does not answer on another link before it would give up
 * the trial itself, it is lost. No other process can take its place.
 */
final class MovingInstances {
    private static final String MOVING = "has lost its link, and may be moving to another member";

    private final TimeLimits limits;
    /** By process, what it has said in the first step. */
    private final Map<Long, TrialBranch> called = new TreeMap<>();
    private final Map<Long, Long> awaySinceMillis = new TreeMap<>();

    MovingInstances(TimeLimits limits) {
        this.limits = limits;
    }

    /** Returns {@code tally} with votes for the instances that are away. */
    TrialTally addTo(long now, Step step, TrialTally tally, List<TrialBranch> branches) {
        Map<Long, TrialBranch> connected = new TreeMap<>();
        Map<Long, Long> away = new TreeMap<>();
        boolean isCountedTwice = false;
        for (TrialBranch branch : branches) {
            if (!branch.readyBuilds().isEmpty()) {
                called.put(branch.process(), branch);
            }
            if (branch.presence() == Presence.AWAY) {
                away.merge(branch.process(), branch.trying(), Math::max);
            } else {
                TrialBranch other = connected.put(branch.process(), branch);
                // Its former member has not reported yet that it has left.
                isCountedTwice |= other != null && (isInTrial(other) || isInTrial(branch));
            }
        }
        away.entrySet().removeIf(it -> !isLost(now, it.getKey()) && hasReturned(connected.get(it.getKey()), it.getValue()));
        awaySinceMillis.keySet().retainAll(away.keySet());
        away.keySet().forEach(process -> awaySinceMillis.putIfAbsent(process, now));

        long count = away.values().stream().mapToLong(trying -> Math.max(1, trying)).sum();
        // In a large deployment, some instances are always being replaced. If the trial can do without them, it does not wait
        // for them.
        boolean areFew = TrialCoordinator.tolerates(step, tally.objected() + tally.lost() + count, tally.asked() + count);
        List<TrialTally> parts = new ArrayList<>(List.of(tally, TrialTally.open(isCountedTwice ? 1 : 0)));
        away.forEach((process, trying) -> parts.add(votes(process, Math.max(1, trying), areFew || isLost(now, process))));
        return TrialTally.sum(parts);
    }

    private static boolean isInTrial(TrialBranch branch) {
        return branch.trying() > 0 || branch.presence() == Presence.ASKED || !branch.readyBuilds().isEmpty();
    }

    /** One that has used the values must still use them. Otherwise it has given up, and may have had a problem meanwhile. */
    private static boolean hasReturned(@Nullable TrialBranch connected, long trying) {
        return connected != null && (trying == 0 || connected.trying() > 0 || connected.presence() == Presence.ASKED);
    }

    private boolean isLost(long now, long process) {
        return now - awaySinceMillis.getOrDefault(process, now) > limits.trialSilenceMillis();
    }

    private TrialTally votes(long process, long instances, boolean isLost) {
        TrialBranch known = called.get(process);
        InstanceResult result = new InstanceResult(known == null ? "" : known.node(),
                known == null ? "an instance" : known.readyBuilds().getFirst().application(), isLost ? Vote.LOST : Vote.OPEN,
                isLost ? DownstreamNode.LOST : MOVING);
        return new TrialTally(isLost ? 0 : instances, 0, 0, isLost ? instances : 0, 0, 0, List.of(), List.of(result));
    }
}
