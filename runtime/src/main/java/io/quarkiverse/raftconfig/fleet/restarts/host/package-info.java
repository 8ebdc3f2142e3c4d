/** Carries the roll calls of a restart to the members and their followers. */
@NullMarked
package io.quarkiverse.raftconfig.fleet.restarts.host;

import org.jspecify.annotations.NullMarked;
