package io.quarkiverse.raftconfig.runtime.schema;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.smallrye.config.Converters;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.inject.ConfigProducerUtil;

/**
 * Converts one text as the application reads it at the place of a declaration.
 *
 * @param hasStrictBooleans whether it uses the {@link StrictBooleanConverter}
 */
record ValueConversion(SmallRyeConfig config, ClassLoader application, boolean hasStrictBooleans) {

    /**
     * Null if the application has no converter for it.
     *
     * @throws TypeNotPresentException if the type or the declared converter can't be loaded
     */
    @Nullable
    Converter<?> of(PropertyDeclaration declaration) {
        String own = declaration.converter();
        try {
            if (own == null) {
                return injecting(declaration.type());
            }
            return declaration.has(DeclarationTrait.ONE_TEXT) ? instance(own) : withElements(declaration.type(), instance(own));
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new TypeNotPresentException(own == null ? declaration.type().toString() : own, e);
        }
    }

    /** SmallRye Config injects the text as the default value of a property, from a configuration that has no sources. */
    private @Nullable Converter<?> injecting(ValueType type) throws ClassNotFoundException {
        SmallRyeConfigBuilder builder = new SmallRyeConfigBuilder().forClassLoader(application);
        if (!copyConverters(type, builder)) {
            return null;
        }
        SmallRyeConfig empty = SideEffectFreeConverters.in(builder, application).build();
        Type optional = ValueType.of(Optional.class.getName(), type).generic(application);
        return text -> ConfigProducerUtil.<Optional<?>> getValue("value", optional, text, empty).orElse(null);
    }

    /** @return false if one is missing */
    private boolean copyConverters(ValueType type, SmallRyeConfigBuilder builder) throws ClassNotFoundException {
        Converter<Boolean> booleans = config.requireConverter(Boolean.class);
        if (hasStrictBooleans && type.arguments().isEmpty() && type.hasBoolean() && StrictBooleanConverter.canWrap(booleans)) {
            // SmallRye Config derives the converters of primitives and arrays from it.
            builder.withConverter(Boolean.class, Integer.MAX_VALUE, new StrictBooleanConverter(booleans));
            return true;
        } else if (type.arguments().isEmpty() || !(isCollection(type) || type.is(Map.class) || type.is(Optional.class))) {
            Class<?> raw = type.load(application);
            return SideEffectFreeConverters.include(raw) || ConfigBuilderSettings.copyConverter(raw, config, builder);
        }
        for (ValueType argument : type.arguments()) {
            if (!copyConverters(argument, builder)) {
                return false;
            }
        }
        return true;
    }

    /** A converter that a mapping declares converts the elements. */
    private Converter<?> withElements(ValueType type, Converter<?> element) {
        if (isCollection(type)) {
            return type.is(List.class) ? Converters.newCollectionConverter(element, ArrayList::new)
                    : Converters.newCollectionConverter(element, HashSet::new);
        } else if (type.is(Map.class)) {
            return Converters.newMapConverter(config.requireConverter(String.class), element, HashMap::new);
        }
        return element;
    }

    private static boolean isCollection(ValueType type) {
        return (type.is(List.class) || type.is(Set.class)) && !type.arguments().isEmpty();
    }

    private Converter<?> instance(String converter) throws ReflectiveOperationException {
        return Class.forName(converter, false, application).asSubclass(Converter.class).getConstructor().newInstance();
    }
}
