package io.quarkiverse.raftconfig.deployment.beans;

import java.util.Set;
import java.util.stream.Stream;

import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.InjectionPointInfo;
import io.quarkus.builder.item.SimpleBuildItem;

/** Lists the beans that have a live scope but keep old values: they are never reloaded, or their results are cached. */
public final class NonReloadableBeansBuildItem extends SimpleBuildItem {
    private final Set<BeanInfo> nonReloadable;
    private final Set<BeanInfo> withKeptResults;
    private final Set<InjectionPointInfo> ofAsynchronousCaches;

    NonReloadableBeansBuildItem(Set<BeanInfo> nonReloadable, Set<BeanInfo> withKeptResults,
            Set<InjectionPointInfo> ofAsynchronousCaches) {
        this.nonReloadable = nonReloadable;
        this.withKeptResults = withKeptResults;
        this.ofAsynchronousCaches = ofAsynchronousCaches;
    }

    /** Whether the setting {@code live} has given {@code bean} its scope, but its instance is never replaced. */
    boolean isNonReloadable(BeanInfo bean) {
        return nonReloadable.contains(bean);
    }

    /** Whether a cache or a framework keeps what a method of {@code bean} has returned, even if it gets a new instance. */
    boolean hasKeptResults(BeanInfo bean) {
        return withKeptResults.contains(bean);
    }

    /** See {@link AsynchronousCaches}. */
    Stream<InjectionPointInfo> pointsOfAsynchronousCaches() {
        return ofAsynchronousCaches.stream();
    }
}
