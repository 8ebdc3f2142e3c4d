package io.quarkiverse.raftconfig.deployment.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.FieldInfo;
import org.jboss.jandex.MethodParameterInfo;
import org.jboss.jandex.Type;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.deployment.beans.ApplicationCode;
import io.quarkiverse.raftconfig.deployment.beans.JandexTypes;
import io.quarkiverse.raftconfig.deployment.beans.LiveInjectionPoints;
import io.quarkiverse.raftconfig.deployment.beans.LiveValueTransformer;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkus.arc.WithCaching;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.InjectionPointInfo;

/** The property that a {@code @ConfigProperty} declares. */
final class InjectedDeclarations {
    private static final DotName CONFIG_PROPERTY = DotName.createSimple(ConfigProperty.class);
    private static final Set<String> OPTIONAL = Set.of(Optional.class.getName(), OptionalInt.class.getName(),
            OptionalLong.class.getName(), OptionalDouble.class.getName());
    /** These types accept any text. */
    private static final Set<String> TEXT = Set.of("org.eclipse.microprofile.config.ConfigValue",
            "io.smallrye.config.ConfigValue");

    private final InjectionPointInfo point;
    private final ConstraintTexts constraints;
    private final LiveInjectionPoints points;
    private final ApplicationCode code;
    private @Nullable String defaultValue;

    InjectedDeclarations(InjectionPointInfo point, ConstraintTexts constraints, LiveInjectionPoints points,
            ApplicationCode code) {
        this.code = code;
        this.points = points;
        this.point = point;
        this.constraints = constraints;
    }

    List<PropertyDeclaration> all() {
        AnnotationInstance live = point.getRequiredQualifier(LiveValueTransformer.LIVE_VALUE_OF);
        AnnotationInstance property = live != null && !live.value("mapping").asBoolean() ? live
                : point.getRequiredQualifier(CONFIG_PROPERTY);
        AnnotationTarget target = point.getAnnotationTarget();
        if (property == null || target == null) {
            return List.of();
        }
        String name = LiveValueTransformer.nameOf(property, target);
        AnnotationValue declaredDefault = property.value("defaultValue");
        defaultValue = declaredDefault == null || declaredDefault.asString().equals(ConfigProperty.UNCONFIGURED_VALUE) ? null
                : declaredDefault.asString();
        if (target.kind() == AnnotationTarget.Kind.FIELD) {
            FieldInfo field = target.asField();
            return declared(name, field.declaringClass(), field.name(),
                    constraints.ofField(field.declaringClass().name(), field.name()));
        }
        MethodParameterInfo parameter = target.asMethodParameter();
        ClassInfo in = parameter.method().declaringClass();
        // The field must take the value as the parameter does, also if that is a list or an Optional.
        FieldInfo field = code.fieldOf(parameter).map(in::field)
                .filter(it -> JandexTypes.valueType(it.type()).equals(JandexTypes.valueType(parameter.type()))).orElse(null);
        List<String> ofField = field == null ? List.of() : constraints.ofField(in.name(), field.name());
        List<String> ofParameter = constraints.ofParameter(parameter);
        // The validator checks a parameter with an instance of the class.
        ClassInfo concrete = in.isAbstract() && !ofParameter.isEmpty()
                ? point.getTargetBean().map(bean -> bean.isClassBean() ? bean : bean.getDeclaringBean())
                        .map(BeanInfo::getImplClazz).orElse(in)
                : in;
        List<PropertyDeclaration> all = declared(name, concrete, parameter.method().name() + "(" + parameter.name() + ")",
                Stream.concat(ofParameter.stream(), ofField.stream()).distinct().toList());
        return field == null || ofField.isEmpty() ? all : all.stream().map(it -> it.assignedTo(field.name())).toList();
    }

    private List<PropertyDeclaration> declared(String name, ClassInfo in, String member, List<String> rules) {
        // Its first value is read after the creation of its bean, so no change replaces that bean.
        boolean isCaching = point.isProgrammaticLookup()
                && point.getAnnotationTarget().hasDeclaredAnnotation(WithCaching.class);
        boolean live = (points.isLive(point) && !isCaching) || points.isOfRequests(point);
        boolean optional = false;
        boolean wrapped = false;
        Type type = point.getType();
        while (JandexTypes.isLive(type) || type.name().toString().equals(Optional.class.getName())) {
            if (type.kind() != Type.Kind.PARAMETERIZED_TYPE) {
                return List.of();
            }
            live |= JandexTypes.isLive(type) && !isCaching;
            wrapped |= JandexTypes.isLive(type) && !type.name().equals(LiveValueTransformer.LIVE_VALUE);
            optional |= OPTIONAL.contains(type.name().toString());
            type = type.asParameterizedType().arguments().getFirst();
        }
        ValueType value = JandexTypes.valueType(type);
        if (TEXT.contains(value.raw())) {
            value = ValueType.of(String.class.getName());
            optional = true;
        }
        optional |= OPTIONAL.contains(value.raw());
        List<PropertyDeclaration> all = new ArrayList<>();
        // Quarkus does not look up the value of a Supplier, a Provider or an Instance at the start.
        boolean required = !optional && !wrapped && (defaultValue == null || defaultValue.isEmpty());
        all.add(new PropertyDeclaration(name, value, optional, live, in.name().toString(), member, false, null, rules,
                defaultValue,
                required, Set.of(DeclarationTrait.INJECTED)));
        String element = elementName(name, value);
        if (element != null) {
            List<ValueType> arguments = value.arguments();
            all.add(new PropertyDeclaration(element, arguments.getLast(), false, live, in.name().toString(),
                    member,
                    false, null, rules));
        }
        addTrait(all, DeclarationTrait.UNCHECKED_AT_START, optional || wrapped);
        addTrait(all, DeclarationTrait.READ_AT_FIRST_USE, isCaching);
        if (!JandexTypes.isLive(point.getType()) || isCaching) {
            addTrait(all, DeclarationTrait.ALSO_KEPT, points.isAlsoKept(point));
            addTrait(all, DeclarationTrait.MADE_LIVE, live && !points.isAskedFor(point) && !points.isOfRequests(point));
            addTrait(all, DeclarationTrait.LIFETIME_UNKNOWN, !live && points.hasUnknownLifetime(point));
        }
        return List.copyOf(all);
    }

    private static void addTrait(List<PropertyDeclaration> declarations, DeclarationTrait trait, boolean applies) {
        declarations.replaceAll(it -> applies ? it.with(trait) : it);
    }

    private static @Nullable String elementName(String name, ValueType type) {
        if (type.arguments().isEmpty()) {
            return null;
        } else if (type.is(List.class) || type.is(Set.class)) {
            return name + "[*]";
        }
        return type.is(Map.class) ? name + ".*" : null;
    }
}
