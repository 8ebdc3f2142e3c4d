/**
 * Carries out trials, whose algorithm is in {@code cluster.trial}. Start reading at {@link CoordinatedTrial}, on the member
 * that has the write, and at {@link TrialParticipantHost}, on each node.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.node.trial;

import org.jspecify.annotations.NullMarked;
