/** Clusters with a bad network or wrong clocks, and the checks of what their clients see. */
@NullMarked
package io.quarkiverse.raftconfig.it.cluster.faults;

import org.jspecify.annotations.NullMarked;
