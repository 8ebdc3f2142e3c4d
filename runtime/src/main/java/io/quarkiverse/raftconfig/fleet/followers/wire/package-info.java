/**
 * The links of followers, which have their own port, protocol and loop. Start reading at {@link TcpFeedTransport}.
 */
@NullMarked
package io.quarkiverse.raftconfig.fleet.followers.wire;

import org.jspecify.annotations.NullMarked;
