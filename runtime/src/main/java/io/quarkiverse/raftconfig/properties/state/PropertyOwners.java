package io.quarkiverse.raftconfig.properties.state;

import java.util.Collection;
import java.util.NavigableMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.PropertyName;

/**
 * Says who owns a stored name: an application, or {@link #SHARED}. Part of the format.
 *
 * <pre>
 * %orders.x, a plan or proposal for it, a token or webhook of orders    orders
 * x, %prod.x                                                            shared
 * </pre>
 */
public final class PropertyOwners {
    /** The owner of the names that all applications may read. */
    public static final String SHARED = "";

    private PropertyOwners() {
    }

    public static String of(String stored) {
        String name = RecordKind.of(stored).ownedName(stored);
        int dot = name.startsWith("%") ? name.indexOf('.') : -1;
        return dot > 0 && PropertyName.canNameApplication(name.substring(1, dot)) ? name.substring(1, dot) : SHARED;
    }

    public static Set<String> ofAll(Collection<String> stored) {
        return stored.stream().map(PropertyOwners::of).collect(Collectors.toSet());
    }

    /** The owners of the names that an application with these profiles reads. */
    public static Set<String> readWith(Stream<String> profiles) {
        return Stream.concat(Stream.of(SHARED), profiles.filter(PropertyName::canNameApplication)).collect(Collectors.toSet());
    }

    /** The owner of all names that begin with {@code prefix}; null if they may have different ones. */
    public static @Nullable String ofPrefix(String prefix) {
        if (!prefix.startsWith("%")) {
            return prefix.isEmpty() ? null : SHARED;
        }
        int dot = prefix.indexOf('.');
        String example = prefix.substring(0, dot + 1) + "x";
        return dot >= 0 && RecordKind.isProperty(example) ? of(example) : null;
    }

    /** The applications that have properties. Each takes one lookup, however many properties it has. */
    public static Stream<String> applicationsIn(NavigableMap<String, Property> properties) {
        return Stream.iterate(properties.ceilingKey("%"), name -> name != null && name.startsWith("%"),
                name -> properties.higherKey(afterProfileOf(name)))
                .filter(RecordKind::isProperty).map(PropertyOwners::of).filter(it -> !it.equals(SHARED));
    }

    /** {@code %orders/} for {@code %orders.x}: it sorts after all names of that profile, because '/' follows '.'. */
    public static String afterProfileOf(String name) {
        return name.contains(".") ? name.substring(0, name.indexOf('.')) + '/' : name;
    }

    /** Whether {@code stored} begins with {@code prefix}, or is a record for names that do. Progress does not count. */
    static boolean isBelow(String prefix, String stored) {
        RecordKind kind = RecordKind.of(stored);
        return !kind.isProgress(stored) && (stored.startsWith(prefix) || kind.ownedName(stored).startsWith(prefix));
    }

    /** False if the two names belong to different applications. */
    public static boolean mayBeReadTogether(String name, String other) {
        return of(name).equals(SHARED) || of(other).equals(SHARED) || of(name).equals(of(other));
    }
}
