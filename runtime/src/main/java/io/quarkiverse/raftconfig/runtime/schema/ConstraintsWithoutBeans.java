package io.quarkiverse.raftconfig.runtime.schema;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.validation.Validator;
import jakarta.validation.metadata.BeanDescriptor;
import jakarta.validation.metadata.ConstraintDescriptor;
import jakarta.validation.metadata.ContainerDescriptor;
import jakarta.validation.metadata.ElementDescriptor;
import jakarta.validation.metadata.ExecutableDescriptor;
import jakarta.validation.metadata.MethodType;

import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.validator.BeanValidationConfigValidator;

/**
 * Checks constraints in an application that has not started. It leaves out a place with a constraint whose validator is a bean,
 * because that bean may call any other.
 *
 * @param ofMappings the validator with which Quarkus creates mappings. It uses no beans
 * @param ofApplication checks all other places
 */
public record ConstraintsWithoutBeans(ConfigValidator ofMappings, Supplier<Validator> ofApplication,
        Predicate<Class<?>> isBean, ClassLoader application) {

    /** As {@link ConstraintChecker#broken}. */
    List<CodedReason> broken(PropertyDeclaration place, Object value) {
        if (place.constraints().isEmpty()) {
            return List.of();
        } else if (place.mapped()) {
            return ofMappings instanceof BeanValidationConfigValidator mappings
                    ? new ConstraintChecker(mappings.getValidator(), application).broken(place, value)
                    : List.of();
        }
        return mayUseBean(place) ? List.of(ReasonCode.CONSTRAINT_NOT_CHECKED.of(place.declaredBy()))
                : new ConstraintChecker(ofApplication.get(), application).broken(place, value);
    }

    private boolean mayUseBean(PropertyDeclaration place) {
        BeanDescriptor type;
        try {
            type = ofApplication.get().getConstraintsForClass(ValueType.of(place.declaredIn()).load(application));
        } catch (ClassNotFoundException e) {
            return true;
        }
        String member = place.member().split("\\(", -1)[0];
        Stream<? extends ElementDescriptor> properties = type.getConstrainedProperties().stream()
                .filter(it -> it.getPropertyName().equals(member) || it.getPropertyName().equals(place.assignedTo()));
        Stream<? extends ElementDescriptor> executables = member.equals("<init>") ? type.getConstrainedConstructors().stream()
                : type.getConstrainedMethods(MethodType.GETTER, MethodType.NON_GETTER).stream()
                        .filter(it -> it.getName().equals(member));
        return Stream.concat(properties, executables).anyMatch(this::usesBean);
    }

    private boolean usesBean(ElementDescriptor element) {
        Stream<? extends ElementDescriptor> parts = switch (element) {
            case ExecutableDescriptor executable -> Stream.concat(executable.getParameterDescriptors().stream(),
                    Stream.of(executable.getCrossParameterDescriptor(), executable.getReturnValueDescriptor()));
            case ContainerDescriptor container -> container.getConstrainedContainerElementTypes().stream();
            default -> Stream.empty();
        };
        return element.getConstraintDescriptors().stream().anyMatch(this::isCheckedByBean) || parts.anyMatch(this::usesBean);
    }

    private boolean isCheckedByBean(ConstraintDescriptor<?> constraint) {
        return constraint.getConstraintValidatorClasses().stream().anyMatch(isBean)
                || constraint.getComposingConstraints().stream().anyMatch(this::isCheckedByBean);
    }
}
