package io.quarkiverse.raftconfig.deployment.beans;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;

import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.AnnotationTransformation.TransformationContext;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.logging.Logger;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.runtime.live.NonReloadableBeans;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig.Live;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.BuildExtension;
import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.ConfigClassBuildItem;
import io.quarkus.deployment.builditem.GeneratedResourceBuildItem;
import io.quarkus.deployment.builditem.nativeimage.NativeImageResourceBuildItem;
import io.quarkus.deployment.builditem.nativeimage.ReflectiveClassBuildItem;

/** Makes unchanged beans {@link ConfigScoped}, if the setting {@code live} has them. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
public final class LiveBeansProcessor {
    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".deployment.LiveBeansProcessor");

    private static ReloadableClassCheck classCheck(RaftConfigBuildTimeConfig config, CombinedIndexBuildItem index) {
        return new ReloadableClassCheck(index.getIndex(), index.getComputingIndex(), config.liveExclude().orElse(List.of()));
    }

    @BuildStep
    void beans(RaftConfigBuildTimeConfig config, CombinedIndexBuildItem index,
            BuildProducer<AnnotationsTransformerBuildItem> transformers) {
        if (config.makesLive(Live.BEANS)) {
            ReloadableClassCheck classCheck = classCheck(config, index);
            classCheck.requireExcludedClasses();
            transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forClasses()
                    .priority(ConfigScopeProcessor.LAST).when(it -> {
                        ClassInfo type = it.declaration().asClass();
                        return classCheck.isOfApplication(type) && classCheck.hasOneInstance(type, it.annotations())
                                && (classCheck.hasPlainProperty(type)
                                        || (config.makesLive(Live.MAPPINGS) && classCheck.injectsMapping(type)))
                                && classCheck.whyItKeepsItsScope(type, it.hasAnnotation(ApplicationScoped.class)) == null;
                    }).transform(LiveBeansProcessor::changeScope)));
        }
    }

    public static void changeScope(TransformationContext type) {
        type.remove(it -> it.name().equals(DotNames.APPLICATION_SCOPED) || it.name().equals(DotNames.SINGLETON));
        type.add(ConfigScoped.class);
    }

    /** The scope is given before ArC has resolved anything. Only now is it known what each bean owns. */
    @BuildStep
    NonReloadableBeansBuildItem nonReloadable(RaftConfigBuildTimeConfig config, CombinedIndexBuildItem index,
            ValidationPhaseBuildItem phase,
            BuildProducer<GeneratedResourceBuildItem> resources, BuildProducer<NativeImageResourceBuildItem> images) {
        List<BeanInfo> beans = phase.getContext().beans().collect();
        ReloadableClassCheck classCheck = classCheck(config, index);
        DependentBeanAnalyzer dependentAnalyzer = new DependentBeanAnalyzer(beans, classCheck, index.getComputingIndex());
        Map<BeanInfo, String> reasons = new HashMap<>();
        Set<BeanInfo> withKeptResults = new HashSet<>();
        for (BeanInfo bean : beans) {
            if (!bean.isClassBean() || !classCheck.isOfApplication(bean.getImplClazz())) {
                continue;
            }
            // Another extension may have added the annotation.
            boolean isCached = bean.hasAroundInvokeInterceptorWithBinding(ReloadableClassCheck.CACHE_RESULT);
            if (isCached || (LiveInjectionPoints.isScoped(bean)
                    && classCheck.keptResults(bean.getImplClazz()).findAny().isPresent())) {
                withKeptResults.add(bean);
            }
            if (hasScopeFromSetting(bean, index.getIndex())) {
                String reason = isCached ? ReloadableClassCheck.CACHED : dependentAnalyzer.whyNotReloadable(bean);
                if (reason != null) {
                    reasons.put(bean, reason);
                }
            }
        }
        if (!reasons.isEmpty()) {
            resources.produce(new GeneratedResourceBuildItem(NonReloadableBeans.RESOURCE, reasons.keySet().stream()
                    .map(BeanInfo::getIdentifier).sorted().collect(Collectors.joining("\n")).getBytes(StandardCharsets.UTF_8)));
            images.produce(new NativeImageResourceBuildItem(NonReloadableBeans.RESOURCE));
        }
        ApplicationCode code = new ApplicationCode(index.getIndex());
        NonReloadableBeansBuildItem nonReloadable = new NonReloadableBeansBuildItem(reasons.keySet(), withKeptResults,
                beans.stream().flatMap(it -> new AsynchronousCaches(code).pointsOf(it, index.getComputingIndex()))
                        .collect(Collectors.toSet()));
        if (config.makesLive(Live.BEANS)) {
            SortedMap<String, String> kept = describeNonReloadable(beans, reasons, classCheck,
                    new LiveInjectionPoints(beans, nonReloadable, index.getComputingIndex(), config.makesLive(Live.MAPPINGS)));
            if (!kept.isEmpty()) {
                logAdvice(kept, code, new KeepingCode(index.getIndex(), beans, nonReloadable)
                        .placesByUsedClass(phase.getContext().get(BuildExtension.Key.OBSERVERS)));
            }
        }
        for (String name : config.liveExclude().orElse(List.of())) {
            if (beans.stream()
                    .anyMatch(it -> LiveInjectionPoints.isScoped(it) && !nonReloadable.isNonReloadable(it)
                            && it.hasType(DotName.createSimple(name)))) {
                LOG.warnf(
                        "quarkus.raft-config.live-exclude names %s, which is still live. The setting does not apply to "
                                + "@ConfigScoped beans, mappings and REST clients.",
                        name);
            }
        }
        return nonReloadable;
    }

    /** A new instance gets what other code has changed in the old one. That needs the fields of all that an instance owns. */
    @BuildStep
    OwnedClassesBuildItem ownedClasses(RaftConfigBuildTimeConfig config, CombinedIndexBuildItem index,
            ValidationPhaseBuildItem phase, NonReloadableBeansBuildItem nonReloadable, List<ConfigClassBuildItem> mappings,
            BuildProducer<ReflectiveClassBuildItem> reflection) {
        if (config.live().isEmpty()) {
            return new OwnedClassesBuildItem(Set.of());
        }
        List<ClassInfo> ofBeans = phase.getContext().beans().classBeans().stream()
                .filter(it -> hasScopeFromSetting(it, index.getIndex()) && !nonReloadable.isNonReloadable(it))
                .flatMap(ConfigCallFinder::createdWith).filter(BeanInfo::isClassBean).map(BeanInfo::getImplClazz)
                .filter(classCheck(config, index)::isOfApplication).toList();
        Set<String> owned = mappings.stream().filter(ConfigScopeProcessor::canBeLive)
                .flatMap(it -> it.getGeneratedClasses().stream()).collect(Collectors.toCollection(TreeSet::new));
        ofBeans.forEach(it -> owned.add(it.name().toString()));
        Stream<String> superclasses = ofBeans.stream()
                .flatMap(it -> JandexTypes.withSuperclasses(it, index.getComputingIndex())).map(it -> it.name().toString());
        reflection.produce(ReflectiveClassBuildItem.builder(Stream.concat(owned.stream(), superclasses).distinct().toList())
                .fields().reason(LiveBeansProcessor.class.getName()).build());
        return new OwnedClassesBuildItem(owned);
    }

    private static boolean hasScopeFromSetting(BeanInfo bean, IndexView index) {
        return LiveInjectionPoints.isScoped(bean) && !LiveInjectionPoints.isAnnotated(bean, index);
    }

    /**
     * By the name of each class or producer that keeps a {@code @ConfigProperty}, the reason.
     *
     * @param reasons of the beans that have got the scope, but are non-reloadable
     */
    private static SortedMap<String, String> describeNonReloadable(List<BeanInfo> beans, Map<BeanInfo, String> reasons,
            ReloadableClassCheck classCheck,
            LiveInjectionPoints points) {
        Set<BeanInfo> producing = beans.stream().filter(BeanInfo::isProducer).map(BeanInfo::getDeclaringBean)
                .collect(Collectors.toSet());
        SortedMap<String, String> lines = new TreeMap<>();
        for (BeanInfo bean : beans) {
            if (bean.isSynthetic() || !classCheck.isOfApplication(DependentBeanAnalyzer.declaringClass(bean))) {
                continue;
            }
            ClassInfo type = DependentBeanAnalyzer.declaringClass(bean);
            boolean isKept = (!LiveInjectionPoints.isScoped(bean) || reasons.containsKey(bean))
                    && bean.getAllInjectionPoints().stream().anyMatch(points::isKept);
            if (isKept && bean.isProducerMethod() && classCheck.hasPlainProperty(bean.getTarget().orElseThrow().asMethod())) {
                lines.put(KeepingCode.place(bean.getTarget().orElseThrow().asMethod()), "it is a producer");
            }
            if (!bean.isClassBean() || !classCheck.hasPlainProperty(type)) {
                continue;
            }
            if (reasons.containsKey(bean)) {
                lines.put(type.name().toString(), reasons.get(bean));
            } else if (hasOneInstance(bean, classCheck)) {
                lines.put(type.name().toString(), Objects.requireNonNullElse(
                        classCheck.whyItKeepsItsScope(type, BuiltinScope.APPLICATION.is(bean.getScope())),
                        "it has its scope from a stereotype, a superclass or another extension"));
            } else if (isKept && BuiltinScope.DEPENDENT.is(bean.getScope())) {
                lines.put(type.name().toString(), (producing.contains(bean) ? ReloadableClassCheck.PRODUCES
                        : "it is @Dependent, and a non-reloadable bean injects it"));
            }
        }
        return lines;
    }

    /** Nothing holds the properties of a {@code @ConfigScoped} bean, so that scope is bad advice if other code copies them. */
    private static void logAdvice(SortedMap<String, String> reasons, ApplicationCode code,
            Map<String, String> placesByUsedClass) {
        List<String> free = new ArrayList<>();
        List<String> copied = new ArrayList<>();
        reasons.forEach((name, reason) -> code.withSupertypes(name.replace('.', '/')).stream()
                .flatMap(it -> Stream.ofNullable(placesByUsedClass.get(it))).sorted().findFirst()
                .ifPresentOrElse(place -> copied.add(name + ": " + reason + "; " + place + " may keep its values"),
                        () -> free.add(name + ": " + reason)));
        if (!free.isEmpty()) {
            LOG.infof("These beans keep their @ConfigProperty values until a restart. If a new instance of one does no harm, "
                    + "and its callers keep none of its values, make it @ConfigScoped. Otherwise inject a LiveValue.%n\t- %s",
                    String.join("\n\t- ", free));
        }
        if (!copied.isEmpty()) {
            LOG.infof("These beans keep their @ConfigProperty values until a restart, and other code may copy the values once. "
                    + "Change that code first: with @ConfigScoped or a LiveValue in the bean alone, a write would report live "
                    + "although the copy stays old.%n\t- %s", String.join("\n\t- ", copied));
        }
    }

    /** The implementation of an interface with {@code @Path} is {@code @Dependent}, but Quarkus REST creates it only once. */
    private static boolean hasOneInstance(BeanInfo bean, ReloadableClassCheck classCheck) {
        if (BuiltinScope.DEPENDENT.is(bean.getScope())) {
            return classCheck.hasOneInstance(bean.getImplClazz(), bean.getImplClazz().declaredAnnotations());
        }
        return BuiltinScope.APPLICATION.is(bean.getScope()) || BuiltinScope.SINGLETON.is(bean.getScope());
    }
}
