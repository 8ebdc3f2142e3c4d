package io.quarkiverse.raftconfig.rest.deployment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

import jakarta.inject.Singleton;

import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.DotName;
import org.jboss.jandex.Index;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.deployment.NodeConfiguredBuildItem;
import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.rest.ApiResource;
import io.quarkiverse.raftconfig.rest.FirstRestFilter;
import io.quarkiverse.raftconfig.rest.RequestFilter;
import io.quarkiverse.raftconfig.rest.access.Authentication;
import io.quarkiverse.raftconfig.rest.cluster.ExtensionVersion;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.rest.runtime.CsrfFilterExemption;
import io.quarkiverse.raftconfig.rest.runtime.RestRecorder;
import io.quarkiverse.raftconfig.rest.runtime.SettingsProducer;
import io.quarkiverse.raftconfig.rest.runtime.WebhookLifecycle;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig.RestSecurity;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.SyntheticBeanBuildItem;
import io.quarkus.bootstrap.classloading.QuarkusClassLoader;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.annotations.Consume;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.ExtensionSslNativeSupportBuildItem;
import io.quarkus.deployment.builditem.LaunchModeBuildItem;
import io.quarkus.deployment.builditem.NativeImageEnableAllCharsetsBuildItem;
import io.quarkus.deployment.builditem.nativeimage.ReflectiveClassBuildItem;
import io.quarkus.deployment.metrics.MetricsCapabilityBuildItem;
import io.quarkus.deployment.pkg.builditem.CurateOutcomeBuildItem;
import io.quarkus.dev.spi.DevModeType;
import io.quarkus.maven.dependency.ArtifactCoords;
import io.quarkus.resteasy.reactive.common.deployment.ApplicationResultBuildItem;
import io.quarkus.resteasy.reactive.server.deployment.ResteasyReactiveDeploymentInfoBuildItem;
import io.quarkus.resteasy.reactive.spi.AdditionalResourceClassBuildItem;
import io.quarkus.resteasy.reactive.spi.ContainerRequestFilterBuildItem;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.metrics.MetricsFactory;
import io.quarkus.smallrye.openapi.deployment.spi.AddToOpenAPIDefinitionBuildItem;
import io.quarkus.smallrye.openapi.deployment.spi.OpenAPISPIConstants;
import io.quarkus.vertx.http.deployment.HttpRootPathBuildItem;
import io.quarkus.vertx.http.deployment.RouteBuildItem;
import io.quarkus.vertx.http.runtime.RouteConstants;
import io.quarkus.vertx.http.runtime.security.SecurityHandlerPriorities;

/** Adds the HTTP API to the application, if it is enabled. */
@BuildSteps(onlyIf = { RaftConfigEnabled.class, RestProcessor.IsEnabled.class })
public final class RestProcessor {
    private static final Logger LOG = Logger.getLogger(RestProcessor.class);
    private static final String ARTIFACT = "quarkus-raft-config";
    private static final String CSRF_FILTER = "io.quarkus.csrf.reactive.runtime.CsrfRequestResponseReactiveFilter";
    /** Otherwise a policy of the application could redirect programs to a login page. */
    static final int BEFORE_AUTHORIZATION = -SecurityHandlerPriorities.AUTHORIZATION - 1;
    /** For {@code AdminLogin}. */
    static final int BEFORE_AUTHENTICATION = -SecurityHandlerPriorities.AUTHENTICATION - 1;

    static final class IsEnabled implements BooleanSupplier {
        private final RaftConfigBuildTimeConfig config;
        private final boolean isLocal;

        IsEnabled(RaftConfigBuildTimeConfig config, LaunchMode launchMode, @Nullable DevModeType devMode) {
            this.config = config;
            this.isLocal = isLocal(launchMode, devMode);
        }

        @Override
        public boolean getAsBoolean() {
            return config.rest().enabled().orElse(isLocal);
        }
    }

