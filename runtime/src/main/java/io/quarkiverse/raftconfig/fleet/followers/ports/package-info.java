/** The links that the host of followers is given, and the status that a follower shows. */
@NullMarked
package io.quarkiverse.raftconfig.fleet.followers.ports;

import org.jspecify.annotations.NullMarked;
