package io.quarkiverse.raftconfig.runtime.schema;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.metadata.ConstraintDescriptor;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** Checks a value against the constraints of the place that declares it, with the application's validator. */
record ConstraintChecker(Validator validator, ClassLoader application) {
    /** @return the violated constraints, without the value, or {@link ReasonCode#CONSTRAINT_NOT_CHECKED} */
    List<CodedReason> broken(PropertyDeclaration declaration, Object value) {
        if (declaration.constraints().isEmpty()) {
            return List.of();
        }
        try {
            Class<?> type = Class.forName(declaration.declaredIn(), false, application);
            String member = declaration.member();
            Stream<ConstraintViolation<?>> violations;
            if (member.endsWith("()")) {
                Method method = type.getMethod(member.substring(0, member.length() - 2));
                Wrapped wrapped = wrapped(method.getGenericReturnType(), declaration.type(), value);
                violations = wrapped.own(validator.forExecutables().validateReturnValue(unread(type), method, wrapped.value));
            } else if (member.endsWith(")")) {
                violations = Stream.concat(ofParameter(type, declaration, value), declaration.assignedTo().isEmpty()
                        ? Stream.empty()
                        : ofField(type.getDeclaredField(declaration.assignedTo()), declaration, value));
            } else {
                violations = ofField(type.getDeclaredField(member), declaration, value);
            }
            return violations.map(it -> reason(it, declaration)).sorted(Comparator.comparing(CodedReason::message)).distinct()
                    .toList();
        } catch (ReflectiveOperationException | LinkageError | ValidationException e) {
            RaftConfigLog.LOG.constraintsNotChecked(declaration.name(), declaration.declaredIn(), e.getClass().getName());
            return List.of(ReasonCode.CONSTRAINT_NOT_CHECKED.of(declaration.declaredBy()));
        }
    }

    private Stream<ConstraintViolation<?>> ofField(Field field, PropertyDeclaration declaration, Object value) {
        Wrapped wrapped = wrapped(field.getGenericType(), declaration.type(), value);
        return wrapped.own(validator.validateValue(field.getDeclaringClass(), field.getName(), wrapped.value));
    }

    /**
     * The validator checks all parameters at once. The others are null here, and their violations don't count. For those of a
     * method it would need an instance of the bean.
     */
    private Stream<ConstraintViolation<?>> ofParameter(Class<?> type, PropertyDeclaration declaration, Object value)
            throws ReflectiveOperationException {
        if (!declaration.member().startsWith("<init>(")) {
            return Stream.empty();
        }
        Parameter parameter = parameter(type, declaration);
        Constructor<?> constructor = (Constructor<?>) parameter.getDeclaringExecutable();
        int index = List.of(constructor.getParameters()).indexOf(parameter);
        Wrapped wrapped = wrapped(parameter.getParameterizedType(), declaration.type(), value);
        Object[] arguments = new Object[constructor.getParameterCount()];
        arguments[index] = wrapped.value;
        return wrapped.own(validator.forExecutables().validateConstructorParameters(constructor, arguments))
                .filter(it -> StreamSupport.stream(it.getPropertyPath().spliterator(), false)
                        .anyMatch(node -> node.getKind() == ElementKind.PARAMETER
                                && node.as(Path.ParameterNode.class).getParameterIndex() == index));
    }

    /** A class file need not have the names of parameters, so the name of the property identifies it. */
    private static Parameter parameter(Class<?> type, PropertyDeclaration declaration) throws NoSuchMethodException {
        return Stream.of(type.getDeclaredConstructors()).flatMap(it -> Stream.of(it.getParameters()))
                .filter(it -> it.isAnnotationPresent(ConfigProperty.class))
                .filter(it -> it.isNamePresent() ? declaration.member().equals("<init>(" + it.getName() + ")")
                        : it.getAnnotation(ConfigProperty.class).name().equals(Schema.withoutWildcards(declaration.name())))
                .findFirst().orElseThrow(() -> new NoSuchMethodException(declaration.declaredBy()));
    }

    /** A mapping without values: the validator needs only its class. */
    private static Object unread(Class<?> mapping) throws ReflectiveOperationException {
        return QuarkusCompat.CURRENT.implementation(mapping).getConstructor().newInstance();
    }

    /**
     * @param value as the place returns it
     * @param depth the number of containers added around the written value, whose own constraints don't apply to it
     */
    private record Wrapped(Object value, int depth) {
        Stream<ConstraintViolation<?>> own(Set<? extends ConstraintViolation<?>> violations) {
            return violations.stream().filter(it -> ConstraintChecker.depth(it.getPropertyPath()) >= depth).map(it -> it);
        }
    }

    private static Wrapped wrapped(Type declared, ValueType written, Object value) {
        ValueType type = ValueType.of(declared);
        if (type.equals(written) || !(declared instanceof ParameterizedType generic)) {
            return new Wrapped(value, 0);
        }
        Type[] arguments = generic.getActualTypeArguments();
        Wrapped content = wrapped(arguments[arguments.length - 1], written, value);
        if (type.is(Optional.class)) {
            return new Wrapped(Optional.of(content.value), content.depth);
        } else if (type.is(LiveValue.class)) {
            return new Wrapped((LiveValue<Object>) () -> content.value, content.depth);
        } else if (type.is(List.class)) {
            return new Wrapped(List.of(content.value), content.depth + 1);
        } else if (type.is(Set.class)) {
            return new Wrapped(Set.of(content.value), content.depth + 1);
        } else if (type.is(Map.class)) {
            return new Wrapped(Map.of("", content.value), content.depth + 1);
        }
        return new Wrapped(value, 0);
    }

    private static long depth(Path path) {
        return StreamSupport.stream(path.spliterator(), false).filter(Path.Node::isInIterable).count();
    }

    /**
     * A message may contain the value. So only the annotation's own messages are used, if they don't refer to the value.
     * Message keys are only trusted if they are those of Jakarta Validation.
     */
    private static CodedReason reason(ConstraintViolation<?> violation, PropertyDeclaration declaration) {
        ConstraintDescriptor<?> constraint = violation.getConstraintDescriptor();
        String rule = text(constraint);
        String template = violation.getMessageTemplate();
        boolean isLiteral = !template.contains("{");
        boolean known = isLiteral || template.startsWith("{jakarta.validation.constraints.");
        boolean safe = known && template.equals(constraint.getMessageTemplate());
        return ReasonCode.CONSTRAINT_VIOLATED.of(safe ? violation.getMessage() + ", " + rule : rule, declaration.declaredBy())
                .withParts("constraint", ConstraintDetails.of(rule)).with("explanation", safe ? violation.getMessage() : null)
                .with("ownMessage", safe && isLiteral ? "true" : null);
    }

    /** The annotation with the attributes that are set, except those that every constraint has. */
    private static String text(ConstraintDescriptor<?> constraint) {
        Class<? extends Annotation> type = constraint.getAnnotation().annotationType();
        Map<String, Object> values = constraint.getAttributes();
        String attributes = Stream.of(type.getDeclaredMethods()).sorted(Comparator.comparing(Method::getName))
                .filter(it -> isShown(it, values.get(it.getName())))
                .map(it -> it.getName() + "=" + values.get(it.getName())).collect(Collectors.joining(", "));
        return "@" + type.getSimpleName() + (attributes.isEmpty() ? "" : "(" + attributes + ")");
    }

    private static boolean isShown(Method attribute, @Nullable Object value) {
        return switch (attribute.getName()) {
            case "message", "groups", "payload" -> false;
            default -> value != null && !value.getClass().isArray() && !value.equals(attribute.getDefaultValue());
        };
    }
}
