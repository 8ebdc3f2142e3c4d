package io.quarkiverse.raftconfig.deployment;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.FieldInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jspecify.annotations.Nullable;

import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.arc.processor.DotNames;
import io.smallrye.config.ConfigMapping;

/**
 * Decides by the declarations of a class whether its bean can be created anew without harm. If in doubt, the bean keeps its
 * scope. It does not read bytecode, so it does not see that a method assigns an injected field.
 */
final class BeanClasses {
    private static final List<String> LIBRARIES = List.of("io.quarkus.", "io.smallrye.", "io.quarkiverse.raftconfig.runtime.",
            "io.quarkiverse.raftconfig.rest.runtime.");
    private static final DotName PATH = DotName.createSimple("jakarta.ws.rs.Path");
    /** A stereotype without a scope. Quarkus puts it on classes that an extension has made beans, such as some resources. */
    private static final DotName ADDED = DotName.createSimple("io.quarkus.arc.runtime.AdditionalBean");
    /** By the annotation, what happens once for an instance, or for one instance at a time. */
    private static final Map<String, String> ONCE = Map.of(
            "jakarta.annotation.PostConstruct", "it has @PostConstruct",
            "jakarta.annotation.PreDestroy", "it has @PreDestroy",
            "io.quarkus.runtime.Startup", "it has @Startup",
            "io.quarkus.runtime.Shutdown", "it has @Shutdown",
            "io.quarkus.arc.Lock", "it has @Lock, and two instances would have two locks",
            "jakarta.enterprise.inject.Produces", "it produces beans, which would keep their values",
            "org.eclipse.microprofile.reactive.messaging.Outgoing", "it has @Outgoing, and its stream would keep its values");
    /** Events of these packages, and {@code Object}, announce the start or the stop. */
    private static final List<String> LIFECYCLE = List.of("io.quarkus.", "io.vertx.", "jakarta.", "java.lang.Object");
    /** The endings of interfaces that a framework calls once, or that own a resource. */
    private static final List<String> CALLED_ONCE = List.of("Customizer", "Configurer", "Binder", "MeterFilter", "Closeable",
            "QuarkusApplication", "Verticle", "RouteBuilder", "Feature");

    private final IndexView index;
    private final IndexView all;
    private final BeanState state;

    /**
     * @param index has the classes of the application
     * @param all finds any class
     */
    BeanClasses(IndexView index, IndexView all) {
        this.index = index;
        this.all = all;
        this.state = new BeanState(index, all);
    }

    boolean isOfApplication(ClassInfo type) {
        return index.getClassByName(type.name()) != null && !isLibrary(type);
    }

    /** Workshops and quickstarts have packages below {@code io.quarkus} too. Extensions have {@code runtime} in theirs. */
    static boolean isLibrary(ClassInfo type) {
        String name = type.name().toString();
        return LIBRARIES.stream().anyMatch(name::startsWith) && (!name.startsWith("io.quarkus.") || name.contains(".runtime."));
    }

    /** @param annotations of the class, with those that extensions have added */
    boolean hasOneInstance(ClassInfo type, Collection<AnnotationInstance> annotations) {
        if (type.isInterface() || Modifier.isAbstract(type.flags())) {
            return false;
        }
        List<DotName> scopes = annotations.stream().map(AnnotationInstance::name)
                .filter(it -> state.givesScope(it) && !it.equals(ADDED)).toList();
        if (!scopes.isEmpty()) {
            return scopes.equals(List.of(DotNames.APPLICATION_SCOPED)) || scopes.equals(List.of(DotNames.SINGLETON));
        }
        // The default scope of a REST resource.
        return isResource(type)
                && supertypes(type).flatMap(it -> it.declaredAnnotations().stream()).map(AnnotationInstance::name)
                        .noneMatch(it -> state.givesScope(it) || it.withoutPackagePrefix().equals("RegisterRestClient"));
    }

    /** Whether it has a {@code @ConfigProperty} whose type keeps one value. */
    boolean hasPlainProperty(ClassInfo type) {
        return JandexTypes.withSuperclasses(type, all).flatMap(it -> it.annotations(ConfigProperty.class).stream())
                .map(AnnotationInstance::target)
                .anyMatch(it -> isPlain(it) && !(it.kind() == AnnotationTarget.Kind.METHOD_PARAMETER
                        && it.asMethodParameter().method().hasDeclaredAnnotation(DotNames.PRODUCES)));
    }

    boolean hasPlainProperty(MethodInfo method) {
        return method.annotations(ConfigProperty.class).stream().map(AnnotationInstance::target).anyMatch(BeanClasses::isPlain);
    }

