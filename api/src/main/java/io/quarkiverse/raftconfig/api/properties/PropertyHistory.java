package io.quarkiverse.raftconfig.api.properties;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.Page;
import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;

/** The response of {@code GET /properties/{name}/history}. */
public record PropertyHistory(
        String name,
        long revision,
        long oldestRevision,
        List<Entry> revisions,
        @IfAny List<Long> tried,
        @Nullable String next,
        @Nullable PlanView planned,
        @Nullable Long proposal) implements Page<PropertyHistory.Entry> {

    @Override
    public List<Entry> entries() {
        return revisions;
    }

    public record Entry(
            @Inline RevisionView.Head head,
            String type,
            @EvenNull @Nullable String value,
            @EvenNull @Nullable String old,
            @IfAny boolean masked,
            @IfAny boolean oldMasked,
            @IfAny boolean revealed,
            @IfAny boolean byLeader) {

        public ChangeView changeOf(String name) {
            return new ChangeView(name, type, null, value, old, masked, oldMasked, revealed, null, null);
        }

        /** Leaves out what must not get into a log. */
        @Override
        public String toString() {
            return "Entry";
        }
    }
}