    @BuildStep
    void api(RaftConfigBuildTimeConfig config,
            BuildProducer<AdditionalResourceClassBuildItem> resources, BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<ReflectiveClassBuildItem> reflective) {
        resources.produce(resource(ApiResource.class, path(config)));
        // The request filter reads the annotations of its methods.
        reflective.produce(ReflectiveClassBuildItem.builder(ApiResource.class).methods().build());
        beans.produce(AdditionalBeanBuildItem.builder().setUnremovable()
                .addBeanClasses(ApiResource.class, Responses.class, RequestFilter.class, Authentication.class,
                        SettingsProducer.class, WebhookLifecycle.class)
                .build());
    }

    @BuildStep
    List<ContainerRequestFilterBuildItem> firstRestFilters() {
        return List.of(restFilter(FirstRestFilter.class, Integer.MIN_VALUE),
                restFilter(FirstRestFilter.ToWorker.class, Integer.MIN_VALUE + 1));
    }

    private static ContainerRequestFilterBuildItem restFilter(Class<?> filter, int priority) {
        return new ContainerRequestFilterBuildItem.Builder(filter.getName()).setPriority(priority)
                .setNameBindingNames(Set.of(FirstRestFilter.Bound.class.getName())).setNonBlockingRequired(true)
                .setRegisterAsBean(true).build();
    }

    /** The class is named as text, because it can't be loaded without Micrometer. */
    @BuildStep
    void webhookMetrics(Optional<MetricsCapabilityBuildItem> metrics, BuildProducer<AdditionalBeanBuildItem> beans) {
        if (metrics.filter(it -> it.metricsSupported(MetricsFactory.MICROMETER)).isPresent()) {
            beans.produce(AdditionalBeanBuildItem.unremovableOf(RestRecorder.class.getPackageName() + ".WebhookMetrics"));
        }
    }

    /** Webhooks are called with TLS. */
    @BuildStep
    ExtensionSslNativeSupportBuildItem tlsInExecutables() {
        return new ExtensionSslNativeSupportBuildItem(ARTIFACT);
    }

    /** A request may name any charset, such as windows-1252 for an old file. A native executable has only a few by default. */
    @BuildStep
    NativeImageEnableAllCharsetsBuildItem charsets() {
        return new NativeImageEnableAllCharsetsBuildItem();
    }

