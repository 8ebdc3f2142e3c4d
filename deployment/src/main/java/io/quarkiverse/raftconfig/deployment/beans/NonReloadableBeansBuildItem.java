package io.quarkiverse.raftconfig.deployment.beans;

import java.util.Set;

import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.builder.item.SimpleBuildItem;

/** Lists the beans that have a live scope but keep old values: they are never reloaded, or their results are cached. */
public final class NonReloadableBeansBuildItem extends SimpleBuildItem {
    private final Set<BeanInfo> nonReloadable;
    private final Set<BeanInfo> withKeptResults;

    NonReloadableBeansBuildItem(Set<BeanInfo> nonReloadable, Set<BeanInfo> withKeptResults) {
        this.nonReloadable = nonReloadable;
        this.withKeptResults = withKeptResults;
    }

    /** Whether the setting {@code live} has given {@code bean} its scope, but its instance is never replaced. */
    boolean isNonReloadable(BeanInfo bean) {
        return nonReloadable.contains(bean);
    }

    /** Whether a cache or a framework keeps what a method of {@code bean} has returned, even if it gets a new instance. */
    boolean hasKeptResults(BeanInfo bean) {
        return withKeptResults.contains(bean);
    }
}
