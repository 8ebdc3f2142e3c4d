/** The side of the algorithm that follows a source. Start reading at {@link FollowerProtocol#step}. */
@NullMarked
package io.quarkiverse.raftconfig.fleet.followers.following;

import org.jspecify.annotations.NullMarked;
