package io.quarkiverse.raftconfig.deployment.beans;

import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.enterprise.inject.Instance;
import jakarta.inject.Provider;

import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.Type;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.smallrye.config.ConfigMapping;

/** Converts types of the index to types of the schema. */
public final class JandexTypes {
    /** These types read the value at each call (MP Config §5.2). */
    private static final Set<String> LIVE = Set.of(Supplier.class.getName(), Provider.class.getName(),
            Instance.class.getName(), LiveValue.class.getName());

    private JandexTypes() {
    }

    public static ValueType valueType(Type type) {
        return switch (type.kind()) {
            case PARAMETERIZED_TYPE -> new ValueType(type.name().toString(),
                    type.asParameterizedType().arguments().stream().map(JandexTypes::valueType).toList());
            case ARRAY -> {
                ValueType array = valueType(type.asArrayType().constituent());
                for (int i = 0; i < type.asArrayType().dimensions(); i++) {
                    array = array.array();
                }
                yield array;
            }
            case WILDCARD_TYPE -> valueType(type.asWildcardType().extendsBound());
            default -> ValueType.of(type.name().toString());
        };
    }

    /** {@code type} first, and without {@code Object}. */
    public static Stream<ClassInfo> withSuperclasses(ClassInfo type, IndexView index) {
        return Stream.iterate(type, it -> it != null && it.superName() != null, it -> index.getClassByName(it.superName()));
    }

    /** Whether {@code type} is a mapping, or a group that is declared in one. */
    static boolean isOfMapping(@Nullable ClassInfo type, IndexView index) {
        return type != null && type.isInterface() && (type.hasDeclaredAnnotation(ConfigMapping.class)
                || (type.enclosingClass() != null && isOfMapping(index.getClassByName(type.enclosingClass()), index)));
    }

    /** Whether an injection point of this type reads the value at each call. */
    public static boolean isLive(Type type) {
        return LIVE.contains(type.name().toString());
    }
}
