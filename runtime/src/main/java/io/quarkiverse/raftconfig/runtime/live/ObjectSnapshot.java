package io.quarkiverse.raftconfig.runtime.live;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkus.arc.ClientProxy;
import io.quarkus.arc.Subclass;

/**
 * What an object has contained at one moment: its fields, and the content of the collections, maps, arrays and owned objects in
 * them. Two snapshots of one object show what was changed in it, and {@link #apply} repeats that on another object.
 */
final class ObjectSnapshot {
    /** Another thread may change a collection while it is copied. */
    private static final int COPIES_MAX = 100;

    private final @Nullable Object object;
    /** By field, key or index. Null if the object is a value, or is shared with other beans. */
    private final @Nullable Map<@Nullable Object, ObjectSnapshot> parts;

    /**
     * One part of three instances, as their creations have left it. These show whether a write has changed it.
     *
     * @param own of the instance that gets the changes
     * @param source of the instance in which they were made
     * @param lasting of the last instance without tried or temporary values. A return to its values is no write
     */
    record Created(@Nullable ObjectSnapshot own, @Nullable ObjectSnapshot source, @Nullable ObjectSnapshot lasting) {
        private Created part(@Nullable Object key) {
            return new Created(partOf(own, key), partOf(source, key), partOf(lasting, key));
        }

        private boolean isWritten() {
            return !haveOneValue(own, source) && !haveOneValue(own, lasting);
        }
    }

    private ObjectSnapshot(@Nullable Object object, @Nullable Map<@Nullable Object, ObjectSnapshot> parts) {
        this.object = object;
        this.parts = parts;
    }

