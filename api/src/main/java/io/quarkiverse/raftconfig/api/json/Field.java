package io.quarkiverse.raftconfig.api.json;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/** How one component of a record appears in JSON. */
record Field(String name, Type type, Method accessor, Presence presence, boolean isNullable) {

    enum Presence {
        UNLESS_NULL,
        IF_ANY,
        EVEN_NULL,
        INLINE
    }

    private static final Object[] NO_ARGUMENTS = {};

    private static final ClassValue<List<Field>> OF_RECORD = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (RecordComponent component : type.getRecordComponents()) {
                Named named = component.getAnnotation(Named.class);
                fields.add(new Field(named == null ? component.getName() : named.value(), component.getGenericType(),
                        component.getAccessor(), presenceOf(component),
                        component.getAnnotatedType().isAnnotationPresent(Nullable.class)));
            }
            return List.copyOf(fields);
        }
    };

    /** In the order of their declaration. */
    static List<Field> of(Class<?> record) {
        return OF_RECORD.get(record);
    }

    private static Presence presenceOf(RecordComponent component) {
        if (component.isAnnotationPresent(Inline.class)) {
            return Presence.INLINE;
        } else if (component.isAnnotationPresent(IfAny.class)) {
            return Presence.IF_ANY;
        }
        return component.isAnnotationPresent(EvenNull.class) ? Presence.EVEN_NULL : Presence.UNLESS_NULL;
    }

    Class<?> rawType() {
        return accessor.getReturnType();
    }

    @Nullable
    Object valueIn(Record record) {
        try {
            return accessor.invoke(record, NO_ARGUMENTS);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("reading " + accessor, e);
        }
    }
}
