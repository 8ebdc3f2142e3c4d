package io.quarkiverse.raftconfig.deployment.schema;

import java.util.List;

import org.eclipse.microprofile.config.spi.Converter;

import io.quarkiverse.raftconfig.runtime.schema.Declaration;
import io.quarkiverse.raftconfig.runtime.schema.Trait;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkus.builder.item.MultiBuildItem;

/**
 * The properties below a prefix, which an extension reads itself after each change. They are optional and are not secrets.
 * Unlike with a mapping, one invalid value neither prevents a start nor holds back the others.
 */
public final class DeclaredPrefixBuildItem extends MultiBuildItem {
    final Declaration declaration;

    /**
     * @param prefix ends with a dot
     * @param converter checks each value before it is written
     */
    public <T> DeclaredPrefixBuildItem(String prefix, Class<T> type, Class<? extends Converter<T>> converter) {
        declaration = new Declaration(prefix + "*", ValueType.of(type), true, true, converter.getName(), "convert(text)", false,
                converter.getName(), List.of()).with(Trait.NOT_SECRET);
    }
}
