package io.quarkiverse.raftconfig.deployment.beans;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.Type;

import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.runtime.LiveValueQualifier;
import io.quarkus.arc.processor.InjectionPointsTransformer;
import io.smallrye.config.ConfigMapping;

/** Puts {@link LiveValueQualifier} where the application injects a {@code LiveValue}. */
public record LiveValueTransformer(IndexView index) implements InjectionPointsTransformer {
    public static final DotName LIVE_VALUE = DotName.createSimple(LiveValue.class);
    public static final DotName LIVE_VALUE_OF = DotName.createSimple(LiveValueQualifier.class);
    private static final DotName CONFIG_PROPERTY = DotName.createSimple(ConfigProperty.class);
    private static final DotName CONFIG_MAPPING = DotName.createSimple(ConfigMapping.class);

    @Override
    public boolean appliesTo(Type type) {
        return type.name().equals(LIVE_VALUE) && type.kind() == Type.Kind.PARAMETERIZED_TYPE;
    }

    @Override
    public void transform(TransformationContext context) {
        AnnotationTarget target = context.getAnnotationTarget();
        AnnotationInstance property = context.getQualifiers().stream().filter(it -> it.name().equals(CONFIG_PROPERTY))
                .findFirst().orElse(null);
        if (property != null) {
            replace(context, false, nameOf(property, target), typeOf(target),
                    string(property, "defaultValue", ConfigProperty.UNCONFIGURED_VALUE));
        } else if (context.getQualifiers().isEmpty()) {
            Type type = typeOf(target);
            ClassInfo mapping = index.getClassByName(type.name());
            AnnotationInstance prefix = mapping == null ? null : mapping.declaredAnnotation(CONFIG_MAPPING);
            if (prefix != null) {
                replace(context, true, string(prefix, "prefix", ""), type, ConfigProperty.UNCONFIGURED_VALUE);
            }
        }
    }

    private static void replace(TransformationContext context, boolean mapping, String name, Type type, String defaultValue) {
        context.transform().removeAll().add(LiveValueQualifier.class,
                AnnotationValue.createStringValue("name", name),
                AnnotationValue.createStringValue("type", JandexTypes.valueType(type).toString()),
                AnnotationValue.createBooleanValue("mapping", mapping),
                AnnotationValue.createStringValue("defaultValue", defaultValue)).done();
    }

    private static String string(AnnotationInstance annotation, String member, String otherwise) {
        AnnotationValue value = annotation.value(member);
        return value == null ? otherwise : value.asString();
    }

    /** What the live value is of. */
    private static Type typeOf(AnnotationTarget target) {
        Type type = target.kind() == AnnotationTarget.Kind.FIELD ? target.asField().type()
                : target.asMethodParameter().type();
        return type.asParameterizedType().arguments().getFirst();
    }

    /** MP Config §5.1: without a name it is that of the class and the member. */
    public static String nameOf(AnnotationInstance property, AnnotationTarget target) {
        String name = string(property, "name", "");
        if (!name.isEmpty()) {
            return name;
        }
        boolean isField = target.kind() == AnnotationTarget.Kind.FIELD;
        ClassInfo type = isField ? target.asField().declaringClass() : target.asMethodParameter().method().declaringClass();
        String member = isField ? target.asField().name() : target.asMethodParameter().name();
        return type.name().toString().replace('$', '.') + "." + member;
    }
}
