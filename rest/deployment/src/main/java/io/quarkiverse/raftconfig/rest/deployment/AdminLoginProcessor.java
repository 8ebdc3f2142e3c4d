package io.quarkiverse.raftconfig.rest.deployment;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.MethodInfo;
import org.jboss.resteasy.reactive.server.model.FixedHandlerChainCustomizer;
import org.jboss.resteasy.reactive.server.model.HandlerChainCustomizer;
import org.jboss.resteasy.reactive.server.processor.scanning.MethodScanner;

import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.rest.ApiResource;
import io.quarkiverse.raftconfig.rest.runtime.AdminBarrier;
import io.quarkiverse.raftconfig.rest.runtime.AdminLoginExemption;
import io.quarkiverse.raftconfig.rest.runtime.RestRecorder;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.builder.item.SimpleBuildItem;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.LaunchModeBuildItem;
import io.quarkus.resteasy.reactive.server.deployment.ResteasyReactiveDeploymentInfoBuildItem;
import io.quarkus.resteasy.reactive.server.spi.MethodScannerBuildItem;
import io.quarkus.vertx.http.deployment.FilterBuildItem;
import io.quarkus.vertx.http.deployment.HttpRootPathBuildItem;
import io.quarkus.vertx.http.deployment.RouteBuildItem;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticator;
import io.quarkus.vertx.http.runtime.security.SecurityHandlerPriorities;

/**
 * Leads a request with the password of {@code admin} through the application: past its login, through its policies and REST
 * filters as that user, and through its routes without a user (docs/design/http-api.md).
 */
@BuildSteps(onlyIf = { RaftConfigEnabled.class, RestProcessor.IsEnabled.class })
public final class AdminLoginProcessor {
    private static final int AFTER_AUTHORIZATION = -SecurityHandlerPriorities.AUTHORIZATION + 1;
    /** What Quarkus REST adds to the order of its route. Its own constant is private. */
    private static final int REST_OFFSET = 500;

    /** The API needs a login, and the application has a security extension. */
    public static final class BesideSecurity extends SimpleBuildItem {
    }

    @BuildStep
    void besideSecurity(RaftConfigBuildTimeConfig config, LaunchModeBuildItem launchMode, Capabilities capabilities,
            BuildProducer<BesideSecurity> security) {
        if (RestProcessor.isSecured(config, launchMode) && capabilities.isPresent(Capability.SECURITY)) {
            security.produce(new BesideSecurity());
        }
    }

    @BuildStep
    void skipLogin(Optional<BesideSecurity> security, BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<AnnotationsTransformerBuildItem> transformers) {
        if (security.isPresent()) {
            beans.produce(new AdditionalBeanBuildItem(AdminLoginExemption.class, AdminLoginExemption.Exempt.class));
            transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                    .whenMethod(HttpAuthenticator.class, "attemptAuthentication")
                    .transform(it -> it.add(AdminLoginExemption.Exempt.class))));
        }
    }

    @BuildStep
    @Record(ExecutionTime.RUNTIME_INIT)
    void hideFromRoutes(RaftConfigBuildTimeConfig config, LaunchModeBuildItem launchMode,
            Capabilities capabilities, HttpRootPathBuildItem root, ResteasyReactiveDeploymentInfoBuildItem info,
            RestRecorder recorder, BuildProducer<RouteBuildItem> routes, BuildProducer<FilterBuildItem> filters) {
        if (!RestProcessor.isSecured(config, launchMode)) {
            return;
        }
        String api = RestProcessor.served(config, info);
        String apiAndConsole = api.substring(0, api.lastIndexOf('/') + 1) + "*";
        routes.produce(root.routeBuilder().orderedRoute(apiAndConsole, AFTER_AUTHORIZATION)
                .handler(recorder.hideAdmin()).build());
        int rest = RestProcessor.orderBeforeRest(capabilities) + REST_OFFSET;
        routes.produce(root.routeBuilder().orderedRoute(api + "/*", rest - 1).handler(recorder.showAdmin()).build());
        // If no resource matches, Quarkus REST passes the request on to further routes.
        routes.produce(root.routeBuilder().orderedRoute(api + "/*", rest + 1).handler(recorder.hideAdmin()).build());
        filters.produce(new FilterBuildItem(recorder.forgetAdmin(), Integer.MAX_VALUE));
    }

    @BuildStep
    void barResources(RaftConfigBuildTimeConfig config, LaunchModeBuildItem launchMode,
            BuildProducer<MethodScannerBuildItem> scanners) {
        if (RestProcessor.isSecured(config, launchMode)) {
            scanners.produce(new MethodScannerBuildItem(new ResourceBarrier()));
        }
    }

    private static final class ResourceBarrier implements MethodScanner {
        @Override
        public List<HandlerChainCustomizer> scan(MethodInfo method, ClassInfo resource, Map<String, Object> context) {
            return resource.name().equals(DotName.createSimple(ApiResource.class)) ? List.of()
                    : List.of(new FixedHandlerChainCustomizer(new AdminBarrier(), HandlerChainCustomizer.Phase.AFTER_MATCH));
        }
    }
}
