/** A network between replicas that a test can delay and cut. */
@NullMarked
package io.quarkiverse.raftconfig.it.cluster.network;

import org.jspecify.annotations.NullMarked;