    /** @param isOwned whether the objects of a class belong to {@code root}, so that their fields count */
    static ObjectSnapshot of(Object root, Predicate<Class<?>> isOwned) {
        return of(root, isOwned, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static ObjectSnapshot of(@Nullable Object object, Predicate<Class<?>> isOwned, Set<Object> seen) {
        Map<@Nullable Object, @Nullable Object> content = object == null || object instanceof ClientProxy || !seen.add(object)
                ? null
                : stableContent(object, isOwned);
        if (content == null) {
            return new ObjectSnapshot(object, null);
        }
        Map<@Nullable Object, ObjectSnapshot> parts = new LinkedHashMap<>();
        content.forEach((key, value) -> parts.put(key, of(value, isOwned, seen)));
        return new ObjectSnapshot(object, parts);
    }

    private static @Nullable Map<@Nullable Object, @Nullable Object> stableContent(Object object, Predicate<Class<?>> isOwned) {
        for (int i = 0; i < COPIES_MAX; i++) {
            try {
                return content(object, isOwned);
            } catch (RuntimeException _) {
                // Not every collection throws a ConcurrentModificationException.
                Thread.onSpinWait();
            }
        }
        return null;
    }

    private static @Nullable Map<@Nullable Object, @Nullable Object> content(Object object, Predicate<Class<?>> isOwned) {
        Map<@Nullable Object, @Nullable Object> content = new LinkedHashMap<>();
        Class<?> type = object instanceof Subclass ? object.getClass().getSuperclass() : object.getClass();
        if (isOwned.test(type)) {
            fieldsOf(type).forEach(it -> content.put(it, read(it, object)));
            return content;
        }
        switch (object) {
            case Map<?, ?> map -> map.forEach(content::put);
            // Unlike toArray(), this notices a change by another thread.
            case Collection<?> elements -> elements.forEach(it -> content.put(content.size(), it));
            case Optional<?> optional -> optional.ifPresent(it -> content.put(0, it));
            case Object array when type.isArray() -> {
                for (int i = 0; i < Array.getLength(array); i++) {
                    content.put(i, Array.get(array, i));
                }
            }
            default -> {
                return null;
            }
        }
        return content;
    }

    private static Stream<Field> fieldsOf(Class<?> type) {
        return Stream.<Class<?>> iterate(type, it -> it.getClassLoader() != null, Class::getSuperclass)
                .flatMap(it -> Stream.of(it.getDeclaredFields()))
                .filter(it -> !Modifier.isStatic(it.getModifiers()) && it.trySetAccessible());
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("reading " + field, e);
        }
    }

    /**
     * Repeats on the object of this snapshot what was changed between two snapshots of another one. A field or an entry that a
     * write has changed stays as it is.
     *
     * @param lost gets the reason for each change that is left out, unless a write has clearly replaced it
     */
    @SuppressWarnings("ReferenceEquality")
    void apply(ObjectSnapshot before, ObjectSnapshot after, Created created, Consumer<String> lost) {
        if (object == after.object || parts == null || before.parts == null) {
            return;
        } else if (after.parts == null) {
            lost.accept("the content of a field could not be read");
            return;
        }
        Set<@Nullable Object> keys = new LinkedHashSet<>(before.parts.keySet());
        keys.addAll(after.parts.keySet());
        for (Object key : keys) {
            ObjectSnapshot old = before.parts.get(key);
            ObjectSnapshot changed = after.parts.get(key);
            ObjectSnapshot own = parts.get(key);
            if (old != null && changed != null && old.isOfSameObject(changed)) {
                if (own != null) {
                    own.apply(old, changed, created.part(key), lost);
                }
            } else if (!(object instanceof Collection)) {
                if (!created.part(key).isWritten()) {
                    set(key, changed);
                } else if (own != null && own.lacksValue()) {
                    lost.accept("an object has no equals method, so a write may have changed it");
                }
            }
        }
        if (object instanceof Collection) {
            applyToElements(before.elements(), after.elements(), created, lost);
        }
    }

    /** Whether nothing was changed between the two snapshots. */
    boolean isSameAs(ObjectSnapshot later) {
        Map<@Nullable Object, ObjectSnapshot> others = later.parts;
        return isOfSameObject(later) && (parts == null || (others != null && parts.keySet().equals(others.keySet())
                && parts.entrySet().stream()
                        .allMatch(it -> it.getValue().isSameAs(Objects.requireNonNull(others.get(it.getKey()))))));
    }

    /** Each read of a primitive field may return another box. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isOfSameObject(ObjectSnapshot other) {
        return object == other.object || (parts == null && Objects.equals(object, other.object));
    }

    private static @Nullable ObjectSnapshot partOf(@Nullable ObjectSnapshot whole, @Nullable Object key) {
        return whole == null || whole.parts == null ? null : whole.parts.get(key);
    }

    private static boolean haveOneValue(@Nullable ObjectSnapshot one, @Nullable ObjectSnapshot other) {
        return Objects.equals(one == null ? null : one.value(), other == null ? null : other.value());
    }

    /** Whether it is, or contains, an object that is only equal to itself. */
    private boolean lacksValue() {
        Object value = parts == null ? value() : null;
        return parts != null ? parts.values().stream().anyMatch(ObjectSnapshot::lacksValue)
                : value != null && !(value instanceof Enum) && value.hashCode() == System.identityHashCode(value);
    }

    /** Equal for two objects that were made from the same properties, unless it {@link #lacksValue}. */
    private @Nullable Object value() {
        if (parts != null) {
            Map<@Nullable Object, @Nullable Object> values = new LinkedHashMap<>();
            parts.forEach((key, part) -> values.put(key, part.value()));
            return values;
        }
        return object instanceof Pattern pattern ? List.of(pattern.pattern(), pattern.flags()) : object;
    }

    /** @param part null removes the entry of a map */
    @SuppressWarnings("unchecked")
    private void set(@Nullable Object key, @Nullable ObjectSnapshot part) {
        Object owner = Objects.requireNonNull(object);
        Object value = part == null ? null : part.object;
        if (key instanceof Field field) {
            try {
                field.set(owner, value);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("assigning " + field, e);
            }
        } else if (owner instanceof Map<?, ?> map && part == null) {
            map.remove(key);
        } else if (owner instanceof Map) {
            ((Map<@Nullable Object, @Nullable Object>) owner).put(key, value);
        } else if (key instanceof Integer index) {
            Array.set(owner, index, value);
        }
    }

    @SuppressWarnings("unchecked")
    private void applyToElements(List<@Nullable Object> before, List<@Nullable Object> after, Created created,
            Consumer<String> lost) {
        List<@Nullable Object> own = elements();
        // A bean may have the list of a mapping, which has got these changes already.
        if (before.equals(after) || own.equals(after)) {
            return;
        }
        List<@Nullable Object> removed = without(before, after);
        if (!removed.isEmpty() && (created.isWritten() || !own.containsAll(removed))) {
            // The added elements may be other forms of the removed ones, which the write has revoked.
            lost.accept("elements were removed from a collection that has other values now");
            return;
        }
        Collection<@Nullable Object> target = (Collection<@Nullable Object>) Objects.requireNonNull(object);
        without(removed, without(before, own)).forEach(target::remove);
        target.addAll(without(without(after, before), without(own, before)));
        if (target instanceof List<@Nullable Object> list && own.equals(before)) {
            // The order may have changed too.
            for (int i = 0; i < after.size(); i++) {
                list.set(i, after.get(i));
            }
        }
    }

    private List<@Nullable Object> elements() {
        List<@Nullable Object> elements = new ArrayList<>();
        Objects.requireNonNull(parts).values().forEach(it -> elements.add(it.object));
        return elements;
    }

    /** Each element of {@code others} removes one equal element. */
    private static List<@Nullable Object> without(List<@Nullable Object> elements, List<@Nullable Object> others) {
        List<@Nullable Object> rest = new ArrayList<>(elements);
        others.forEach(rest::remove);
        return rest;
    }
}