    @BuildStep
    void exemptFromCsrfFilter(BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<AnnotationsTransformerBuildItem> transformers) {
        if (QuarkusClassLoader.isClassPresentAtRuntime(CSRF_FILTER)) {
            beans.produce(new AdditionalBeanBuildItem(CsrfFilterExemption.class, CsrfFilterExemption.Exempt.class));
            transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forClasses()
                    .whenClass(DotName.createSimple(CSRF_FILTER)).transform(it -> it.add(CsrfFilterExemption.Exempt.class))));
        }
    }

    /** {@code GET /status} shows the version, so that operators see which nodes of a rolling update are done. */
    @BuildStep
    @Record(ExecutionTime.STATIC_INIT)
    SyntheticBeanBuildItem version(CurateOutcomeBuildItem application, RestRecorder recorder) {
        String version = application.getApplicationModel().getDependencies().stream()
                .filter(it -> it.getArtifactId().equals(ARTIFACT)).map(ArtifactCoords::getVersion).findFirst()
                .orElse("unknown");
        return SyntheticBeanBuildItem.configure(ExtensionVersion.class).scope(Singleton.class)
                .runtimeValue(recorder.version(version)).done();
    }

    /** The filter runs after Quarkus has checked credentials, and before Quarkus REST and the size limit of the HTTP server. */
    @BuildStep
    @Record(ExecutionTime.RUNTIME_INIT)
    @Consume(NodeConfiguredBuildItem.class)
    void requestFilter(RaftConfigBuildTimeConfig config, LaunchModeBuildItem launchMode, RestRecorder recorder,
            HttpRootPathBuildItem root, ResteasyReactiveDeploymentInfoBuildItem rest, ApplicationResultBuildItem application,
            Optional<BlockingFiltersProcessor.FiltersOnOwnWorkers> blockingFilters, Capabilities capabilities,
            BuildProducer<RouteBuildItem> routes) {
        if (!isKept(application)) {
            LOG.warnf(
                    "The HTTP API of quarkus-raft-config is not available, because the jakarta.ws.rs.core.Application of this "
                            + "application lists its classes and this API is missing. Add %s to the list, or set "
                            + "quarkus.raft-config.rest.enabled=false.",
                    ApiResource.class.getName());
            return;
        }
        String path = served(config, rest);
        boolean secured = isSecured(config, launchMode);
        if (!secured) {
            recorder.turnOffApprovals();
        }
        routes.produce(root.routeBuilder().orderedRoute(path + "/*", RouteConstants.ROUTE_ORDER_UPLOAD_LIMIT - 1)
                .handler(recorder.requestFilter(root.resolvePath(path), secured, blockingFilters.isPresent())).build());
        if (secured) {
            routes.produce(root.routeBuilder().orderedRoute(path + "/*", BEFORE_AUTHENTICATION)
                    .handler(recorder.adminCredentials()).build());
            routes.produce(root.routeBuilder().orderedRoute(path + "/*", BEFORE_AUTHORIZATION)
                    .handler(recorder.authentication()).build());
            routes.produce(root.routeBuilder().orderedRoute(path + "/*", BEFORE_AUTHORIZATION)
                    .failureRoute().handler(recorder.failureHandler()).build());
            recorder.checkAdminPassword(capabilities.isPresent(Capability.SECURITY));
        }
        recorder.answerPeers();
        if (!isLocal(launchMode)) {
            recorder.warmUpApi();
            if (!secured) {
                recorder.warnOfMissingSecurity();
            }
        }
    }

    /** Only the OpenAPI extension uses this item. */
    @BuildStep
    void document(RaftConfigBuildTimeConfig config, HttpRootPathBuildItem root,
            ResteasyReactiveDeploymentInfoBuildItem rest, ApplicationResultBuildItem application,
            BuildProducer<AddToOpenAPIDefinitionBuildItem> documents) {
        if (config.rest().openapi() && isKept(application)) {
            documents.produce(new AddToOpenAPIDefinitionBuildItem(new ApiDocument(root.resolvePath(served(config, rest))),
                    OpenAPISPIConstants.DEFAULT_DOCUMENT_NAME));
        }
    }

    /** The path relative to the root path of the HTTP server, without slashes at its beginning and end. */
    static String served(RaftConfigBuildTimeConfig config, ResteasyReactiveDeploymentInfoBuildItem rest) {
        return (rest.getDeploymentInfo().getApplicationPath() + "/" + path(config)).replaceAll("/+", "/").substring(1);
    }

    /** The last of Quarkus' named orders before the route of Quarkus REST. */
    static int orderBeforeRest(Capabilities capabilities) {
        // Servlets accept any path too, and then Quarkus REST comes before the default route.
        return capabilities.isPresent(Capability.SERVLET) ? RouteConstants.ROUTE_ORDER_BEFORE_DEFAULT
                : RouteConstants.ROUTE_ORDER_AFTER_DEFAULT;
    }

    static boolean isSecured(RaftConfigBuildTimeConfig config, LaunchModeBuildItem launchMode) {
        return config.rest().security()
                .orElse(isLocal(launchMode) ? RestSecurity.NONE : RestSecurity.REQUIRED) == RestSecurity.REQUIRED;
    }

    private static boolean isLocal(LaunchModeBuildItem launchMode) {
        return isLocal(launchMode.getLaunchMode(), launchMode.getDevModeType().orElse(null));
    }

    /** Remote dev mode runs on a server that others can reach, so the API has the defaults of production there. */
    private static boolean isLocal(LaunchMode launchMode, @Nullable DevModeType devMode) {
        return launchMode.isDevOrTest() && devMode != DevModeType.REMOTE_SERVER_SIDE;
    }

    static boolean isKept(ApplicationResultBuildItem application) {
        return application.getResult().keepClass(ApiResource.class.getName());
    }

    private static String path(RaftConfigBuildTimeConfig config) {
        return config.rest().path().replaceAll("/+$", "") + "/v1";
    }

    private static AdditionalResourceClassBuildItem resource(Class<?> type, String path) {
        try {
            return new AdditionalResourceClassBuildItem(Index.singleClass(type), path);
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + type.getName(), e);
        }
    }
}
