/** Replicas that are killed while clients write. */
@NullMarked
package io.quarkiverse.raftconfig.it.cluster.crashes;

import org.jspecify.annotations.NullMarked;
