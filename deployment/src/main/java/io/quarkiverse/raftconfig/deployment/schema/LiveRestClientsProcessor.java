package io.quarkiverse.raftconfig.deployment.schema;

import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jboss.jandex.Type;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.deployment.beans.LiveBeansProcessor;
import io.quarkiverse.raftconfig.runtime.live.CountsCalls;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig.Live;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.bootstrap.classloading.QuarkusClassLoader;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.nativeimage.ServiceProviderBuildItem;

/** {@code quarkus.raft-config.live=rest-clients}: makes the injected clients {@link ConfigScoped}. */
public final class LiveRestClientsProcessor {
    static final DotName REST_CLIENT = DotName.createSimple("org.eclipse.microprofile.rest.client.inject.RestClient");
    private static final String LISTENER = "org.eclipse.microprofile.rest.client.spi.RestClientListener";
    /** By its name: this class can't be loaded without the extension. */
    private static final String CLIENTS = "io.quarkiverse.raftconfig.runtime.extensions.LiveRestClients";

    @BuildStep(onlyIf = RaftConfigEnabled.class)
    void restClients(RaftConfigBuildTimeConfig config, Capabilities capabilities, CombinedIndexBuildItem index,
            BuildProducer<AnnotationsTransformerBuildItem> transformers, BuildProducer<AdditionalBeanBuildItem> beans) {
        if (!config.makesLive(Live.REST_CLIENTS) || capabilities.isMissing(Capability.REST_CLIENT_REACTIVE)) {
            return;
        }
        // Quarkus generates the classes of the clients. Those in the index are mocks.
        transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forClasses()
                .when(it -> it.hasAnnotation(REST_CLIENT)
                        && (it.hasAnnotation(DotNames.APPLICATION_SCOPED) || it.hasAnnotation(DotNames.SINGLETON))
                        && index.getIndex().getClassByName(it.declaration().asClass().name()) == null
                        && !hasSubResource(it.declaration().asClass(), index.getComputingIndex()))
                .transform(it -> {
                    LiveBeansProcessor.changeScope(it);
                    it.add(CountsCalls.class);
                })));
        beans.produce(AdditionalBeanBuildItem.builder().addBeanClass(CLIENTS).setDefaultScope(DotNames.SINGLETON)
                .setUnremovable().build());
    }

    /**
     * The jar has the service file, because Quarkus 3.33 and 3.37 have no build item in common that generates one. So each REST
     * client finds the listener, whatever the settings are, and a native executable always needs it.
     */
    @BuildStep
    void listener(BuildProducer<ServiceProviderBuildItem> services) {
        if (QuarkusClassLoader.isClassPresentAtRuntime(LISTENER)) {
            services.produce(new ServiceProviderBuildItem(LISTENER, CLIENTS + "$Listener"));
        }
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
