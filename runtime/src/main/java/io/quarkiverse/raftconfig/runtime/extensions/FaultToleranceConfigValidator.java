package io.quarkiverse.raftconfig.runtime.extensions;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.quarkus.smallrye.faulttolerance.runtime.QuarkusFaultToleranceOperationProvider;
import io.smallrye.faulttolerance.config.FaultToleranceMethods;
import io.smallrye.faulttolerance.config.FaultToleranceOperation;
import io.smallrye.faulttolerance.core.util.Durations;

/** Validates the settings of each guarded method before a write, by letting SmallRye Fault Tolerance read them again. */
public class FaultToleranceConfigValidator implements ExtensionConfigValidator.OfMethods {

    /** The attributes whose values are classes, by the names of MicroProfile, of SmallRye and of Quarkus. */
    private static final Predicate<String> CLASSES = Pattern.compile("(?i).*\\b((retry|abort|fail|skip|apply)-?on"
            + "|(fallback|custom-?backoff|before-?retry)[/.]value|retry-?when[/.](result|exception))").asMatchPredicate();

    private final QuarkusFaultToleranceOperationProvider operations;

    FaultToleranceConfigValidator(QuarkusFaultToleranceOperationProvider operations) {
        this.operations = operations;
    }

    @Override
    public List<Step> steps() {
        return operations.getOperationCache().values().stream()
                .map(it -> step(it.getBeanClass(), method(it), FaultToleranceConfigValidator::checkForFirstCall)).toList();
    }

    @Override
    public List<Step> stepsBeforeStart(Set<Class<?>> beanClasses) {
        return beanClasses.stream()
                .flatMap(bean -> OfMethods.methodsOf(bean).filter(it -> isGuarded(bean, it)).flatMap(it -> Stream.of(
                        step(bean, it, FaultToleranceOperation::validate),
                        step(bean, it, FaultToleranceConfigValidator::checkForFirstCall).failingAfterStart())))
                .toList();
    }

    private static boolean isGuarded(Class<?> bean, Method method) {
        return !Modifier.isPrivate(method.getModifiers()) && FaultToleranceMethods.create(bean, method).isLegitimate();
    }

    private static Step step(Class<?> bean, Method method, Consumer<FaultToleranceOperation> check) {
        return new Step("Fault Tolerance for " + bean.getName() + "#" + method.getName(),
                "a value that the attribute of the annotation allows, also together with the others. A time is a whole number, "
                        + "and has its unit in another attribute",
                () -> check.accept(new FaultToleranceOperation(FaultToleranceMethods.create(bean, method))), CLASSES);
    }

    /** The start only validates an operation. Some attributes are first read by a call. */
    private static void checkForFirstCall(FaultToleranceOperation operation) {
        operation.materialize();
        operation.validate();
        convertTimes(operation);
    }

    /** It does that at the first call, and does not support every unit. */
    private static void convertTimes(FaultToleranceOperation operation) {
        if (operation.hasTimeout()) {
            Durations.timeInMillis(operation.getTimeout().value(), operation.getTimeout().unit());
        }
        if (operation.hasRetry()) {
            var retry = operation.getRetry();
            Durations.timeInMillis(retry.delay(), retry.delayUnit());
            Durations.timeInMillis(retry.jitter(), retry.jitterDelayUnit());
            Durations.timeInMillis(retry.maxDuration(), retry.durationUnit());
        }
        if (operation.hasCircuitBreaker()) {
            Durations.timeInMillis(operation.getCircuitBreaker().delay(), operation.getCircuitBreaker().delayUnit());
        }
        if (operation.hasRateLimit()) {
            Durations.timeInMillis(operation.getRateLimit().window(), operation.getRateLimit().windowUnit());
            Durations.timeInMillis(operation.getRateLimit().minSpacing(), operation.getRateLimit().minSpacingUnit());
        }
    }

    private static Method method(FaultToleranceOperation operation) {
        try {
            return operation.getMethodDescriptor().reflect();
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("the application has started with " + operation, e);
        }
    }
}
