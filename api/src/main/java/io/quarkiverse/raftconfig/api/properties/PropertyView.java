package io.quarkiverse.raftconfig.api.properties;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;

/** A stored property. */
public record PropertyView(
        String name,
        @EvenNull @Nullable String value,
        @IfAny boolean masked,
        long revision,
        @Inline LastWrite lastWrite,
        @IfAny String importedFrom,
        @Nullable Long proposal,
        @Nullable PlanView planned) implements Valued {

    public PropertyView with(@Nullable Long openProposal, @Nullable PlanView plan) {
        return new PropertyView(name, value, masked, revision, lastWrite, importedFrom, openProposal, plan);
    }

    /** Leaves out what must not get into a log. */
    @Override
    public String toString() {
        return "PropertyView[" + name + "]";
    }

    public record LastWrite(
            long createdRevision,
            long version,
            String modifiedBy,
            String modifiedAt,
            @EvenNull @Nullable String comment) {
    }
}
