package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * What one build of an application declares, as {@code GET /schema} shows it.
 *
 * @param deployed what one instance would use if nothing were stored; null if it does not say. Only the values that were
 *        packaged with it are shown
 * @param live the parts in the setting {@code live} of the build; null unless it is for another node
 */
public record SchemaDescription(List<Declared> declarations, List<Mapping> mappings, @Nullable List<Deployed> deployed,
        @Nullable List<String> live) {

    public SchemaDescription(List<Declared> declarations, List<Mapping> mappings) {
        this(declarations, mappings, null, null);
    }

    public SchemaDescription with(@Nullable List<Deployed> values) {
        return new SchemaDescription(declarations, mappings, values, live);
    }

    public SchemaDescription withLive(List<String> parts) {
        return new SchemaDescription(declarations, mappings, deployed, parts);
    }

    /** @param value null if it is hidden. So is one that is too long to be sent */
    public record Deployed(String name, @Nullable String value, String source, int ordinal) {

        public Deployed {
            value = value == null || value.length() > ApplicationCodec.TEXT_LENGTH_MAX ? null : value;
        }
    }

    /**
     * @param allowed describes the valid values
     * @param values all valid values, if there are only a few
     * @param isOtherName whether lists for people show another name of the same setting
     * @param valueType the same as {@code allowed}, as data
     */
    public record Declared(String name, String type, String allowed, boolean isOptional, ChangeEffect effect, String declaredBy,
            boolean isSecret, boolean isOtherName, List<String> constraints, List<String> values,
            Map<String, String> valueType) {
        public Declared with(Map<String, String> otherValueType) {
            return new Declared(name, type, allowed, isOptional, effect, declaredBy, isSecret, isOtherName, constraints, values,
                    otherValueType);
        }
    }

    public record Mapping(String prefix, String declaredBy) {
    }
}
