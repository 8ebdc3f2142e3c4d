package io.quarkiverse.raftconfig.deployment.beans;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.ClassInfo;

import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.InjectionPointInfo;
import io.quarkus.deployment.builditem.ConfigClassBuildItem;

/** Finds the names that each bean or mapping reads. With {@code live=safe}, those of one write wait together. */
final class ReadTogetherFinder {
    private ReadTogetherFinder() {
    }

    /** By bean or mapping, the names that it reads, or the prefixes of their groups. */
    static Map<String, List<String>> prefixesByPlace(ApplicationCode code, List<BeanInfo> beans,
            List<ConfigClassBuildItem> mappings) {
        Map<String, List<String>> found = new TreeMap<>();
        mappings.forEach(it -> add(found, it.getConfigClass().getName(),
                MappingNaming.prefixesByMethod(it.getConfigClass(), it.getPrefix()).values().stream()));
        for (BeanInfo bean : beans) {
            AnnotationTarget target = bean.getTarget().orElse(null);
            if (target == null || bean.isProducerField()) {
                continue;
            }
            List<BeanInfo> parts = Stream.concat(ConfigCallFinder.createdWith(bean), Stream.ofNullable(bean.getDeclaringBean()))
                    .toList();
            Stream<String> injected = parts.stream().flatMap(it -> it.getAllInjectionPoints().stream())
                    .flatMap(ReadTogetherFinder::nameOf);
            Stream<String> mapped = parts.stream().flatMap(it -> readFromMappings(it, mappings, code));
            add(found, target instanceof ClassInfo type ? type.name().toString() : KeepingCode.place(target.asMethod()),
                    Stream.concat(injected, mapped));
        }
        return found;
    }

    private static void add(Map<String, List<String>> found, String place, Stream<String> prefixes) {
        prefixes.distinct().sorted().forEach(it -> found.computeIfAbsent(place, _ -> new ArrayList<>()).add(it));
    }

    private static Stream<String> nameOf(InjectionPointInfo point) {
        AnnotationInstance live = point.getRequiredQualifier(LiveValueTransformer.LIVE_VALUE_OF);
        AnnotationInstance property = live != null && !live.value("mapping").asBoolean() ? live
                : point.getRequiredQualifier(HeldNamesProcessor.CONFIG_PROPERTY);
        AnnotationTarget target = point.getAnnotationTarget();
        return property == null || target == null ? Stream.empty() : Stream.of(LiveValueTransformer.nameOf(property, target));
    }

    /** Only what the bean calls: one mapping may have all properties of the application. */
    private static Stream<String> readFromMappings(BeanInfo bean, List<ConfigClassBuildItem> mappings, ApplicationCode code) {
        MappingReadFinder reads = new MappingReadFinder(code, new LogAnalyzer(code));
        boolean injectsMapping = bean.getAllInjectionPoints().stream()
                .anyMatch(it -> reads.prefixOf(it.getRequiredType().name().toString('/')).isPresent());
        if (!injectsMapping || bean.isSynthetic()) {
            return Stream.empty();
        }
        Stream<MethodFlow> methods = bean.isProducerMethod() ? code.method(bean.getTarget().orElseThrow().asMethod()).stream()
                : code.withSupertypes(bean.getBeanClass().toString('/')).stream().flatMap(code::methodsOf);
        Map<String, Set<String>> paths = MappingCallFinder.paths(methods, reads);
        return mappings.stream().flatMap(it -> MappingCallFinder.prefixes(it, paths));
    }
}
