package io.quarkiverse.raftconfig.cluster.ask;

import java.util.List;

import io.quarkiverse.raftconfig.Refused.Violation;
import io.quarkiverse.raftconfig.cluster.ask.model.Verdicts;

/**
 * What other applications say about a write.
 *
 * @param violations each names the application that rejects it
 */
public record Checked(List<Violation> violations, Verdicts verdicts) {
    public static final Checked BY_NOBODY = new Checked(List.of(), Verdicts.NOT_ASKED);

    public Checked {
        violations = List.copyOf(violations);
    }
}
