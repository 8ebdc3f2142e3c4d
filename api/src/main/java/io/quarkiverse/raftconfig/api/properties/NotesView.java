package io.quarkiverse.raftconfig.api.properties;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;

/**
 * What a new value takes the place of.
 *
 * @param didYouMean a flag with a similar name
 */
public record NotesView(@IfAny List<Replaced> replaces, @Nullable String didYouMean, @IfAny List<Hidden> hides) {

    public static final NotesView NONE = new NotesView(List.of(), null, List.of());

    /** A deployed value. */
    public record Replaced(String application, @Inline ValueView content, String source, boolean override) {
    }

    /** A shared value. */
    public record Hidden(String name, @Inline ValueView content) {
    }
}
