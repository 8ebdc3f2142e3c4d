package io.quarkiverse.raftconfig.deployment.schema;

import java.util.List;

import org.eclipse.microprofile.config.spi.Converter;

import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkus.builder.item.SimpleBuildItem;

/**
 * How feature flags are checked. Their extension reads each one by itself. So unlike with a mapping, an invalid value neither
 * prevents a start nor holds back the others.
 */
public final class FlagsBuildItem extends SimpleBuildItem {

    private final PropertyDeclaration declaration;

    /** @param converter checks each value before it is written */
    public <T> FlagsBuildItem(Class<T> type, Class<? extends Converter<T>> converter) {
        declaration = new PropertyDeclaration(FeatureFlags.PREFIX + "*", ValueType.of(type), true, true, converter.getName(),
                "convert(text)",
                false, converter.getName(), List.of());
    }

    List<PropertyDeclaration> declarations(boolean areEvaluated) {
        PropertyDeclaration check = declaration.with(DeclarationTrait.FLAG_CHECK);
        return areEvaluated ? List.of(check, declaration.with(DeclarationTrait.FLAG)) : List.of(check);
    }
}
