package io.quarkiverse.raftconfig.deployment.beans;

import java.lang.reflect.Modifier;
import java.util.stream.Stream;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.spi.InjectionPoint;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.AnnotationTransformation.TransformationContext;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.ClassType;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.runtime.extensions.HeldValueInjection;
import io.quarkiverse.raftconfig.runtime.live.MayKeepValues;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.BeanDiscoveryFinishedBuildItem;
import io.quarkus.arc.deployment.ConfigBuildStep;
import io.quarkus.arc.deployment.SyntheticBeanBuildItem;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.arc.processor.InjectionPointInfo;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;

/** Marks the code that may keep values that the setting {@code live} has made live. With {@code live=safe}, it holds them. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
public final class HeldNamesProcessor {
    static final DotName CONFIG_PROPERTY = DotName.createSimple(ConfigProperty.class);
    /** After the scopes are final. */
    private static final int PRIORITY = ConfigScopeProcessor.LAST - 1;

    @BuildStep
    void trackKeptValues(RaftConfigBuildTimeConfig config, CombinedIndexBuildItem index,
            BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<AnnotationsTransformerBuildItem> transformers) {
        if (config.live().isEmpty()) {
            return;
        }
        IndexView application = index.getIndex();
        beans.produce(
                new AdditionalBeanBuildItem(MayKeepValues.class, MayKeepValues.WhenCreated.class, MayKeepValues.OfMethod.class,
                        MayKeepValues.OfCreation.class));
        transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forClasses().priority(PRIORITY)
                .when(it -> canBeIntercepted(it.declaration().asClass(), application)
                        && Subclasses.canHaveBinding(it.declaration().asClass(), index.getComputingIndex())
                        && !it.hasAnnotation(ConfigScoped.class) && !it.hasAnnotation(RequestScoped.class))
                .transform(it -> it.add(MayKeepValues.WhenCreated.class))));
        transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods().priority(PRIORITY)
                .when(it -> canBeIntercepted(it.declaration().asMethod(), application) && hasKeptResult(it))
                .transform(it -> it.add(binding(it)))));
    }

    private static boolean canBeIntercepted(ClassInfo type, IndexView application) {
        boolean canBeBean = type.nestingType() == ClassInfo.NestingType.TOP_LEVEL
                || (type.nestingType() == ClassInfo.NestingType.INNER && Modifier.isStatic(type.flags()));
        return canBeBean && !type.isInterface() && !type.isEnum() && application.getClassByName(type.name()) != null
                && !ReloadableClassCheck.isLibrary(type) && !type.hasDeclaredAnnotation(DotNames.INTERCEPTOR)
                && !type.hasDeclaredAnnotation(DotNames.DECORATOR);
    }

    /** ArC needs a subclass for that. */
    static boolean canBeIntercepted(MethodInfo method, IndexView application) {
        ClassInfo type = method.declaringClass();
        return !method.isConstructor() && !Modifier.isPrivate(method.flags()) && canBeIntercepted(type, application)
                && !type.isRecord() && !type.isSealed() && Subclasses.canHaveBinding(method)
                && type.constructors().stream().noneMatch(it -> Modifier.isPrivate(it.flags()));
    }

    private static boolean hasKeptResult(TransformationContext method) {
        return method.hasAnnotation(ReloadableClassCheck.CACHE_RESULT) || (method.hasAnnotation(DotNames.PRODUCES)
                && !method.hasAnnotation(ConfigScoped.class) && !method.hasAnnotation(RequestScoped.class));
    }

    private static AnnotationInstance binding(TransformationContext method) {
        MethodInfo declaration = method.declaration().asMethod();
        boolean isShared = Stream.of(ReloadableClassCheck.CACHE_RESULT, DotNames.APPLICATION_SCOPED, DotNames.SINGLETON)
                .anyMatch(method::hasAnnotation);
        return AnnotationInstance.builder(MayKeepValues.class)
                .add("place", KeepingCode.place(declaration))
                .add("dependent", !isShared).buildWithTarget(declaration);
    }

    @BuildStep
    void injectionOfOtherTypes(RaftConfigBuildTimeConfig config, BeanDiscoveryFinishedBuildItem discovered,
            BuildProducer<SyntheticBeanBuildItem> beans) {
        if (!config.holdsNames()) {
            return;
        }
        // With the lowest priority, so that a mock of the application wins.
        discovered.getInjectionPoints().stream().filter(it -> it.getRequiredQualifier(CONFIG_PROPERTY) != null)
                .map(InjectionPointInfo::getRequiredType).filter(it -> !ConfigBuildStep.isHandledByProducers(it)).distinct()
                .forEach(type -> beans.produce(SyntheticBeanBuildItem.configure(HeldValueInjection.OfOtherTypes.class)
                        .providerType(type).types(type).addQualifier(CONFIG_PROPERTY).alternative(true)
                        .priority(Integer.MIN_VALUE).addInjectionPoint(ClassType.create(InjectionPoint.class))
                        .creator(HeldValueInjection.OfOtherTypes.class).param("requiredType", type.name().toString()).done()));
    }
}
