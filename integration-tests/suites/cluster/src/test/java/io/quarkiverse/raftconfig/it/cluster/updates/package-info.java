/** Rolling updates from a released version to this one, and back. */
@NullMarked
package io.quarkiverse.raftconfig.it.cluster.updates;

import org.jspecify.annotations.NullMarked;
