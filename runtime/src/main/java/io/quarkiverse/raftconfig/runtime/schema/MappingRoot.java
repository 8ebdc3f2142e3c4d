package io.quarkiverse.raftconfig.runtime.schema;

import java.util.List;

import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * The prefix of a {@code @ConfigMapping}, or of a class with {@code @ConfigProperties}. The application does not start if there
 * is a property below the prefix of a mapping that no mapping contains.
 *
 * @param declaredIn the binary name of the interface or class
 * @param isClass whether it has {@code @ConfigProperties}
 * @param constrained the names of lists, maps and groups with a constraint that may depend on everything in them, such as
 *        {@code @Size}
 */
public record MappingRoot(String prefix, String declaredIn, boolean isClass, List<String> constrained) {
    public MappingRoot {
        constrained = List.copyOf(constrained);
    }

    public MappingRoot(String prefix, String declaredIn) {
        this(prefix, declaredIn, false, List.of());
    }

    /** As SmallRye Config finds unknown names. */
    boolean contains(String name) {
        return !prefix.isEmpty() && ParsedName.isBelow(prefix, name);
    }
}
