package io.quarkiverse.raftconfig.deployment;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jboss.jandex.Type;

import io.quarkiverse.raftconfig.deployment.beans.ConfigCallFinder;
import io.quarkiverse.raftconfig.deployment.beans.JandexTypes;
import io.quarkiverse.raftconfig.deployment.beans.ReloadableClassCheck;
import io.quarkiverse.raftconfig.deployment.schema.RestClientDeclarations;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.InjectionPointInfo;

/**
 * Finds the properties that the application's own authentication and authorization beans read, directly or through other beans.
 * These need protection: a user who may write one of them could become an administrator.
 */
record SecurityBeanProperties(IndexView index, Collection<BeanInfo> beans, List<PropertyDeclaration> declarations) {

    private static final Set<String> LOGIN_TYPES = Set.of("io.quarkus.vertx.http.runtime.security.HttpAuthenticationMechanism",
            "io.quarkus.vertx.http.runtime.security.HttpSecurityPolicy", "io.quarkus.security.identity.IdentityProvider",
            "io.quarkus.security.identity.SecurityIdentityAugmentor", "io.quarkus.security.spi.runtime.AuthorizationController",
            "io.quarkus.oidc.TenantResolver", "io.quarkus.oidc.TenantConfigResolver", "io.quarkus.oidc.TokenCustomizer",
            "io.quarkus.keycloak.pep.TenantPolicyConfigResolver", "io.quarkus.security.webauthn.WebAuthnUserProvider",
            "io.smallrye.jwt.auth.principal.JWTCallerPrincipalFactory", "org.jose4j.jwt.consumer.Validator");
    /** Their observers configure the security in code. */
    private static final Set<String> EVENTS = Set.of("io.quarkus.vertx.http.security.HttpSecurity", "io.quarkus.oidc.Oidc");
    /** {@code Priorities.HEADER_DECORATOR} of Jakarta REST. Filters of authentication and authorization have lower ones. */
    private static final int PRIORITY_AFTER_LOGIN = 3000;
    private static final Pattern NAME = Pattern.compile("[A-Za-z][\\w-]*(\\.[\\w-]+)+|[A-Z]+(_[A-Z0-9]+)+");

    /** As globs, sorted. */
    List<String> find() {
        Set<BeanInfo> involved = new HashSet<>();
        beans.stream().filter(this::isOfLogin).forEach(bean -> addWithDependencies(bean, involved));
        List<ClassInfo> classes = involved.stream().flatMap(this::classesOf).distinct().toList();
        Set<String> classNames = classes.stream().map(type -> type.name().toString()).collect(Collectors.toSet());
        ConfigCallFinder.Reach reach = new ConfigCallFinder(index)
                .reachOf(classes.stream().flatMap(type -> type.methods().stream()));
        Set<String> injectedTypes = involved.stream().flatMap(bean -> bean.getAllInjectionPoints().stream())
                .map(point -> point.getRequiredType().name().toString()).collect(Collectors.toSet());
        // Many applications have one mapping for everything, so only the methods that are called count.
        Set<String> methods = new HashSet<>(reach.methods());
        reach.methods().forEach(method -> addGroupsIn(method, methods));
        Stream<String> declared = declarations.stream()
                .filter(place -> place.mapped() ? methods.contains(place.declaredBy())
                        : classNames.contains(place.declaredIn()) || injectedTypes.contains(place.declaredIn()))
                .map(PropertyDeclaration::name);
        return Stream.of(declared, reach.texts().stream().filter(NAME.asMatchPredicate()), clientSettings(injectedTypes))
                .flatMap(names -> names).distinct().sorted().toList();
    }

    /** Any property of a group makes that group appear in a map, list or optional, which the login may check. */
    private void addGroupsIn(String method, Set<String> methods) {
        int hash = method.indexOf('#');
        ClassInfo owner = index.getClassByName(method.substring(0, hash));
        MethodInfo getter = owner == null || !owner.isInterface() ? null
                : owner.method(method.substring(hash + 1, method.length() - "()".length()));
        if (getter != null && getter.returnType().kind() == Type.Kind.PARAMETERIZED_TYPE) {
            addMethodsOf(getter.returnType(), methods, new HashSet<>());
        }
    }

