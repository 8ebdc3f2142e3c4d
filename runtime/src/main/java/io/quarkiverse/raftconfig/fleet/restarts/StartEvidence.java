package io.quarkiverse.raftconfig.fleet.restarts;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.fleet.restarts.RestartProgress.Away;
import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * What the failed starts say about the values of a restart. Each of them stops or delays it, unless it is known to be that of a
 * job. But only one is evidence against the write: that of an instance which has run well without this write, and with all
 * other values.
 */
final class StartEvidence {

    private final RestartGroup group;
    private final StoreKnowledge store;
    private final Probation probation;
    /** The latest first, for each set of profiles. */
    private final List<InstanceStart> failures;

    /** @param ended by this restart. The successor of such an instance is a replica, even if it fails before it shows that */
    StartEvidence(RestartGroup group, StoreKnowledge store, Probation probation, List<Away> ended) {
        this.group = group;
        this.store = store;
        this.probation = probation;
        this.failures = store.failedStarts().stream()
                .filter(it -> it.build().application().equals(group.application()))
                .map(it -> ended.stream().anyMatch(away -> isOfSuccessor(it, away)) ? it.asOfReplica() : it)
                .filter(it -> !it.isOfJob()).toList();
    }

    /** A job may share the slot. It has then begun before the departure, or runs beside the real successor. */
    private boolean isOfSuccessor(InstanceStart start, Away away) {
        return away.hasSlotOf(start.origin()) && start.beganAtMillis() >= away.sinceMillis()
                && group.select(it -> it.isReplica() && away.hasSlotOf(it.origin()) && it.process() != away.process())
                        .isEmpty();
    }

    /** A start that has failed with the values of the restart, or with later ones; null if there is none. */
    @Nullable
    InstanceStart failure(@Nullable Away first) {
        List<InstanceStart> current = failures.stream()
                .filter(it -> it.revision() >= group.revision() || changedSince(it).isEmpty()).toList();
        return Stream.concat(current.stream().filter(it -> first != null && first.hasSlotOf(it.origin())), current.stream())
                .findFirst().orElse(null);
    }

    /**
     * A start that has failed with a value for which {@code instance} waits; null if there is none. The writes since then may
     * be a repair, or may have nothing to do with it. The failed instance finds that out, and not a healthy one.
     */
    @Nullable
    InstanceStart earlierFailure(Instance instance) {
        return failures.stream()
                .filter(it -> it.build().equals(instance.build()) && Probation.isSameRelease(it.origin(), instance.origin()))
                .filter(it -> !changedSince(it).containsAll(instance.oldValues())).findFirst().orElse(null);
    }

    private Set<String> changedSince(InstanceStart start) {
        return store.differingFrom(start.revision(), start.build());
    }

    /**
     * Whether only the write can be to blame if {@code instance} fails to start again. It is healthy, and each other value that
     * it would get has had a good start somewhere.
     */
    boolean isWriteOnlySuspect(Instance instance) {
        Set<String> written = store.writtenIn(group.revision(), instance.build());
        return instance.details() != null && probation.isHealthy(instance) && provenLike(instance)
                .anyMatch(it -> it.knowsAllChanges() && written.containsAll(it.changedSinceStart()));
    }

    /** The properties besides those of the write with whose values {@code instance} would be the first to start. */
    List<String> untriedNames(Instance instance) {
        Set<String> written = store.writtenIn(group.revision(), instance.build());
        return provenLike(instance)
                .map(it -> it.changedSinceStart().stream().filter(name -> !written.contains(name))
                        .limit(InstanceDetails.NAMES_MAX).toList())
                .min(Comparator.comparingInt(List::size)).orElse(List.of());
    }

    private Stream<Instance> provenLike(Instance instance) {
        return group.select(it -> it.details() != null && it.build().equals(instance.build())
                && Probation.isSameRelease(it.origin(), instance.origin()) && probation.isHealthy(it)
                && (it.process() == instance.process() || probation.hasLasted(it))).stream();
    }

    /**
     * Whether {@code failure} is evidence against the write. If the write repeats the values of an earlier failure, the
     * instance has come back without them since.
     */
    boolean blamesWrite(InstanceStart failure, @Nullable Away first) {
        ProcessOrigin origin = failure.origin();
        if (origin == null || failure.outcome() == InstanceStart.Outcome.LOST || usesLaterWrite(failure)) {
            return false;
        } else if (failure.revision() >= group.revision()) {
            return blamesWrite(origin, first);
        }
        return !hasFailedWithoutWrite() && !group.select(it -> it.origin() != null && it.origin().equals(origin.asReplica())
                && it.needsRestart() && it.startRevision() > failure.revision() && isWriteOnlySuspect(it)).isEmpty();
    }

    /** As for a failed start, for an instance that runs with a fault. */
    boolean blamesWrite(Instance broken, @Nullable Away first) {
        return store.writtenAfter(group.revision(), broken.build()).isEmpty() && blamesWrite(broken.origin(), first);
    }

    private boolean blamesWrite(@Nullable ProcessOrigin successor, @Nullable Away first) {
        return first != null && first.isWriteOnlySuspect() && first.hasSlotOf(successor)
                && Probation.isSameRelease(first.origin(), successor) && !hasFailedWithoutWrite();
    }

    private boolean hasFailedWithoutWrite() {
        return failures.stream().anyMatch(it -> it.revision() < group.revision()
                && !Collections.disjoint(changedSince(it), store.writtenIn(group.revision(), it.build())));
    }

    private boolean usesLaterWrite(InstanceStart failure) {
        Set<String> later = store.writtenAfter(group.revision(), failure.build());
        StartInputs inputs = failure.inputs();
        return failure.revision() > group.revision() && (inputs == null ? !later.isEmpty()
                : inputs.changed().stream().anyMatch(it -> later.contains(ParsedName.of(it).withoutProfile())));
    }
}
