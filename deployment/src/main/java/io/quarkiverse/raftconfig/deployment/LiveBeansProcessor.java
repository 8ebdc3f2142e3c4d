package io.quarkiverse.raftconfig.deployment;

import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

import jakarta.enterprise.context.ApplicationScoped;

import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.AnnotationTransformation.TransformationContext;
import org.jboss.jandex.ClassInfo;
import org.jboss.logging.Logger;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.settings.RaftConfigBuildTimeConfig.Live;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem.ValidationErrorBuildItem;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.annotations.Produce;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;

/** Makes unchanged beans {@link ConfigScoped}, if the setting {@code live} has them. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
public final class LiveBeansProcessor {
    private static final Logger LOG = Logger.getLogger(LiveBeansProcessor.class);

    @BuildStep
    void beans(RaftConfigBuildTimeConfig config, CombinedIndexBuildItem index,
            BuildProducer<AnnotationsTransformerBuildItem> transformers) {
        if (config.follows(Live.BEANS)) {
            BeanClasses classes = new BeanClasses(index.getIndex(), index.getComputingIndex());
            transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forClasses()
                    .priority(ConfigScopeProcessor.LAST).when(it -> {
                        ClassInfo type = it.declaration().asClass();
                        return classes.isOfApplication(type) && classes.hasOneInstance(type, it.annotations())
                                && (classes.hasPlainProperty(type)
                                        || (config.follows(Live.MAPPINGS) && classes.injectsMapping(type)))
                                && classes.whyItMustStay(type, it.hasAnnotation(ApplicationScoped.class)) == null;
                    }).transform(LiveBeansProcessor::changeScope)));
        }
    }

    private static void changeScope(TransformationContext type) {
        type.remove(it -> it.name().equals(DotNames.APPLICATION_SCOPED) || it.name().equals(DotNames.SINGLETON));
        type.add(ConfigScoped.class);
    }

    @BuildStep
    @Produce(ValidationErrorBuildItem.class)
    void logBeansThatStay(RaftConfigBuildTimeConfig config, CombinedIndexBuildItem index, ValidationPhaseBuildItem beans) {
        if (!config.follows(Live.BEANS)) {
            return;
        }
        BeanClasses classes = new BeanClasses(index.getIndex(), index.getComputingIndex());
        SortedSet<String> lines = new TreeSet<>();
        for (BeanInfo bean : beans.getContext().beans()) {
            boolean hasProxy = BuiltinScope.APPLICATION.is(bean.getScope());
            ClassInfo type = bean.isProducer() ? bean.getDeclaringBean().getImplClazz() : bean.getImplClazz();
            if (bean.isSynthetic() || !classes.isOfApplication(type) || !keepsItsInstance(bean, classes)) {
                continue;
            }
            if (bean.isProducerMethod() && classes.hasPlainProperty(bean.getTarget().orElseThrow().asMethod())) {
                lines.add(type.name() + "#" + bean.getTarget().orElseThrow().asMethod().name() + "(): it is a producer");
            } else if (bean.isClassBean() && classes.hasPlainProperty(type)) {
                lines.add(type.name() + ": " + Objects.requireNonNullElse(classes.whyItMustStay(type, hasProxy),
                        "it has its scope from a stereotype, a superclass or another extension"));
            }
        }
        if (!lines.isEmpty()) {
            LOG.infof("These beans keep their @ConfigProperty values until a restart. If a new instance of one does no harm, "
                    + "make it @ConfigScoped. Otherwise inject a LiveValue.%n\t- %s", String.join("\n\t- ", lines));
        }
    }

    /** The implementation of an interface with {@code @Path} is {@code @Dependent}, but Quarkus REST creates it only once. */
    private static boolean keepsItsInstance(BeanInfo bean, BeanClasses classes) {
        if (BuiltinScope.DEPENDENT.is(bean.getScope())) {
            return bean.isClassBean() && classes.hasOneInstance(bean.getImplClazz(), bean.getImplClazz().declaredAnnotations());
        }
        return BuiltinScope.APPLICATION.is(bean.getScope()) || BuiltinScope.SINGLETON.is(bean.getScope());
    }
}
