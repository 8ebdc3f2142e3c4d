package io.quarkiverse.raftconfig.deployment;

import io.quarkus.builder.item.EmptyBuildItem;

/** After this step, at run time, the node has the application's configuration, and its beans can be created. */
public final class NodeConfiguredBuildItem extends EmptyBuildItem {
}
