package io.quarkiverse.raftconfig.deployment;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.DotName;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.arc.processor.InjectionPointInfo;
import io.smallrye.config.ConfigMapping;

/** Which injection points get new values because their bean is {@link ConfigScoped}, or because all mappings follow. */
final class LivePoints {
    private final Set<InjectionPointInfo> createdAnew;
    private final Set<InjectionPointInfo> kept;
    private final boolean allMappings;

    /** @param allMappings whether a mapping follows wherever it is injected */
    LivePoints(Collection<BeanInfo> beans, boolean allMappings) {
        this.createdAnew = pointsOf(beans.stream().filter(LivePoints::isScoped));
        this.kept = pointsOf(
                beans.stream().filter(it -> !isScoped(it) && !isDependent(it) && !BuiltinScope.REQUEST.is(it.getScope())));
        this.allMappings = allMappings;
    }

    boolean isLive(InjectionPointInfo point) {
        return createdAnew.contains(point);
    }

    /** Whether a live point is in a {@code @Dependent} class that a bean of another scope injects too. */
    boolean isAlsoKept(InjectionPointInfo point) {
        return isLive(point) && kept.contains(point);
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

    /** Those of {@code beans}, and of the {@code @Dependent} beans that are created with them. */
    private static Set<InjectionPointInfo> pointsOf(Stream<BeanInfo> beans) {
        Set<InjectionPointInfo> points = new HashSet<>();
        Set<BeanInfo> seen = new HashSet<>();
        Deque<BeanInfo> open = beans.collect(Collectors.toCollection(ArrayDeque::new));
        for (BeanInfo bean = open.poll(); bean != null; bean = open.poll()) {
            if (seen.add(bean)) {
                points.addAll(bean.getAllInjectionPoints());
                Stream.concat(Stream.of(bean.getDeclaringBean()),
                        bean.getAllInjectionPoints().stream().map(InjectionPointInfo::getResolvedBean))
                        .filter(LivePoints::isDependent).forEach(open::add);
            }
        }
        return points;
    }

    private static boolean isScoped(BeanInfo bean) {
        return bean.getScope().getDotName().equals(ConfigScopeProcessor.SCOPE);
    }

    private static boolean isDependent(@Nullable BeanInfo bean) {
        return bean != null && BuiltinScope.DEPENDENT.is(bean.getScope());
    }
}
