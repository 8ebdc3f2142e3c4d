/**
 * {@link Node} is what members and followers have in common. {@link MemberNode} adds what only a member can do.
 * <p>
 * This package is also the host of the algorithm: {@link RaftNode} runs the core on one thread and carries out its effects
 * through the {@code ports}. Nothing here knows MapDB, Vert.x or Quarkus, so the same node runs in a process and in a
 * simulation.
 * <ul>
 * <li>{@code host} feeds the core, writes to the disk, and applies what is committed;
 * <li>{@code request} brings requests to the leader, and answers them there;
 * <li>{@code membership} founds a cluster, connects to its members, and adds and removes them;
 * <li>{@code snapshot} takes, sends and receives snapshots, and compares the states of the members.
 * </ul>
 * {@code NodeLifecycle} puts them together.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.node;

import org.jspecify.annotations.NullMarked;
