package io.quarkiverse.raftconfig.cluster.ask;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.name.PropertyName;

/**
 * The applications that probably run, although no instance is connected. When a member starts or is lost, followers need a
 * moment to dial again. Thread-safe.
 */
final class ExpectedApplications {
    private final long periodMillis;
    /** By the name of an application, or one of its profiles. */
    private final Map<String, Long> untilMillis = new ConcurrentSkipListMap<>();
    private volatile long anyUntilMillis = Long.MIN_VALUE;

    /** @param periodMillis for how long an application is expected */
    ExpectedApplications(long periodMillis) {
        this.periodMillis = periodMillis;
    }

    /** Until it has {@link #caughtUp}, followers may not accept this member. */
    void portOpened() {
        anyUntilMillis = Long.MAX_VALUE;
    }

    /** @param stored the profiles of the stored properties */
    void caughtUp(long now, Stream<String> stored) {
        expect(now, stored.filter(PropertyName::canNameApplication));
        anyUntilMillis = now + periodMillis;
    }

    /** @param builds that have run on a member that is lost, or have followed it */
    void lost(long now, Collection<ApplicationBuild> builds) {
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
