/**
 * Group 1 of 6: the Raft algorithm as a pure state machine. {@link RaftCore} turns one {@link Input} into {@link Effects}. No
 * thread, clock, socket, file, logger or CDI bean is reachable from here, so a whole cluster can be run, and re-run from a
 * seed, inside one test; {@code ArchitectureTest} keeps it so.
 * <p>
 * Start reading at {@link RaftCore#step}. {@link Voting} grants votes, {@link Leader} replicates and commits, and
 * {@link MembershipChanges} has joint consensus. The package {@code codec} has the bytes of these types.
 * <p>
 * {@link Follower} is the role of the paper. In all other groups, a follower is a node that is not a member.
 */
@NullMarked
package io.quarkiverse.raftconfig.raft;

import org.jspecify.annotations.NullMarked;
