package io.quarkiverse.raftconfig.deployment;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.DotName;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.arc.processor.InjectionPointInfo;
import io.smallrye.config.ConfigMapping;

/** Which injection points get new values because their bean is {@link ConfigScoped}, or because all mappings follow. */
final class LivePoints {
    private final Set<InjectionPointInfo> createdAnew;
    private final Set<InjectionPointInfo> kept;
    private final boolean allMappings;

    /** @param allMappings whether a mapping follows wherever it is injected */
    LivePoints(Collection<BeanInfo> beans, StayingBeansBuildItem staying, boolean allMappings) {
        // A lookup is no part of a creation, so its values cause no new instance. But the bean may keep what it has looked up.
        this.createdAnew = pointsOf(beans.stream().filter(it -> isScoped(it) && !staying.stays(it)), beans,
                it -> !it.isProgrammaticLookup());
        this.kept = pointsOf(beans.stream().filter(it -> staying.stays(it) || staying.hasLastingResults(it)
                || (!isScoped(it) && !isDependent(it) && !isOfRequest(it))), beans,
                it -> !it.getRequiredType().name().equals(DotNames.OBJECT));
        this.allMappings = allMappings;
    }

    boolean isLive(InjectionPointInfo point) {
        return createdAnew.contains(point);
    }

    /** Whether an instance, or a result that was made from it, keeps the value of {@code point} until a restart. */
    boolean isKept(InjectionPointInfo point) {
        return kept.contains(point);
    }

    /**
     * Whether {@code point} gets new values, but the old ones last too: in a {@code @Dependent} class that a bean of another
     * scope injects, or in a result that a cache or a framework keeps.
     */
    boolean isAlsoKept(InjectionPointInfo point) {
        return isKept(point) && (isLive(point) || point.getTargetBean().filter(LivePoints::isOfRequest).isPresent());
    }

    /** Whether {@code point} gets new values of {@code mapping}, which it injects. */
    boolean followsMapping(InjectionPointInfo point, Class<?> mapping, String prefix) {
        ConfigMapping own = mapping.getAnnotation(ConfigMapping.class);
        return (allMappings || isLive(point)) && own != null && own.prefix().equals(prefix);
    }

    /** Whether {@code point} injects {@code mapping} with {@code prefix}. */
    static boolean injects(InjectionPointInfo point, Class<?> mapping, String prefix) {
        BeanInfo bean = point.getResolvedBean();
        DotName type = bean != null && bean.isSynthetic() ? bean.getBeanClass() : point.getRequiredType().name();
        AnnotationTarget target = point.getAnnotationTarget();
        AnnotationInstance other = target == null ? null : target.declaredAnnotation(ConfigMapping.class);
        ConfigMapping own = mapping.getAnnotation(ConfigMapping.class);
        return type.toString().equals(mapping.getName()) && prefix.equals(
                other != null && other.value("prefix") != null ? other.value("prefix").asString()
                        : own == null ? "" : own.prefix());
    }

    /**
     * Those of {@code owners}, and of the {@code @Dependent} beans, interceptors and decorators that are created with them.
     *
     * @param counts whether the beans of an injection point count
     */
    private static Set<InjectionPointInfo> pointsOf(Stream<BeanInfo> owners, Collection<BeanInfo> beans,
            Predicate<InjectionPointInfo> counts) {
        Set<InjectionPointInfo> points = new HashSet<>();
        Set<BeanInfo> seen = new HashSet<>();
        Deque<BeanInfo> open = owners.collect(Collectors.toCollection(ArrayDeque::new));
        for (BeanInfo bean = open.poll(); bean != null; bean = open.poll()) {
            if (seen.add(bean)) {
                points.addAll(bean.getAllInjectionPoints());
                Stream.ofNullable(bean.getDeclaringBean()).filter(LivePoints::isDependent).forEach(open::add);
                bean.getAllInjectionPoints().stream().filter(counts).flatMap(it -> OwnedBeans.dependentsOf(it, beans))
                        .forEach(open::add);
                open.addAll(bean.getBoundInterceptors());
                open.addAll(bean.getBoundDecorators());
            }
        }
        return points;
    }

    static boolean isScoped(BeanInfo bean) {
        return bean.getScope().getDotName().equals(ConfigScopeProcessor.SCOPE);
    }

    private static boolean isOfRequest(BeanInfo bean) {
        return BuiltinScope.REQUEST.is(bean.getScope());
    }

    private static boolean isDependent(BeanInfo bean) {
        return BuiltinScope.DEPENDENT.is(bean.getScope());
    }
}
