package io.quarkiverse.raftconfig.deployment;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.FieldInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodParameterInfo;
import org.jboss.jandex.Type;
import org.jspecify.annotations.Nullable;

import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.arc.processor.DotNames;
import io.smallrye.config.ConfigMapping;

/** Finds state that a new instance of a bean would lose: a field that is neither injected nor final and immutable. */
final class BeanState {
    private static final Set<String> IMMUTABLE = Set.of("java.lang.String", "java.lang.Boolean", "java.lang.Byte",
            "java.lang.Character", "java.lang.Short", "java.lang.Integer", "java.lang.Long", "java.lang.Float",
            "java.lang.Double", "java.lang.Class", "java.math.BigDecimal", "java.math.BigInteger", "java.net.URI",
            "java.net.URL", "java.nio.charset.Charset", "java.nio.file.Path", "java.util.Currency", "java.util.Locale",
            "java.util.OptionalDouble", "java.util.OptionalInt", "java.util.OptionalLong", "java.util.regex.Pattern",
            "java.util.logging.Logger", "org.jboss.logging.Logger", "org.slf4j.Logger");
    /** They inject without being a qualifier. */
    private static final Set<String> INJECTING = Set.of("jakarta.inject.Inject", "jakarta.ws.rs.core.Context",
            "jakarta.persistence.PersistenceContext", "jakarta.persistence.PersistenceUnit");

    private final IndexView index;
    private final IndexView all;

    /**
     * @param index has the classes of the application
     * @param all finds any class
     */
    BeanState(IndexView index, IndexView all) {
        this.index = index;
        this.all = all;
    }

    /** Describes the first such field; null if there is none. */
    @Nullable
    String of(ClassInfo type) {
        return of(type, new HashSet<>());
    }

    private @Nullable String of(ClassInfo type, Set<DotName> seen) {
        List<MethodParameterInfo> parameters = JandexTypes.withSuperclasses(type, all).flatMap(BeanState::injectedParameters)
                .collect(Collectors.toCollection(ArrayList::new));
        // Those with a parameter of their name first: each parameter explains only one field.
        List<FieldInfo> fields = JandexTypes.withSuperclasses(type, all).flatMap(it -> it.fields().stream())
                .filter(it -> !Modifier.isStatic(it.flags()) && !it.isSynthetic() && !(isFinal(it) && isImmutable(it.type())))
                .sorted(Comparator.comparing(it -> parameters.stream().noneMatch(its -> it.name().equals(its.name()))))
                .toList();
        for (FieldInfo field : fields) {
            if (!isInjected(field) && !takeParameter(field, parameters)) {
                return "its field " + field.name() + " may have state";
            } else if (!field.hasDeclaredAnnotation(ConfigProperty.class) && hasOwnState(field.type().name(), seen)) {
                return "its field " + field.name() + " gets a @Dependent bean that may have state";
            }
        }
        // A constructor that does not keep a bean has probably registered something with it, such as a timer or a gauge.
        return parameters.stream().filter(it -> !it.hasDeclaredAnnotation(ConfigProperty.class) && !isConfiguration(it.type()))
                .findFirst().map(it -> "it uses " + it.type().name().withoutPackagePrefix() + " only while it is created")
                .orElse(null);
    }

    private boolean isConfiguration(Type type) {
        return type.kind() == Type.Kind.CLASS && (type.name().equals(DotName.createSimple(Config.class))
                || isMarked(type.name(), DotName.createSimple(ConfigMapping.class)));
    }

    private static Stream<MethodParameterInfo> injectedParameters(ClassInfo type) {
        return type.methods().stream().filter(it -> it.hasDeclaredAnnotation(DotNames.INJECT)
                || (it.isConstructor() && type.constructors().stream().filter(its -> its.parametersCount() > 0).count() == 1))
                .flatMap(it -> it.parameters().stream());
    }

    private static boolean takeParameter(FieldInfo field, List<MethodParameterInfo> parameters) {
        return parameters.stream()
                .filter(it -> it.type().name().equals(field.type().name())
                        && (isFinal(field) || field.name().equals(it.name())))
                .min(Comparator.comparing(it -> !field.name().equals(it.name()))).map(parameters::remove).orElse(false);
    }

    private boolean isInjected(FieldInfo field) {
        return field.declaredAnnotations().stream().map(AnnotationInstance::name)
                .anyMatch(it -> INJECTING.contains(it.toString()) || isMarked(it, DotNames.QUALIFIER));
    }

    /**
     * Whether a bean of the application with that type belongs to the bean that injects it, and may have state. Those of
     * Quarkus are handles of shared ones, such as an {@code EntityManager}.
     */
    private boolean hasOwnState(DotName injected, Set<DotName> seen) {
        if (!seen.add(injected)) {
            return false;
        }
        Stream<ClassInfo> classes = Stream.concat(Stream.ofNullable(index.getClassByName(injected)),
                Stream.concat(index.getAllKnownImplementations(injected).stream(),
                        index.getAllKnownSubclasses(injected).stream()));
        return classes.filter(it -> it.hasDeclaredAnnotation(BuiltinScope.DEPENDENT.getName()) && !BeanClasses.isLibrary(it))
                .anyMatch(it -> of(it, seen) != null || it.hasAnnotation(DotNames.PRE_DESTROY))
                || index.getAnnotations(DotNames.PRODUCES).stream().map(AnnotationInstance::target)
                        .filter(it -> it.kind() == AnnotationTarget.Kind.METHOD).map(AnnotationTarget::asMethod)
                        .anyMatch(it -> it.returnType().name().equals(injected) && !isImmutable(it.returnType())
                                && !BeanClasses.isLibrary(it.declaringClass()) && it.declaredAnnotations().stream()
                                        .map(AnnotationInstance::name)
                                        .noneMatch(its -> givesScope(its) && !its.equals(BuiltinScope.DEPENDENT.getName())));
    }

    /** Whether {@code annotation} is a scope, or a stereotype, which may have one. */
    boolean givesScope(DotName annotation) {
        return Stream
                .of("jakarta.inject.Scope", "jakarta.enterprise.context.NormalScope", "jakarta.enterprise.inject.Stereotype")
                .anyMatch(it -> isMarked(annotation, DotName.createSimple(it)));
    }

    private boolean isMarked(DotName name, DotName marker) {
        ClassInfo type = all.getClassByName(name);
        return type != null && type.hasDeclaredAnnotation(marker);
    }

    private static boolean isFinal(FieldInfo field) {
        return Modifier.isFinal(field.flags());
    }

    private boolean isImmutable(Type type) {
        String name = type.name().toString();
        if (type.kind() == Type.Kind.PARAMETERIZED_TYPE) {
            return name.equals("java.lang.Class") || (name.equals(Optional.class.getName())
                    && isImmutable(type.asParameterizedType().arguments().get(0)));
        } else if (type.kind() != Type.Kind.CLASS) {
            return type.kind() == Type.Kind.PRIMITIVE;
        }
        ClassInfo known = index.getClassByName(type.name());
        return IMMUTABLE.contains(name) || name.startsWith("java.time.") || (known != null && known.isEnum());
    }
}
