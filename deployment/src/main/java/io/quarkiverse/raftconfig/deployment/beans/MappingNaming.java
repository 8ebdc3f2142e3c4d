package io.quarkiverse.raftconfig.deployment.beans;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.ConfigMapping.NamingStrategy;
import io.smallrye.config.ConfigMappingInterface;
import io.smallrye.config.ConfigMappingInterface.Property;

/** How the methods of a mapping become names of properties. */
public record MappingNaming(NamingStrategy strategy, boolean beanStyle) {
    public static final MappingNaming DEFAULT = new MappingNaming(NamingStrategy.KEBAB_CASE, false);

    /** A group with an annotation of its own has its own naming. */
    public MappingNaming in(ConfigMappingInterface group) {
        ConfigMapping own = group.getInterfaceType().getAnnotation(ConfigMapping.class);
        return own == null ? this : new MappingNaming(own.namingStrategy(), own.beanStyleGetters());
    }

    public String name(Property property) {
        if (property.hasPropertyName()) {
            return property.getPropertyName();
        }
        String member = property.getMemberName();
        return strategy.apply(beanStyle ? withoutGet(member) : member);
    }

    private static String withoutGet(String getter) {
        int verb = getter.startsWith("get") ? 3 : getter.startsWith("is") ? 2 : 0;
        return verb == 0 || getter.length() == verb ? getter
                : Character.toLowerCase(getter.charAt(verb)) + getter.substring(verb + 1);
    }

    /** By the name of each method of a mapping, the name of its property, or the prefix of its group. */
    static SortedMap<String, String> prefixesByMethod(Class<?> type, String prefix) {
        ConfigMappingInterface root = QuarkusCompat.CURRENT.mapping(type);
        SortedMap<String, String> prefixes = new TreeMap<>();
        for (Property property : root.getProperties()) {
            String method = property.getMethod().getName();
            // A default method with the same name may read any property.
            if (Stream.of(type.getMethods()).noneMatch(it -> it.isDefault() && it.getName().equals(method))) {
                prefixes.put(method, joined(prefix, DEFAULT.in(root).name(property)));
            }
        }
        return prefixes;
    }

    public static String joined(String path, String name) {
        return name.isEmpty() ? path : path.isEmpty() ? name : path + "." + name;
    }
}
