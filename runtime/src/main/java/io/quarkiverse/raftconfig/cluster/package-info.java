/**
 * Group 3 of 6: the Raft node, with its disk and its links. Start reading at
 * {@code node.host.CoreHost.feed}, which gives one input to the algorithm and carries out the effects.
 * <ul>
 * <li>{@code node} hosts the algorithm;
 * <li>{@code ports} has the interfaces through which a node reaches its disk, its peers and its threads;
 * <li>{@code disk} and {@code wire} implement them, with MapDB and with HTTP/2.
 * </ul>
 * {@link TimeLimits} says how long a node waits for others.
 * Only {@code disk} and {@code wire} touch files and sockets, so the same node runs in a process and in a simulation.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster;

import org.jspecify.annotations.NullMarked;
