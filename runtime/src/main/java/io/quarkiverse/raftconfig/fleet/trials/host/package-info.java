/**
 * Carries out trials, whose algorithm is in {@code fleet.trials}. Start reading at {@link CoordinatedTrial}, on the member
 * that has the write, and at {@link TrialParticipantHost}, on each node.
 */
@NullMarked
package io.quarkiverse.raftconfig.fleet.trials.host;

import org.jspecify.annotations.NullMarked;
