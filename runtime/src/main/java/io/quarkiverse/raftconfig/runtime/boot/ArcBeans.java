package io.quarkiverse.raftconfig.runtime.boot;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.inject.Singleton;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.fleet.trials.CheckedHealth;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe;
import io.quarkiverse.raftconfig.runtime.live.ConfigScopeContext;
import io.quarkiverse.raftconfig.runtime.live.EarlyInjections;
import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.InjectableContext;
import io.quarkus.arc.InstanceHandle;

/** What the start needs to know about the beans of the application. */
final class ArcBeans {
    private ArcBeans() {
    }

    /** The classes of the beans that exist already, such as features of Quarkus REST, and the {@link EarlyInjections}. */
    static Set<String> earlyPlaces() {
        ArcContainer container = Arc.container();
        if (container == null) {
            return Set.of();
        }
        Stream<String> classes = Stream.of(Singleton.class, ApplicationScoped.class, ConfigScoped.class)
                .map(container::getActiveContext).filter(Objects::nonNull)
                .flatMap(it -> it.getState().getContextualInstances().keySet().stream())
                .filter(it -> it.getKind() == InjectableBean.Kind.CLASS)
                .flatMap(it -> Stream.<Class<?>> iterate(it.getBeanClass(), Objects::nonNull, Class::getSuperclass))
                .map(Class::getName);
        Stream<String> members = container.select(EarlyInjections.class).stream().flatMap(EarlyInjections::members);
        return Stream.concat(classes, members).collect(Collectors.toSet());
    }

    /** Without the classes that only have producers, or that extensions have described by code. */
    static Set<Class<?>> beanClasses() {
        return Arc.container().beanManager().getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .filter(it -> it instanceof InjectableBean<?> bean && bean.getKind() == InjectableBean.Kind.CLASS)
                .map(Bean::getBeanClass).collect(Collectors.toSet());
    }

    /** The validators of other extensions; empty if the application has stopped. */
    static List<ExtensionConfigValidator> extensionValidators() {
        ArcContainer beans = Arc.container();
        return beans == null ? List.of()
                : beans.listAll(ExtensionConfigValidator.class).stream().map(InstanceHandle::get).toList();
    }

    /**
     * For each of {@code classes}, whether its beans exist now. Leaves a class out if it has a bean whose scope does not show
     * that, such as {@code @Dependent}.
     */
    static Map<String, List<BooleanSupplier>> existenceOf(Set<String> classes) {
        ArcContainer container = Arc.container();
        Map<String, List<BooleanSupplier>> beans = new HashMap<>();
        Set<String> unknown = new HashSet<>();
        for (Bean<?> bean : container.beanManager().getBeans(Object.class, Any.Literal.INSTANCE)) {
            boolean isShared = bean.getScope() == Singleton.class || bean.getScope() == ApplicationScoped.class
                    || (bean.getScope() == ConfigScoped.class && ConfigScopeContext.ofApplication().nonReloadable().has(bean));
            for (Class<?> type = bean.getBeanClass(); type != null; type = type.getSuperclass()) {
                if (classes.contains(type.getName()) && isShared) {
                    InjectableContext context = container.getActiveContext(bean.getScope());
                    beans.computeIfAbsent(type.getName(), it -> new ArrayList<>()).add(() -> context.get(bean) != null);
                } else if (bean.getScope() != RequestScoped.class && !isShared) {
                    unknown.add(type.getName());
                }
            }
        }
        beans.keySet().removeAll(unknown);
        return beans;
    }

    /** Runs the application's own health checks. May block. */
    static CheckedHealth checkHealth() {
        return Arc.container().select(TrialHealthProbe.class).stream().map(TrialHealthProbe::checkHealth)
                .reduce(CheckedHealth.UP, CheckedHealth::and);
    }
}
