package io.quarkiverse.raftconfig.deployment.beans;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.DefinitionException;
import jakarta.enterprise.inject.spi.InjectionPoint;

import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.ClassType;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.Type;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.runtime.LiveLifecycle;
import io.quarkiverse.raftconfig.runtime.live.ConfigScopeContext;
import io.quarkiverse.raftconfig.runtime.live.CountsCalls;
import io.quarkiverse.raftconfig.runtime.live.LiveMappings;
import io.quarkiverse.raftconfig.runtime.live.ReloadFailureProbe;
import io.quarkiverse.raftconfig.runtime.live.ReloadScheduler;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig.Live;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.BeanDiscoveryFinishedBuildItem;
import io.quarkus.arc.deployment.ContextRegistrationPhaseBuildItem;
import io.quarkus.arc.deployment.ContextRegistrationPhaseBuildItem.ContextConfiguratorBuildItem;
import io.quarkus.arc.deployment.CustomScopeBuildItem;
import io.quarkus.arc.deployment.SyntheticBeanBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem.ValidationErrorBuildItem;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.BuildExtension;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.arc.processor.ObserverInfo;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.ConfigClassBuildItem;
import io.quarkus.runtime.Startup;

/** The scope {@link ConfigScoped}, and live mappings. An application that uses neither gets nothing of it. */
public final class ConfigScopeProcessor {
    static final DotName SCOPE = DotName.createSimple(ConfigScoped.class);
    /** After the transformations of other extensions, which may add a scope. */
    static final int LAST = AnnotationTransformation.DEFAULT_PRIORITY_VALUE - 500;
    private static final int FIRST = Integer.MAX_VALUE;

    static boolean isUsed(RaftConfigBuildTimeConfig config, CombinedIndexBuildItem index) {
        return config.live().isPresent() || !index.getIndex().getAnnotations(SCOPE).isEmpty();
    }

    /** Without a node, no instance is ever replaced. */
    @BuildStep(onlyIfNot = RaftConfigEnabled.class)
    AnnotationsTransformerBuildItem withoutNode() {
        return new AnnotationsTransformerBuildItem(AnnotationTransformation.builder().priority(FIRST)
                .whenAnyMatch(SCOPE).transform(it -> {
                    it.remove(annotation -> annotation.name().equals(SCOPE));
                    it.add(ApplicationScoped.class);
                }));
    }

    /** Otherwise other extensions would add their default scope, for instance to a class with a scheduled method. */
    @BuildStep(onlyIf = RaftConfigEnabled.class)
    CustomScopeBuildItem scope() {
        return new CustomScopeBuildItem(SCOPE);
    }

    @BuildStep(onlyIf = RaftConfigEnabled.class)
    void context(RaftConfigBuildTimeConfig config, CombinedIndexBuildItem index, ContextRegistrationPhaseBuildItem phase,
            BuildProducer<ContextConfiguratorBuildItem> contexts) {
        if (isUsed(config, index)) {
            contexts.produce(new ContextConfiguratorBuildItem(
                    phase.getContext().configure(ConfigScoped.class).normal().contextClass(ConfigScopeContext.class)));
        }
    }

