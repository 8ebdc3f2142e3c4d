/** Makes the steps of a restart on a member, and carries its roll calls to the members and their followers. */
@NullMarked
package io.quarkiverse.raftconfig.fleet.restarts.host;

import org.jspecify.annotations.NullMarked;
