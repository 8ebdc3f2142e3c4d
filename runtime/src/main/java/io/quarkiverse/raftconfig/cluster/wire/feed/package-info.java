/**
 * The links of followers, which have their own port, protocol and loop. Start reading at {@link TcpFeedTransport}.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.wire.feed;

import org.jspecify.annotations.NullMarked;
