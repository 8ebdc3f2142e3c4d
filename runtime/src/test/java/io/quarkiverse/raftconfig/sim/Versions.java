package io.quarkiverse.raftconfig.sim;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * Which node runs which version. In one of four runs some nodes imitate the released version, and any start may update or
 * downgrade a node. At the end the operator updates one node after the other and requests the newest feature level. Until
 * then any node must be able to go back, so nodes store only what the released version reads.
 */
final class Versions extends Invariant {
    private final Simulation simulation;
    private final SimOptions options;
    private final SplittableRandom random;
    private final boolean mixed;
    private final Map<SimNode, Integer> levels = new HashMap<>();
    /** How many requests for the newest level may succeed, or have. */
    private int asked;
    private boolean onlyForwards;
    private boolean retired;

    Versions(Simulation simulation, SimOptions options) {
        this.simulation = simulation;
        this.options = options;
        this.random = options.stream(12);
        this.mixed = options.mixesVersions();
    }

    void begin() {
        if (mixed) {
            askLater();
        }
    }

    /** The level that {@code node} reads after its next start. */
    int next(SimNode node) {
        if (!mixed || asked > 0) {
            levels.put(node, FeatureLevel.NEWEST);
        } else if (!levels.containsKey(node)) {
            // The first founder is of the released version: a cluster founded by newer nodes alone begins at the newest level.
            levels.put(node, node.number() == 0 || random.nextBoolean() ? FeatureLevel.FIRST : FeatureLevel.NEWEST);
        } else if (simulation.commits().committed() > 0 && random.nextInt(3) == 0 && !(onlyForwards && !isReleased(node))) {
            levels.put(node, isReleased(node) ? FeatureLevel.NEWEST : FeatureLevel.FIRST);
            simulation.scenes().count(Scene.VERSION_CHANGED);
        }
        return level(node);
    }

    boolean isReleased(SimNode node) {
        return level(node) == FeatureLevel.FIRST;
    }

    /** Whether {@code node} can't participate until it is started with this version. */
    boolean isTooOld(SimNode node) {
        return asked > 0 && isReleased(node);
    }

    private int level(SimNode node) {
        return levels.getOrDefault(node, FeatureLevel.NEWEST);
    }

    private void askLater() {
        simulation.time().schedule(options.electionTimeoutMillis() * (5_000L + random.nextLong(50_000)), this::act);
    }

    /** From now on nodes are updated only if they have to be. */
    void retire() {
        retired = true;
    }

    private void act() {
        if (retired) {
            return;
        } else if (simulation.commits().committed() == 0) {
            // Nodes that are updated before the founding found a cluster of the newest level.
            askLater();
            return;
        }
        onlyForwards |= random.nextInt(4) == 0;
        SimNode through = simulation.anyNodeUp(random);
        if (through != null && isReleased(through) && onlyForwards) {
            simulation.stop(through, () -> simulation.start(through));
        } else if (through != null && !isReleased(through) && asked == 0) {
            simulation.trace(() -> "asks " + through + " for the newest feature level");
            asked++;
            through.requireLife().node
                    .askLeader(new PeerRequest.RaiseFeatureLevel(options.electionTimeoutMillis() * 5L, FeatureLevel.NEWEST))
                    .whenComplete((done, failure) -> answered(failure));
        }
        askLater();
    }

    @Override
    void persisting(SimNode node, StoreWrite write) {
        if (mixed && asked == 0) {
            write.entries().forEach(ReleasedVersion::requireReads);
        }
    }

    @Override
    void snapshotWritten(SimNode node, SnapshotPoint point, Bytes content) {
        if (mixed && asked == 0) {
            ReleasedVersion.requireReads(point);
            ReleasedVersion.requireReadsImage(content);
        }
    }

    private void answered(@Nullable Throwable failure) {
        if (failure == null) {
            simulation.scenes().count(Scene.FEATURE_LEVEL_RAISED);
            return;
        }
        Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        if (!(cause instanceof RequestFailedException refused)) {
            throw new Violation("KnownOutcome", "who asks for a feature level is told: " + cause);
        } else if (refused.kind() != RequestFailure.OUTCOME_UNKNOWN) {
            asked--;
            simulation.scenes().count(Scene.FEATURE_LEVEL_REFUSED);
        }
    }
}
