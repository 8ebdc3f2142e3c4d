package io.quarkiverse.raftconfig.api.applications;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.Inline;
import io.quarkiverse.raftconfig.api.properties.ValueView;

/** The value that an application gets for a name, and its source. */
public sealed interface OriginView {

    OriginView NONE = new None(null, null);

    /** No source has a value, so both fields are null. */
    record None(@EvenNull @Nullable String value, @EvenNull @Nullable String source) implements OriginView {
    }

    /**
     * A source has a value.
     *
     * @param content null if the source is the store
     */
    record Found(
            @EvenNull @Nullable String source,
            long ordinal,
            @Nullable String storedAs,
            @Inline @Nullable ValueView content) implements OriginView {
    }
}
