package io.quarkiverse.raftconfig.api.writes;

import io.quarkiverse.raftconfig.api.json.Inline;

/**
 * The response to a write.
 *
 * @param result a {@link ResultView} for one property, or one of the {@link WriteResults}
 */
public record WriteView(@Inline Record result, @Inline OutcomeView outcome) {
}
