package io.quarkiverse.raftconfig.fleet.checks;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.name.PropertyName;

/**
 * The applications that probably run, although no instance is connected. When a member starts or is lost, followers need a
 * moment to dial again. And if a follower moves, its former member may announce that before the new one does. Thread-safe.
 */
final class ExpectedApplications {
    private final long periodMillis;
    private final long moveMillis;
    /** By the name of an application, or one of its profiles. */
    private final Map<String, Long> untilMillis = new ConcurrentSkipListMap<>();
    private final Map<ApplicationBuild, Departure> departures = new ConcurrentSkipListMap<>();
    /** By each build that is announced or has departed, whether only members have had it. */
    private final Map<ApplicationBuild, Boolean> isOnlyOnMembers = new ConcurrentSkipListMap<>();
    private volatile long anyUntilMillis = Long.MIN_VALUE;
    /** Whether another member has said which builds run. */
    private boolean isInformed;

    /** @param isLost whether the member of the build is lost. Otherwise its last instance may just have stopped */
    private record Departure(long untilMillis, boolean isLost) {
    }

    /**
     * @param periodMillis for how long an application is expected
     * @param moveMillis the same, if the member that it has left is still connected
     */
    ExpectedApplications(long periodMillis, long moveMillis) {
        this.periodMillis = periodMillis;
        this.moveMillis = Math.min(periodMillis, moveMillis);
    }

    /** Until it has {@link #caughtUp}, followers may not accept this member. */
    synchronized void portOpened() {
        if (!isInformed) {
            anyUntilMillis = Long.MAX_VALUE;
        }
    }

    /** @param stored the profiles of the stored properties */
    synchronized void caughtUp(long now, Stream<String> stored) {
        if (!isInformed) {
            expect(now, stored.filter(PropertyName::canNameApplication));
            anyUntilMillis = now + periodMillis;
        }
    }

    /**
     * A member that has run for longer knows which builds to expect, so this one no longer waits for any others.
     *
     * @param missing those of them that nobody has announced to this member yet
     */
    synchronized void informed(long now, Stream<ApplicationBuild> missing) {
        if (!isInformed) {
            isInformed = true;
            anyUntilMillis = Long.MIN_VALUE;
            untilMillis.clear();
            missing.forEach(build -> departures.putIfAbsent(build, new Departure(now + periodMillis, false)));
        }
    }

    /** The builds that are announced have changed. */
    synchronized void changed(long now, Set<ApplicationBuild> before, Set<ApplicationBuild> after) {
        // A write that has waited for a build still has to know whether it was lost.
        departures.entrySet().removeIf(it -> after.contains(it.getKey()) || it.getValue().untilMillis + periodMillis < now);
        before.stream().filter(build -> !after.contains(build))
                .forEach(build -> departures.putIfAbsent(build, new Departure(now + moveMillis, false)));
        isOnlyOnMembers.keySet().removeIf(build -> !after.contains(build) && !departures.containsKey(build));
    }

    /** @param isOfMember whether a member runs the build itself, and not one of its followers */
    void announced(ApplicationBuild build, boolean isOfMember) {
        isOnlyOnMembers.merge(build, isOfMember, Boolean::logicalAnd);
    }

    boolean isOnlyOnMembers(ApplicationBuild build) {
        return isOnlyOnMembers.getOrDefault(build, false);
    }

    /** The builds that are not announced, but may be again in a moment. */
    Stream<ApplicationBuild> builds(long now) {
        return departures.entrySet().stream().filter(it -> now < it.getValue().untilMillis && !it.getKey().isUnknown())
                .map(Map.Entry::getKey);
    }

    /** The builds of lost members that were expected at {@code sinceMillis} or later, and have not returned. */
    Stream<ApplicationBuild> lostBuilds(long sinceMillis) {
        return departures.entrySet().stream()
                .filter(it -> it.getValue().isLost && sinceMillis < it.getValue().untilMillis && !it.getKey().isUnknown())
                .map(Map.Entry::getKey);
    }

    /** @param builds that have run on a member that is lost, or have followed it */
    synchronized void lost(long now, Collection<ApplicationBuild> builds) {
        builds.forEach(build -> departures.put(build, new Departure(now + periodMillis, true)));
        expect(now, builds.stream().filter(build -> !build.isUnknown())
                .flatMap(build -> Stream.concat(Stream.of(build.application()),
                        build.profiles().stream().filter(PropertyName::canNameApplication))));
    }

    private void expect(long now, Stream<String> names) {
        untilMillis.values().removeIf(until -> until <= now);
        names.forEach(name -> untilMillis.put(name, now + periodMillis));
    }

    /** Whether any application may still connect, because this member has just started. */
    boolean hasAny(long now) {
        return now < anyUntilMillis;
    }

    boolean has(long now, String application) {
        return hasAny(now) || now < untilMillis.getOrDefault(application, Long.MIN_VALUE);
    }

    /** Those that are known to have run. */
    Stream<String> names(long now) {
        return untilMillis.entrySet().stream().filter(it -> now < it.getValue()).map(Map.Entry::getKey);
    }
}
