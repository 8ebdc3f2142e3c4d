package io.quarkiverse.raftconfig.deployment;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

import jakarta.enterprise.context.ApplicationScoped;

import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.AnnotationTransformation.TransformationContext;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jboss.jandex.Type;
import org.jboss.logging.Logger;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.live.CountsCalls;
import io.quarkiverse.raftconfig.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.settings.RaftConfigBuildTimeConfig.Live;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem.ValidationErrorBuildItem;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.annotations.Produce;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.GeneratedResourceBuildItem;
import io.quarkus.deployment.builditem.nativeimage.ServiceProviderBuildItem;

/** Makes unchanged beans and REST clients {@link ConfigScoped}, if the setting {@code live} has them. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
public final class LiveBeansProcessor {
    private static final Logger LOG = Logger.getLogger(LiveBeansProcessor.class);
    static final DotName REST_CLIENT = DotName.createSimple("org.eclipse.microprofile.rest.client.inject.RestClient");
    private static final String LISTENER = "org.eclipse.microprofile.rest.client.spi.RestClientListener";
    /** By its name: this class can't be loaded without the extension. */
    private static final String CLIENTS = "io.quarkiverse.raftconfig.platform.LiveRestClients";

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

    @BuildStep
    void restClients(RaftConfigBuildTimeConfig config, Capabilities capabilities, CombinedIndexBuildItem index,
            BuildProducer<AnnotationsTransformerBuildItem> transformers, BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<GeneratedResourceBuildItem> resources, BuildProducer<ServiceProviderBuildItem> services) {
        if (!config.follows(Live.REST_CLIENTS) || capabilities.isMissing(Capability.REST_CLIENT_REACTIVE)) {
            return;
        }
        // Quarkus generates the classes of the clients. Those in the index are mocks.
        transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forClasses()
                .when(it -> it.hasAnnotation(REST_CLIENT)
                        && (it.hasAnnotation(DotNames.APPLICATION_SCOPED) || it.hasAnnotation(DotNames.SINGLETON))
                        && index.getIndex().getClassByName(it.declaration().asClass().name()) == null
                        && !hasSubResource(it.declaration().asClass(), index.getComputingIndex()))
                .transform(it -> {
                    changeScope(it);
                    it.add(CountsCalls.class);
                })));
        beans.produce(AdditionalBeanBuildItem.builder().addBeanClass(CLIENTS).setDefaultScope(DotNames.SINGLETON)
                .setUnremovable().build());
        resources.produce(
                new GeneratedResourceBuildItem("META-INF/services/" + LISTENER, CLIENTS.getBytes(StandardCharsets.UTF_8)));
        services.produce(new ServiceProviderBuildItem(LISTENER, CLIENTS));
    }

    /** A caller may keep a sub-resource for good. It would fail when its client is closed. */
    private static boolean hasSubResource(ClassInfo client, IndexView index) {
        return client.methods().stream().map(MethodInfo::returnType)
                .filter(it -> it.kind() == Type.Kind.CLASS || it.kind() == Type.Kind.PARAMETERIZED_TYPE)
                .map(it -> index.getClassByName(it.name()))
                .anyMatch(it -> it != null && it.isInterface() && it.annotations().stream()
                        .anyMatch(annotation -> annotation.name().toString().startsWith("jakarta.ws.rs.")));
    }
}
