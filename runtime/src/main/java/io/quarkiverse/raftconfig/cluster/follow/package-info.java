/**
 * How applications follow a cluster without being members: the algorithm, as a function of time and input. Connections, clocks
 * and threads belong to its host, and {@code ArchitectureTest} keeps them out.
 *
 * <pre>
 *      members            each has a {@link FeedProtocol}, with the state that it has applied
 *      /     \
 *   follower follower     each has a {@link FollowerProtocol}, and a {@link FeedProtocol} if it serves others
 *     |
 *   follower
 * </pre>
 *
 * A node follows one source and serves a limited number of followers. States go down this tree in steps
 * ({@code DeltaEncoder}). Requests ({@link FeedRequest}) and reports ({@link FollowerCensus}) go up. Start reading at
 * {@link FollowerProtocol#step}, and at {@link FeedProtocol#next}.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.follow;

import org.jspecify.annotations.NullMarked;
