/** The nodes of a store, and the operations of its administrators. */
@NullMarked
package io.quarkiverse.raftconfig.api.cluster;

import org.jspecify.annotations.NullMarked;
