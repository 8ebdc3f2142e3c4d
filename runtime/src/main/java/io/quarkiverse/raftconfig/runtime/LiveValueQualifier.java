package io.quarkiverse.raftconfig.runtime;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Qualifier;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * The CDI qualifier that names the property or mapping of an injected {@code LiveValue}. The build replaces
 * {@code @ConfigProperty} at the injection point with it: otherwise Quarkus would create its own bean for the type, and require
 * a converter.
 */
@Qualifier
@Retention(RetentionPolicy.RUNTIME)
public @interface LiveValueQualifier {
    /** The name of the property, or the prefix of the mapping. */
    @Nonbinding
    String name();

    /** The type as a text of {@link io.quarkiverse.raftconfig.runtime.schema.ValueType}. */
    @Nonbinding
    String type();

    @Nonbinding
    boolean mapping();

    @Nonbinding
    String defaultValue() default ConfigProperty.UNCONFIGURED_VALUE;
}
