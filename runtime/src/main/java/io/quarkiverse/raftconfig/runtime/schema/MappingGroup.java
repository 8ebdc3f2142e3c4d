package io.quarkiverse.raftconfig.runtime.schema;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.smallrye.config.ConfigMappings.ConfigClass;

/**
 * Mappings of the application that must be built together: a name below one of them may belong to another.
 *
 * @param prefix the shortest of theirs
 * @param roots as the schema has them, in the order of {@code types}
 * @param rejectsUnknown whether the start fails with a name below them that none of them reads
 */
record MappingGroup(String prefix, List<MappingRoot> roots, List<ConfigClass> types, boolean rejectsUnknown) {

    /** @param validatesUnknown as the application has set it */
    static List<MappingGroup> of(Schema schema, boolean validatesUnknown, ClassLoader application) {
        // SmallRye Config accepts every name if a mapping has no prefix.
        boolean validates = validatesUnknown && schema.mappings().stream().noneMatch(it -> it.prefix().isEmpty());
        List<MappingGroup> groups = new ArrayList<>();
        Map<String, List<MappingRoot>> together = new TreeMap<>();
        for (MappingRoot root : schema.roots()) {
            if (root.isClass() || !validates) {
                groups.add(of(root.prefix(), List.of(root), false, application));
            } else {
                String outermost = schema.mappings().stream().map(MappingRoot::prefix)
                        .filter(it -> ParsedName.isBelow(it, root.prefix())).min(Comparator.comparingInt(String::length))
                        .orElseThrow();
                together.computeIfAbsent(outermost, it -> new ArrayList<>()).add(root);
            }
        }
        together.forEach((prefix, roots) -> groups.add(of(prefix, roots, true, application)));
        return groups;
    }

    private static MappingGroup of(String prefix, List<MappingRoot> roots, boolean rejectsUnknown, ClassLoader application) {
        return new MappingGroup(prefix, roots, roots.stream().map(it -> type(it, application)).toList(), rejectsUnknown);
    }

    private static ConfigClass type(MappingRoot root, ClassLoader application) {
        try {
            return ConfigClass.configClass(Class.forName(root.declaredIn(), false, application), root.prefix());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the application has started with " + root, e);
        }
    }

    boolean declares(PropertyDeclaration place) {
        return roots.stream().anyMatch(root -> root.isClass() ? root.declaredIn().equals(place.declaredIn())
                : place.mapped() && ParsedName.isBelow(root.prefix(), place.name()));
    }

    /** The classes with a prefix of {@code name}, or else all, for people. */
    String owner(String name) {
        List<MappingRoot> around = roots.stream().filter(it -> ParsedName.isBelow(it.prefix(), name)).toList();
        return (around.isEmpty() ? roots : around).stream().map(MappingRoot::declaredIn).distinct()
                .collect(Collectors.joining(" or "));
    }
}