    private static boolean isPlain(AnnotationTarget place) {
        return switch (place.kind()) {
            case FIELD -> !InjectedDeclarations.isLive(place.asField().type());
            case METHOD_PARAMETER -> !InjectedDeclarations.isLive(place.asMethodParameter().type());
            default -> false;
        };
    }

    /** Such a bean then sees one revision of the mapping in each call. */
    boolean injectsMapping(ClassInfo type) {
        return JandexTypes.withSuperclasses(type, all)
                .flatMap(it -> Stream.concat(it.fields().stream().map(FieldInfo::type),
                        it.constructors().stream().flatMap(its -> its.parameterTypes().stream())))
                .map(it -> index.getClassByName(it.name()))
                .anyMatch(it -> it != null && it.hasDeclaredAnnotation(ConfigMapping.class));
    }

    /**
     * Null if the bean can be created anew.
     *
     * @param hasProxy whether its callers already get a proxy
     */
    @Nullable
    String whyItMustStay(ClassInfo type, boolean hasProxy) {
        List<ClassInfo> classes = JandexTypes.withSuperclasses(type, all).toList();
        return Stream.of(Stream.ofNullable(state.of(type)), classes.stream().flatMap(BeanClasses::callbacks),
                supertypes(type).skip(1).map(it -> it.name().withoutPackagePrefix())
                        .filter(it -> CALLED_ONCE.stream().anyMatch(it::endsWith))
                        .map(it -> "it implements " + it + ", which is called once"),
                index.getKnownDirectSubclasses(type.name()).stream().map(it -> it.name() + " would inherit its scope"),
                hasProxy ? Stream.<String> empty() : Stream.ofNullable(whyItCanHaveNoProxy(type, classes)))
                .flatMap(it -> it).findFirst().orElse(null);
    }

    private static Stream<String> callbacks(ClassInfo type) {
        return Stream.of(
                ONCE.entrySet().stream().filter(it -> type.hasAnnotation(it.getKey())).map(Map.Entry::getValue).sorted(),
                // Quarkus takes a method with a scope for a producer.
                type.methods().stream().filter(it -> BuiltinScope.isIn(it.declaredAnnotations()))
                        .map(it -> "it produces beans, which would keep their values"),
                type.annotations(DotNames.OBSERVES).stream().map(it -> it.target().asMethodParameter().type().name())
                        .filter(it -> LIFECYCLE.stream().anyMatch(it.toString()::startsWith))
                        .map(it -> "it observes " + it.withoutPackagePrefix()),
                type.methods().stream().filter(it -> Modifier.isSynchronized(it.flags()) && !Modifier.isStatic(it.flags()))
                        .map(it -> it.name() + "() is synchronized, and two instances would have two locks"))
                .flatMap(it -> it);
    }

    private boolean isResource(ClassInfo type) {
        return supertypes(type).anyMatch(it -> it.hasDeclaredAnnotation(PATH));
    }

    /** A proxy has another class, and no values in its fields. Quarkus REST needs neither, but other code may. */
    private @Nullable String whyItCanHaveNoProxy(ClassInfo type, List<ClassInfo> classes) {
        MethodInfo inherited = classes.size() < 2 ? null : classes.get(1).method("<init>");
        if (!isResource(type) || type.hasDeclaredAnnotation(DotNames.NAMED)) {
            return "it is a singleton, whose users may rely on having no proxy";
        } else if (type.isRecord() || type.isSealed() || !type.typeParameters().isEmpty()
                || (classes.size() > 1 && (inherited == null || Modifier.isPrivate(inherited.flags())))) {
            return "it is a singleton that can't have a proxy";
        }
        return classes.stream().filter(this::isInjected).flatMap(it -> it.fields().stream())
                .filter(it -> !Modifier.isPrivate(it.flags()) && !Modifier.isStatic(it.flags())).findFirst()
                .map(it -> "it is a singleton, and other classes may read its field " + it.name()
                        + ", which a proxy would not have")
                .orElse(null);
    }

    private boolean isInjected(ClassInfo type) {
        return index.getKnownClasses().stream()
                .flatMap(user -> Stream.concat(user.fields().stream().map(FieldInfo::type),
                        user.methods().stream().flatMap(it -> it.parameterTypes().stream())))
                .anyMatch(it -> it.toString().contains(type.name().toString()));
    }

    /** The class itself first. */
    private Stream<ClassInfo> supertypes(ClassInfo type) {
        return Stream.concat(Stream.of(type), Stream.concat(Stream.ofNullable(type.superName()), type.interfaceNames().stream())
                .map(all::getClassByName).filter(Objects::nonNull).flatMap(this::supertypes));
    }
}
