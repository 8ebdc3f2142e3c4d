package io.quarkiverse.raftconfig.deployment.beans;

import java.util.Set;

import io.quarkus.builder.item.SimpleBuildItem;

/** The classes whose objects are replaced with a live bean or mapping. */
public final class OwnedClassesBuildItem extends SimpleBuildItem {
    final Set<String> names;

    OwnedClassesBuildItem(Set<String> names) {
        this.names = names;
    }
}