    private void addMethodsOf(Type type, Set<String> methods, Set<ClassInfo> seen) {
        ClassInfo group = index.getClassByName(type.name());
        if (type.kind() == Type.Kind.PARAMETERIZED_TYPE) {
            type.asParameterizedType().arguments().forEach(argument -> addMethodsOf(argument, methods, seen));
        } else if (group != null && group.isInterface() && seen.add(group)) {
            group.interfaceTypes().forEach(parent -> addMethodsOf(parent, methods, seen));
            for (MethodInfo getter : group.methods()) {
                methods.add(group.name() + "#" + getter.name() + "()");
                addMethodsOf(getter.returnType(), methods, seen);
            }
        }
    }

    private boolean isOfLogin(BeanInfo bean) {
        boolean isFilter = has(bean, Set.of("jakarta.ws.rs.container.ContainerRequestFilter"));
        return has(bean, LOGIN_TYPES)
                || classesOf(bean).anyMatch(type -> type.hasAnnotation("io.quarkus.security.PermissionChecker")
                        || (isFilter && hasLoginPriority(type.annotations("jakarta.annotation.Priority"), "value"))
                        || hasLoginPriority(type.annotations("org.jboss.resteasy.reactive.server.ServerRequestFilter"),
                                "priority")
                        || type.methods().stream().flatMap(method -> method.parameterTypes().stream())
                                .anyMatch(parameter -> EVENTS.contains(parameter.name().toString())));
    }

    private static boolean has(BeanInfo bean, Set<String> types) {
        return bean.getTypes().stream().anyMatch(type -> types.contains(type.name().toString()));
    }

    private static boolean hasLoginPriority(Collection<AnnotationInstance> annotations, String member) {
        return annotations.stream().flatMap(annotation -> Stream.ofNullable(annotation.value(member)))
                .anyMatch(priority -> priority.asInt() < PRIORITY_AFTER_LOGIN);
    }

    private void addWithDependencies(BeanInfo bean, Set<BeanInfo> involved) {
        if (classesOf(bean).findAny().isPresent() && involved.add(bean)) {
            Stream.concat(Stream.ofNullable(bean.getDeclaringBean()),
                    bean.getAllInjectionPoints().stream().flatMap(this::injected))
                    .forEach(dependency -> addWithDependencies(dependency, involved));
        }
    }

    /** An {@code Instance} or a list may have each bean of its type. */
    private Stream<BeanInfo> injected(InjectionPointInfo point) {
        if (point.isDelegate()) {
            return Stream.empty();
        }
        Type type = point.getType();
        boolean isLookup = point.isProgrammaticLookup() || point.getRequiredQualifiers().stream()
                .anyMatch(qualifier -> qualifier.name().toString().equals("io.quarkus.arc.All"));
        return isLookup && type.kind() == Type.Kind.PARAMETERIZED_TYPE
                ? beans.stream().filter(bean -> bean.getTypes().containsAll(type.asParameterizedType().arguments()))
                : Stream.ofNullable(point.getResolvedBean());
    }

    /** The classes of the application that have the code of {@code bean}, or of its producer. */
    private Stream<ClassInfo> classesOf(BeanInfo bean) {
        ClassInfo type = bean.isSynthetic() ? null : index.getClassByName(bean.getBeanClass());
        return type == null || ReloadableClassCheck.isLibrary(type) ? Stream.empty()
                : JandexTypes.withSuperclasses(type, index).filter(parent -> !ReloadableClassCheck.isLibrary(parent));
    }

    /** With the address of a REST client, a writer chooses its answers. */
    private Stream<String> clientSettings(Set<String> injectedTypes) {
        return index.getAnnotations(RestClientDeclarations.REGISTERED).stream()
                .filter(client -> injectedTypes.contains(client.target().toString()))
                .flatMap(client -> Stream.concat(Stream.of(client.target().toString()),
                        Stream.ofNullable(client.value("configKey")).map(AnnotationValue::asString)))
                .flatMap(key -> Stream.of(key + "/mp-rest/*", "quarkus.rest-client." + key + ".*"));
    }
}
