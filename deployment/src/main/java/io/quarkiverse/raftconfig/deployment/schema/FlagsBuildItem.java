package io.quarkiverse.raftconfig.deployment.schema;

import java.util.List;

import org.eclipse.microprofile.config.spi.Converter;

import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.runtime.schema.Declaration;
import io.quarkiverse.raftconfig.runtime.schema.Trait;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkus.builder.item.SimpleBuildItem;

/**
 * How feature flags are checked. Their extension reads each one by itself. So unlike with a mapping, an invalid value neither
 * prevents a start nor holds back the others.
 */
public final class FlagsBuildItem extends SimpleBuildItem {

    private final Declaration declaration;

    /** @param converter checks each value before it is written */
    public <T> FlagsBuildItem(Class<T> type, Class<? extends Converter<T>> converter) {
        declaration = new Declaration(FeatureFlags.PREFIX + "*", ValueType.of(type), true, true, converter.getName(),
                "convert(text)",
                false, converter.getName(), List.of());
    }

    List<Declaration> declarations(boolean areEvaluated) {
        Declaration check = declaration.with(Trait.FLAG_CHECK);
        return areEvaluated ? List.of(check, declaration.with(Trait.FLAG)) : List.of(check);
    }
}
