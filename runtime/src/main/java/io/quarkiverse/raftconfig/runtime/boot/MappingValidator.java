package io.quarkiverse.raftconfig.runtime.boot;

import java.util.List;
import java.util.function.Supplier;

import jakarta.validation.Validator;

import io.smallrye.config.ConfigMapping.NamingStrategy;
import io.smallrye.config.ConfigMappingInterface.Property;
import io.smallrye.config.ConfigValidationException.Problem;
import io.smallrye.config.validator.BeanValidationConfigValidator;

/**
 * Checks the constraints of mappings, also of those that are not public: the validator of SmallRye Config can't call their
 * methods. Quarkus uses no validator if no mapping has constraints. This extension always does, and must not prevent the start
 * of an application with such mappings.
 */
public record MappingValidator(Supplier<Validator> validator) implements BeanValidationConfigValidator {
    @Override
    public Validator getValidator() {
        return validator.get();
    }

    @Override
    public void validateProperty(Property property, String currentPath, NamingStrategy namingStrategy, Object mappingObject,
            boolean optional, List<Problem> problems) {
        property.getMethod().setAccessible(true);
        BeanValidationConfigValidator.super.validateProperty(property, currentPath, namingStrategy, mappingObject, optional,
                problems);
    }
}
