/**
 * How values are tried before they are written: the algorithm, as a function of time and input. Connections, clocks and threads
 * belong to its host, and {@code ArchitectureTest} keeps them out.
 *
 * <pre>
 *         {@link TrialCoordinator}        on the member that has the write: which step is next, and when to give up
 *              │ Try  ↑ Tried
 *         {@link TrialParticipant}        on each node: its application, and the nodes below it
 *          /        \
 *   participant   participant
 * </pre>
 *
 * Nothing is stored before all have agreed. A node uses the new values only as long as it hears {@link FeedFrame.Try} again and
 * again. So a crash, a restart and the end of the coordinator all end the trial, and nobody has to remember it. A follower that
 * only moves to another member goes on: {@link MovingInstances} recognizes its process.
 */
@NullMarked
package io.quarkiverse.raftconfig.fleet.trials;

import org.jspecify.annotations.NullMarked;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
