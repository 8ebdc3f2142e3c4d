package io.quarkiverse.raftconfig.runtime.schema;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.ParsedName.Segment;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;

/**
 * Explains why mappings could not be built, from what they have read. The messages of SmallRye Config are of no use for that:
 * they contain values. The verdict does not depend on this class.
 *
 * @param listed the names that the configuration had
 * @param read the names that the mappings have looked up
 */
record MappingFailure(MappingGroup group, AffectedNames affected, Schema schema, HypotheticalConfig config, Set<String> listed,
        Set<String> read) {

    /**
     * At least one. To be called while the configuration shows the state.
     *
     * @param failure of a build that accepts unknown names; null if that succeeds
     */
    List<CodedViolation> violations(@Nullable RuntimeException failure) {
        List<CodedViolation> found = keysInTwoForms();
        if (found.isEmpty()) {
            found = failure == null ? unread() : missing();
        }
        if (!found.isEmpty()) {
            return found;
        }
        String first = affected.below(group.prefix()).findFirst().orElse(group.prefix());
        return List.of(affected.violation(first, "can't be used by " + group.owner(first) + ": "
                + (failure == null || failure instanceof ConfigValidationException
                        ? "the key of a map has the wrong type, an element does not fit, or a constraint on several "
                                + "properties is violated"
                        : thrownBy(failure))));
    }

    private List<CodedViolation> unread() {
        return affected.below(group.prefix()).filter(it -> listed.contains(it) && !read.contains(it))
                .map(it -> affected.violation(it, "would prevent the start: " + group.owner(it) + " does not read it, and "
                        + "SmallRye Config rejects such names. " + SmallRyeConfig.SMALLRYE_CONFIG_MAPPING_VALIDATE_UNKNOWN
                        + "=false in the application permits it"))
                .toList();
    }

    private List<CodedViolation> missing() {
        return read.stream().filter(this::isRequired).flatMap(name -> missingFor(name).stream()
                .map(it -> ReasonCode.GROUP_INCOMPLETE.of(group.owner(name)).at(PropertyName.printable(it)))).toList();
    }

    private boolean isRequired(String name) {
        return schema.declarationsOf(name).stream().anyMatch(it -> !it.optional()
                && (it.mapped() || group.roots().stream().anyMatch(root -> root.declaredIn().equals(it.declaredIn()))));
    }

    /** {@code name} itself, or what its expression refers to. */
    private List<String> missingFor(String name) {
        ConfigValue value = config.value(name);
        if (value.hasProblems()) {
            List<String> references = config.missingReferences(name);
            List<String> removed = references.stream().filter(affected::isWritten).toList();
            return removed.isEmpty() ? references : removed;
        }
        return value.getValue() == null && listed.stream().noneMatch(it -> it.startsWith(name + "[")) ? List.of(name)
                : List.of();
    }

    /**
     * {@code fees.new}, {@code fees."new"} and {@code fees."new[1]"} are one element. SmallRye Config reads it by one of these
     * names, and rejects the properties with the others.
     */
    private List<CodedViolation> keysInTwoForms() {
        List<CodedViolation> problems = new ArrayList<>();
        Map<String, String> firstByElement = new HashMap<>();
        for (String name : listed) {
            for (Segment segment : ParsedName.of(name).segments()) {
                String first = segment.isInBrackets() ? null
                        : firstByElement.putIfAbsent(name.substring(0, segment.start()) + '"' + key(segment), name);
                boolean isClash = first != null && !ParsedName.isBelow(segment.upToHere(), first)
                        && !(read.contains(first) && read.contains(name));
                if (first != null && isClash && (affected.isWritten(first) || affected.isWritten(name))) {
                    problems.add(affected.isWritten(first) ? inTwoForms(first, name) : inTwoForms(name, first));
                }
            }
        }
        return problems;
    }

    /** An index in quotes only belongs to the key of a single value or a list, not to that of a group. */
    private static String key(Segment segment) {
        boolean isGroup = segment.name().startsWith(".", segment.end());
        return isGroup ? segment.keyOfGroup() : segment.text();
    }

    private CodedViolation inTwoForms(String name, String other) {
        return ReasonCode.PREVENTS_START.of("has the same key as " + PropertyName.printable(other) + ": "
                + group.owner(name) + " would read only one of them. Use the same form in all names, or another key")
                .at(PropertyName.printable(name));
    }

    /** Which class of the application has thrown an exception. A converter or a validator may throw any. */
    private static String thrownBy(RuntimeException failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String type = cause.getClass().getName();
        return Stream.of(cause.getStackTrace()).filter(it -> it.getModuleName() == null).findFirst()
                .map(it -> it.getClassName() + " has thrown " + type).orElse(type);
    }
}
