/**
 * How applications follow a cluster without being members: the algorithm, as a function of time and input. Connections, clocks
 * and threads belong to its host, and {@code ArchitectureTest} keeps them out.
 *
 * <pre>
 *      members            each has a {@link Serving}, with the state that it has applied
 *      /     \
 *   follower follower     each has a {@link Following}, and a {@link Serving} if it serves others
 *     |
 *   follower
 * </pre>
 *
 * A node follows one source and serves a limited number of followers. States go down this tree in steps
 * ({@code StepWriter}). Requests ({@link Question}) and reports ({@link FollowerCensus}) go up. Start reading at
 * {@link Following#step}, and at {@link Serving#next}.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.follow;

import org.jspecify.annotations.NullMarked;
