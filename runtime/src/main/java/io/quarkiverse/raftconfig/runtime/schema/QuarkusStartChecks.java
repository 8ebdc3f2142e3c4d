package io.quarkiverse.raftconfig.runtime.schema;

import java.util.List;

import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.validator.BeanValidationConfigValidator;

/**
 * Makes the checks with which Quarkus ends a start, before the configuration exists: the types and constraints of mappings, and
 * the types of injected values.
 */
public final class QuarkusStartChecks {
    private final SmallRyeConfigBuilder builder;
    private final ClassLoader application;
    private final DeclaredValueValidator values;

    /** @param builder of the application's configuration */
    public QuarkusStartChecks(Schema schema, SmallRyeConfigBuilder builder, ClassLoader application) {
        this.builder = builder;
        this.application = application;
        this.values = new DeclaredValueValidator(schema, ConfigBuilderSettings.withConvertersOf(builder, application),
                ConfigBuilderSettings.PLAIN, this::brokenConstraints, application);
    }

    public boolean reject(String name, String value) {
        return values.isKnownToBeInvalid(name, value, place -> place.isNeededToServe() && isChecked(place));
    }

    /** Quarkus is about to run the converters of mappings anyway. */
    private boolean isChecked(PropertyDeclaration place) {
        return place.mapped() || (!place.optional() && !place.has(DeclarationTrait.UNCHECKED_AT_START)
                && place.converter() == null && canConvertEarly(place.type()));
    }

    /** The conversion to another class runs code of the application, which might read and keep a value that is not stored. */
    private boolean canConvertEarly(ValueType type) {
        if (type.isArray()) {
            return canConvertEarly(type.element());
        }
        try {
            Class<?> raw = type.load(application);
            // Only the classes of the JDK have a module.
            return (raw.getModule().isNamed() || raw.isEnum()) && type.arguments().stream().allMatch(this::canConvertEarly);
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** The application's own validator is a bean, so it checks the other places later. */
    private List<CodedReason> brokenConstraints(PropertyDeclaration place, Object value) {
        boolean isValidated = place.mapped() && !place.constraints().isEmpty();
        return isValidated && builder.getValidator() instanceof BeanValidationConfigValidator ofMappings
                ? new ConstraintChecker(ofMappings.getValidator(), application).broken(place, value)
                : List.of();
    }
}
