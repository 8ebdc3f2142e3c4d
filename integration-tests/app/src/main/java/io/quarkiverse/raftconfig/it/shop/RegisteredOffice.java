package io.quarkiverse.raftconfig.it.shop;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;

import io.quarkus.arc.properties.IfBuildProperty;

/** A constraint of the next version of the shop. A bean checks it, as one that asks a database would. */
@Constraint(validatedBy = RegisteredOffice.Register.class)
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
public @interface RegisteredOffice {
    String message() default "must be a registered tax office";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};

    @ApplicationScoped
    @IfBuildProperty(name = "shop.next-version", stringValue = "true")
    class Register implements ConstraintValidator<RegisteredOffice, String> {
        @Override
        public boolean isValid(String office, ConstraintValidatorContext context) {
            return office.equals("Vienna");
        }
    }
}
