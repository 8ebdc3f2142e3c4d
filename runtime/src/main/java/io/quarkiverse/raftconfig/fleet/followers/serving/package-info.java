/** The side of the algorithm that serves followers. Start reading at {@link FeedProtocol#next}. */
@NullMarked
package io.quarkiverse.raftconfig.fleet.followers.serving;

import org.jspecify.annotations.NullMarked;
