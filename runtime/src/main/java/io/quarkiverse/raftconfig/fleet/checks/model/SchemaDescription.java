package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.SourceNames;

/**
 * What one build of an application declares, as {@code GET /schema} shows it.
 *
 * @param deployed what one instance would use if nothing were stored; null if it does not say
 * @param live the parts in the setting {@code live} of the build; null if it does not say
 * @param isPackagedOnly whether the instance has hidden all values in {@code deployed} that were not packaged with it
 */
public record SchemaDescription(List<Declared> declarations, List<Mapping> mappings, @Nullable List<Deployed> deployed,
        @Nullable List<String> live, boolean isPackagedOnly) {
    public SchemaDescription(List<Declared> declarations, List<Mapping> mappings, @Nullable List<Deployed> deployed) {
        this(declarations, mappings, deployed, null, false);
    }

    public SchemaDescription(List<Declared> declarations, List<Mapping> mappings) {
        this(declarations, mappings, null);
    }

    public SchemaDescription with(@Nullable List<Deployed> values) {
        return new SchemaDescription(declarations, mappings, values, live, false);
    }

    public SchemaDescription withLive(@Nullable List<String> parts) {
        return new SchemaDescription(declarations, mappings, deployed, parts, isPackagedOnly);
    }

    /** With the promise that the deployed values were packaged. It is sent only together with {@link #live}. */
    public SchemaDescription asPackagedOnly() {
        return new SchemaDescription(declarations, mappings, deployed, live, true);
    }

    /**
     * The value of an element of {@link #deployed}; null unless it is known to be packaged. Earlier versions also send the
     * values of a mounted file, which may have the name and the ordinal of the packaged one.
     */
    public @Nullable String packagedValue(Deployed element) {
        return isPackagedOnly || SourceNames.isCompiledIn(element.source()) ? element.value() : null;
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
     * @param valueType the same as {@code allowed}, as data; empty if the application runs an earlier version
     */
    public record Declared(String name, String type, String allowed, boolean isOptional, ChangeEffect effect, String declaredBy,
            boolean isSecret, boolean isOtherName, List<String> constraints, List<String> values,
            Map<String, String> valueType) {
        Declared with(Map<String, String> otherValueType) {
            return new Declared(name, type, allowed, isOptional, effect, declaredBy, isSecret, isOtherName, constraints, values,
                    otherValueType);
        }
    }

    public record Mapping(String prefix, String declaredBy) {
    }
}
