/** Snapshots: start reading at {@link io.quarkiverse.raftconfig.cluster.node.snapshot.NodeSnapshots}. */
@NullMarked
package io.quarkiverse.raftconfig.cluster.node.snapshot;

import org.jspecify.annotations.NullMarked;
