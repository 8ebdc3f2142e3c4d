package io.quarkiverse.raftconfig.deployment;

import java.util.stream.Stream;

import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.Type;

import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/** Converts types of the index to types of the schema. */
final class JandexTypes {
    private JandexTypes() {
    }

    static ValueType valueType(Type type) {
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
    static Stream<ClassInfo> withSuperclasses(ClassInfo type, IndexView index) {
        return Stream.iterate(type, it -> it != null && it.superName() != null, it -> index.getClassByName(it.superName()));
    }
}
