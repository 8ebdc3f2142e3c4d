package io.quarkiverse.raftconfig.runtime.schema;

import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * Converts a stored secret before the start does, because SmallRye Config prints a value that it can't convert (SRCFG00039).
 * <p>
 * It must not stop a start that would succeed. So it checks only the places that every start converts, and only the types of
 * the JDK: the converter of another type may need beans, which don't exist yet.
 *
 * @param builder of the application's configuration, whose customizers have run
 * @param application loads the application's classes
 */
public record SecretTypeCheck(Schema schema, SmallRyeConfigBuilder builder, ClassLoader application) {

    /** A place at which the start would fail with this value; null if none is known. */
    public @Nullable PropertyDeclaration rejecting(String name, String value) {
        return schema.declarationsOf(name).stream()
                .filter(it -> hasTypeOfJdk(it) && isConvertedByStart(it, name) && !converts(it, value)).findFirst()
                .orElse(null);
    }

    private static boolean hasTypeOfJdk(PropertyDeclaration declaration) {
        ValueType type = declaration.type();
        return declaration.converter() == null && !type.hasSeveral() && !type.is(String.class)
                && (type.raw().startsWith("java.") || !type.raw().contains("."));
    }

    private boolean isConvertedByStart(PropertyDeclaration declaration, String name) {
        if (declaration.mapped()) {
            return ConfigBuilderSettings.of(builder).mappings().stream()
                    .anyMatch(it -> ParsedName.isBelow(it.getPrefix(), ParsedName.of(name).withoutProfile()));
        }
        // Quarkus converts an Optional or a Supplier only when it is used.
        return declaration.has(DeclarationTrait.INJECTED) && !declaration.optional()
                && (!declaration.live() || declaration.isMadeLive());
    }

    private boolean converts(PropertyDeclaration declaration, String value) {
        Converter<?> converter = new ValueConversion(ConfigBuilderSettings.withConvertersOf(builder, application), application,
                false).of(declaration);
        try {
            if (converter != null) {
                converter.convert(value);
            }
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
