/**
 * Asks the applications on all nodes about new values. {@link Applications} lets one instance of each build check them.
 * {@link ConductedTrial} and {@link ParticipantHost} carry out the two sides of a trial, whose algorithm is in {@code trial}.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.node.trial;

import org.jspecify.annotations.NullMarked;
