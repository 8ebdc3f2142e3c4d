package io.quarkiverse.raftconfig.api.properties;

import java.util.List;

/** The response of {@code GET /diff}. */
public record DiffView(long from, long to, List<ChangeView> changes) {
}
