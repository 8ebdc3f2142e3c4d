/** An application that knows nothing of the store. Only {@code quarkus.raft-config.live=all} makes it live. */
@NullMarked
package io.quarkiverse.raftconfig.it.live;

import org.jspecify.annotations.NullMarked;
