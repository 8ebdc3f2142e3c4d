package io.quarkiverse.raftconfig.api.applications;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;
import io.quarkiverse.raftconfig.api.properties.ValueView;

/**
 * What a build declares.
 *
 * @param live null if the instance does not report it, as is {@code deployed}
 */
public record SchemaView(
        String fingerprint,
        List<Declaration> declarations,
        @Nullable List<String> live,
        List<Mapping> mappings,
        @Nullable String build,
        @Nullable List<Deployed> deployed) {

    public record Declaration(
            String name,
            String type,
            @EvenNull @Nullable String allowed,
            boolean optional,
            String effect,
            String declaredBy,
            boolean secret,
            @IfAny boolean otherName,
            @IfAny Map<String, Object> valueType,
            List<String> constraints,
            List<Map<String, Object>> constraintDetails,
            @IfAny List<String> values) {
    }

    public record Mapping(String prefix, String declaredBy) {
    }

    public record Deployed(String name, @Inline ValueView content, String source, long ordinal) {
    }
}