    @BuildStep(onlyIf = RaftConfigEnabled.class)
    void beans(RaftConfigBuildTimeConfig config, CombinedIndexBuildItem index, BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<AnnotationsTransformerBuildItem> transformers) {
        if (!isUsed(config, index)) {
            return;
        }
        beans.produce(AdditionalBeanBuildItem.builder().setUnremovable()
                .addBeanClasses(ReloadScheduler.class, ReloadFailureProbe.class, LiveLifecycle.class).build());
        beans.produce(new AdditionalBeanBuildItem(CountsCalls.class, CountsCalls.Counter.class, LiveMappings.Newest.class));
        IndexView classes = index.getComputingIndex();
        transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forClasses()
                .when(it -> JandexTypes.withSuperclasses(it.declaration().asClass(), index.getIndex())
                        .anyMatch(type -> type.hasDeclaredAnnotation(SCOPE))
                        && JandexTypes.withSuperclasses(it.declaration().asClass(), classes)
                                .anyMatch(type -> type.hasAnnotation(PreDestroy.class)))
                .transform(it -> it.add(CountsCalls.class))));
    }

    /** Only the first instance would be initialized. The setting {@code live} allows only observers that just log. */
    @BuildStep(onlyIf = RaftConfigEnabled.class)
    void rejectObserversOfTheStart(ValidationPhaseBuildItem phase, CombinedIndexBuildItem index,
            BuildProducer<ValidationErrorBuildItem> errors) {
        Set<BeanInfo> observing = phase.getContext().get(BuildExtension.Key.OBSERVERS).stream()
                .filter(it -> !it.isSynthetic() && !Modifier.isStatic(it.getObserverMethod().flags())
                        && it.getObservedType().name().equals(ReloadableClassCheck.STARTUP_EVENT))
                .map(ObserverInfo::getDeclaringBean)
                .filter(it -> LiveInjectionPoints.isAnnotated(it, index.getComputingIndex())).collect(Collectors.toSet());
        for (BeanInfo bean : phase.getContext().beans().withScope(SCOPE).classBeans()) {
            ClassInfo type = bean.getImplClazz();
            if (observing.contains(bean) || type.methods().stream().anyMatch(it -> it.hasDeclaredAnnotation(Startup.class))) {
                errors.produce(new ValidationErrorBuildItem(new DefinitionException(type.name()
                        + " is @ConfigScoped, and has a method that runs once at the start. Later instances would miss it: "
                        + "use @PostConstruct instead.")));
            }
        }
    }

    /** Injection points are not resolved yet. So if any bean has the scope, all injected mappings get these beans. */
    @BuildStep(onlyIf = RaftConfigEnabled.class)
    void mappings(RaftConfigBuildTimeConfig config, BeanDiscoveryFinishedBuildItem discovered,
            List<ConfigClassBuildItem> classes, BuildProducer<SyntheticBeanBuildItem> beans) {
        boolean everywhere = config.makesLive(Live.MAPPINGS);
        if (!everywhere && discovered.beanStream().withScope(SCOPE).isEmpty()) {
            return;
        }
        Set<DotName> injected = discovered.getInjectionPoints().stream().map(it -> it.getRequiredType().name())
                .filter(it -> !it.equals(DotNames.OBJECT)).collect(Collectors.toSet());
        for (ConfigClassBuildItem mapping : classes) {
            if (!canBeLive(mapping) || mapping.getTypes().stream().noneMatch(it -> injected.contains(it.name()))) {
                continue;
            }
            Class<?> type = mapping.getConfigClass();
            String[] methods = MappingNaming.prefixesByMethod(type, mapping.getPrefix()).entrySet().stream()
                    .flatMap(it -> Stream.of(it.getKey(), it.getValue())).toArray(String[]::new);
            for (boolean madeLive : List.of(false, true)) {
                beans.produce(SyntheticBeanBuildItem.configure(type).addType(type).scope(ConfigScoped.class)
                        .addQualifier(AnnotationInstance.builder(LiveMappings.Newest.class).add("madeLive", madeLive).build())
                        .unremovable().creator(LiveMappings.Current.class).param(LiveMappings.TYPE, type)
                        .param(LiveMappings.PREFIX, mapping.getPrefix()).param(LiveMappings.METHODS, methods).done());
            }
            // With the lowest priority, so that a mock of the application wins.
            beans.produce(SyntheticBeanBuildItem.configure(type).types(mapping.getTypes().toArray(Type[]::new))
                    .identifier("raft-config").alternative(true).priority(Integer.MIN_VALUE)
                    .addInjectionPoint(ClassType.create(InjectionPoint.class)).creator(LiveMappings.ForInjection.class)
                    .param(LiveMappings.TYPE, type).param(LiveMappings.PREFIX, mapping.getPrefix())
                    .param(LiveMappings.EVERYWHERE, everywhere).done());
        }
    }

    static boolean canBeLive(ConfigClassBuildItem mapping) {
        return mapping.isMapping() && !(mapping.getPrefix() + ".").startsWith("quarkus.");
    }
}
