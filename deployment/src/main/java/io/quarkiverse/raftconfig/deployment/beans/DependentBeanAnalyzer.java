package io.quarkiverse.raftconfig.deployment.beans;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.inject.ConfigProperties;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.Type;
import org.jspecify.annotations.Nullable;

import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.BuiltinBean;
import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.arc.processor.InjectionPointInfo;
import io.smallrye.config.ConfigMapping;

/**
 * Checks the objects that ArC creates and destroys together with a bean: its {@code @Dependent} beans, interceptors and
 * decorators. A reload replaces them too, so the bean is reloadable only if all of them are known to be safe.
 */
final class DependentBeanAnalyzer {
    private static final DotName INSTANCE_HANDLE = DotName.createSimple("io.quarkus.arc.InstanceHandle");
    private static final Set<BuiltinBean> STATELESS = EnumSet.of(BuiltinBean.EVENT, BuiltinBean.BEAN_MANAGER, BuiltinBean.BEAN,
            BuiltinBean.INTERCEPTED_BEAN, BuiltinBean.DECORATED_BEAN, BuiltinBean.INJECTION_POINT, BuiltinBean.RESOURCE);

    private final Collection<BeanInfo> beans;
    private final ReloadableClassCheck classCheck;
    private final IndexView all;

    DependentBeanAnalyzer(Collection<BeanInfo> beans, ReloadableClassCheck classCheck, IndexView all) {
        this.beans = beans;
        this.classCheck = classCheck;
        this.all = all;
    }

    /** The {@code @Dependent} ones of {@code beans} that {@code point} gets, or may get with a lookup. */
    static Stream<BeanInfo> dependentsOf(InjectionPointInfo point, Collection<BeanInfo> beans) {
        return beansOf(point, beans).filter(it -> BuiltinScope.DEPENDENT.is(it.getScope()));
    }

    /** As {@link #dependentsOf}, with all scopes. */
    static Stream<BeanInfo> beansOf(InjectionPointInfo point, Collection<BeanInfo> beans) {
        BuiltinBean builtin = point.isDelegate() ? null : BuiltinBean.resolve(point);
        Stream<BeanInfo> found = Stream.ofNullable(point.getResolvedBean());
        if (builtin == BuiltinBean.INSTANCE || builtin == BuiltinBean.LIST) {
            // A lookup can add qualifiers, so only the type counts.
            Type element = argument(point.getType());
            DotName type = (element.name().equals(INSTANCE_HANDLE) ? argument(element) : element).name();
            found = isConfiguration(point) ? Stream.empty() : beans.stream().filter(it -> it.hasType(type));
        }
        return found;
    }

    private static Type argument(Type type) {
        return type.kind() == Type.Kind.PARAMETERIZED_TYPE ? type.asParameterizedType().arguments().getFirst() : type;
    }

    private static boolean isConfiguration(InjectionPointInfo point) {
        return Stream.of(ConfigProperty.class, ConfigProperties.class)
                .anyMatch(it -> point.getRequiredQualifier(DotName.createSimple(it)) != null);
    }

    /** Null if all that {@code bean} owns is harmless. */
    @Nullable
    String whyNotReloadable(BeanInfo bean) {
        return ofParts(bean, new HashSet<>(Set.of(bean))).findFirst().orElse(null);
    }

    private Stream<String> ofParts(BeanInfo bean, Set<BeanInfo> seen) {
        return Stream.of(
                bean.getAllInjectionPoints().stream().filter(it -> !it.isDelegate() && !isConfiguration(it))
                        .flatMap(it -> ofPoint(it, seen)),
                bean.getBoundDecorators().stream().flatMap(it -> ofPart("it has the decorator ", it, seen)),
                bean.getBoundInterceptors().stream().filter(it -> !KnownSafeTypes.INTERCEPTOR.has(it.getBeanClass()))
                        .flatMap(it -> ofPart("it has the interceptor ", it, seen)))
                .flatMap(it -> it);
    }

    private Stream<String> ofPoint(InjectionPointInfo point, Set<BeanInfo> seen) {
        BuiltinBean builtin = BuiltinBean.resolve(point);
        if (builtin == null || builtin == BuiltinBean.INSTANCE || builtin == BuiltinBean.LIST) {
            String verb = builtin == BuiltinBean.INSTANCE ? "it can look up" : "it injects";
            return dependentsOf(point, beans).flatMap(it -> ofPart(verb + " the @Dependent bean ", it, seen));
        }
        return STATELESS.contains(builtin) ? Stream.empty() : Stream.of("it injects " + point.getType().name());
    }

    private Stream<String> ofPart(String relation, BeanInfo part, Set<BeanInfo> seen) {
        if (!seen.add(part) || isHandle(part)) {
            return Stream.empty();
        }
        return Stream.concat(Stream.ofNullable(ofItself(part)), ofParts(part, seen)).limit(1)
                .map(it -> relation + part.getProviderType().name() + ": " + it);
    }

    /** A mapping, or an object of a library that only leads to something shared. */
    private boolean isHandle(BeanInfo bean) {
        if (bean.getDisposer() != null || (!bean.isSynthetic() && classCheck.isOfApplication(declaringClass(bean)))) {
            return false;
        }
        return bean.getTypes().stream().filter(it -> it.kind() != Type.Kind.ARRAY && it.kind() != Type.Kind.PRIMITIVE)
                .map(Type::name).anyMatch(name -> {
                    ClassInfo type = all.getClassByName(name);
                    return Stream.of(KnownSafeTypes.HANDLE, KnownSafeTypes.CONFIG, KnownSafeTypes.VALUE)
                            .anyMatch(it -> it.has(name))
                            || (type != null && type.hasDeclaredAnnotation(ConfigMapping.class));
                });
    }

    static ClassInfo declaringClass(BeanInfo bean) {
        return (bean.isProducer() ? bean.getDeclaringBean() : bean).getTarget().orElseThrow().asClass();
    }

    private @Nullable String ofItself(BeanInfo bean) {
        if (bean.isSynthetic()) {
            return "an extension creates it, and it may have state";
        } else if (bean.getDisposer() != null) {
            return "it has a disposer";
        } else if (bean.isProducerMethod()) {
            return classCheck.whyProductIsNotReloadable(bean.getTarget().orElseThrow().asMethod());
        } else if (bean.isProducerField()) {
            return BuiltinScope.DEPENDENT.is(bean.getDeclaringBean().getScope()) && !bean.isStaticProducer()
                    ? "it may have state"
                    : null;
        }
        // It has no proxy, so other classes can assign its fields.
        List<AnnotationTarget> injected = bean.getAllInjectionPoints().stream().map(InjectionPointInfo::getAnnotationTarget)
                .toList();
        return JandexTypes.withSuperclasses(declaringClass(bean), all).flatMap(it -> it.fields().stream())
                .filter(it -> (it.flags() & (Modifier.STATIC | Modifier.FINAL | Modifier.PRIVATE)) == 0
                        && !injected.contains(it))
                .findFirst().map(it -> "its field " + it.name() + " may have state")
                .orElseGet(() -> classCheck.whyNotReloadable(declaringClass(bean)));
    }
}
