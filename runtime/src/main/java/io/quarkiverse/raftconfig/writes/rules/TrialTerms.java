package io.quarkiverse.raftconfig.writes.rules;

import java.time.Duration;
import java.util.List;

import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;

/**
 * The settings {@code quarkus.raft-config.trials.*}: what a required trial must be like.
 *
 * @param acceptable the objections that its writer may accept
 */
public record TrialTerms(Duration durationMin, List<ObjectionKind> acceptable) {
    public static final TrialTerms DEFAULTS = new TrialTerms(WriteOptions.TRIAL_MIN, List.of());

    public TrialTerms {
        acceptable = List.copyOf(acceptable);
    }
}
