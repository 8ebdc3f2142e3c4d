package io.quarkiverse.raftconfig.deployment.beans;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;

import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.deployment.builditem.ConfigClassBuildItem;

/**
 * Finds the mapping methods that are called by code which keeps values until a restart, such as a producer. With
 * {@code live=safe}, the properties behind these methods are held from the start.
 */
record MappingCallFinder(IndexView index, Collection<BeanInfo> beans, NonReloadableBeansBuildItem nonReloadable,
        List<ConfigClassBuildItem> mappings) {

    /** By the name of such code, as {@code keptBy} shows it, the prefixes of the names that these methods return. */
    Map<String, List<String>> prefixesByPlace() {
        ConfigCallFinder calls = ConfigCallFinder.withoutLambdas(index);
        // A call of a live bean holds all its names, and only when it happens.
        Set<String> live = beans.stream()
                .filter(it -> it.isClassBean() && LiveInjectionPoints.isScoped(it) && !nonReloadable.isNonReloadable(it))
                .map(it -> it.getBeanClass().toString()).collect(Collectors.toSet());
        Map<String, List<String>> found = new TreeMap<>();
        lastingCode(calls).forEach((place, code) -> {
            Map<String, Set<String>> reached = calls.reachedMethods(code.stream(), live);
            List<String> prefixes = mappings.stream().flatMap(it -> prefixes(it, reached)).distinct().sorted().toList();
            if (!prefixes.isEmpty()) {
                found.put(place, new ArrayList<>(prefixes));
            }
        });
        return found;
    }

    /** The creations of non-reloadable beans, their producers, and the methods with cached results. */
    private Map<String, List<MethodInfo>> lastingCode(ConfigCallFinder calls) {
        Map<String, List<MethodInfo>> code = new HashMap<>();
        BiConsumer<String, MethodInfo> add = (place, method) -> code.computeIfAbsent(place, it -> new ArrayList<>())
                .add(method);
        beans.stream()
                .filter(it -> nonReloadable.isNonReloadable(it) || BuiltinScope.APPLICATION.is(it.getScope())
                        || BuiltinScope.SINGLETON.is(it.getScope()))
                .flatMap(ConfigCallFinder::createdWith).distinct().forEach(bean -> calls.creation(bean).forEach(
                        method -> add.accept(bean.isClassBean() ? bean.getBeanClass().toString() : place(method), method)));
        index.getAnnotations(ReloadableClassCheck.CACHE_RESULT).stream().map(AnnotationInstance::target)
                .filter(it -> it.kind() == AnnotationTarget.Kind.METHOD
                        && HeldNamesProcessor.canBeIntercepted(it.asMethod(), index))
                .forEach(it -> add.accept(place(it.asMethod()), it.asMethod()));
        return code;
    }

    static String place(MethodInfo method) {
        return method.declaringClass().name() + "#" + method.name() + "()";
    }

    /** A method without a name of its own, such as a default method, may read all of the mapping. */
    private static Stream<String> prefixes(ConfigClassBuildItem mapping, Map<String, Set<String>> reached) {
        Set<String> methods = reached.get(mapping.getConfigClass().getName());
        if (methods == null) {
            return Stream.empty();
        }
        Map<String, String> byMethod = MappingNaming.prefixesByMethod(mapping.getConfigClass(), mapping.getPrefix());
        // "class" stands for its class literal.
        return methods.stream().filter(it -> !it.equals("class")).map(it -> byMethod.getOrDefault(it, mapping.getPrefix()));
    }
}
