package io.quarkiverse.raftconfig.rest.deployment;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.common.model.ParameterType;
import org.jboss.resteasy.reactive.common.model.ResourceMethod;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.rest.ApiResource;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.Produce;
import io.quarkus.deployment.builditem.ServiceStartBuildItem;
import io.quarkus.deployment.pkg.builditem.CurateOutcomeBuildItem;
import io.quarkus.maven.dependency.ResolvedDependency;
import io.quarkus.resteasy.reactive.server.deployment.ResteasyReactiveResourceMethodEntriesBuildItem;
import io.quarkus.resteasy.reactive.server.deployment.ResteasyReactiveResourceMethodEntriesBuildItem.Entry;

/**
 * This artifact brings Jackson, which makes JSON the default of all routes. Services rely on that by now, so the build only
 * warns a service that speaks XML. That holds even if the extension is turned off.
 */
final class XmlRoutesProcessor {
    private static final Logger LOG = Logger.getLogger(XmlRoutesProcessor.class);

    @BuildStep
    @Produce(ServiceStartBuildItem.class)
    void warn(CurateOutcomeBuildItem application, Optional<ResteasyReactiveResourceMethodEntriesBuildItem> routes) {
        boolean hasChosenJackson = dependency(application, "quarkus-rest-jackson").anyMatch(ResolvedDependency::isDirect);
        if (routes.isEmpty() || hasChosenJackson || dependency(application, "quarkus-rest-jaxb").findAny().isEmpty()) {
            return;
        }
        List<String> changed = routes.get().getEntries().stream().filter(XmlRoutesProcessor::isChanged)
                .map(XmlRoutesProcessor::describe).sorted().distinct().toList();
        if (!changed.isEmpty()) {
            LOG.warn("quarkus-raft-config brings quarkus-rest-jackson, so these routes now use JSON:\n  - "
                    + String.join("\n  - ", changed) + "\nTheir JSON includes fields with @XmlTransient, and a request for XML "
                    + "may get 406. To keep XML, add @Produces and @Consumes with application/xml. If you want JSON, add "
                    + "quarkus-rest-jackson to your own dependencies.");
        }
    }

    private static Stream<ResolvedDependency> dependency(CurateOutcomeBuildItem application, String artifact) {
        return application.getApplicationModel().getDependencies().stream()
                .filter(it -> it.getGroupId().equals("io.quarkus") && it.getArtifactId().equals(artifact));
    }

    private static boolean isChanged(Entry route) {
        boolean isOurs = route.getActualClassInfo().name().toString().equals(ApiResource.class.getName());
        return !isOurs && route.getResourceMethod().getHttpMethod() != null && (writesJson(route) || readsJson(route));
    }

    private static boolean writesJson(Entry route) {
        String[] types = route.getResourceMethod().getProduces();
        if (isEmpty(types)) {
            // The type of the entity is known only at run time.
            return Set.of(Response.class.getName(), Object.class.getName())
                    .contains(route.getResourceMethod().getSimpleReturnType());
        }
        boolean isDeclared = route.getMethodInfo().hasDeclaredAnnotation(Produces.class)
                || !isEmpty(route.getBasicResourceClassInfo().getProduces());
        return !isDeclared && List.of(types).contains(MediaType.APPLICATION_JSON);
    }

    private static boolean readsJson(Entry route) {
        ResourceMethod method = route.getResourceMethod();
        return isEmpty(method.getConsumes()) && Stream.of(method.getParameters())
                .anyMatch(it -> it.parameterType == ParameterType.BODY && !it.type.matches("(java\\.(lang|io)\\.|\\[).*"));
    }

    private static boolean isEmpty(String @Nullable [] types) {
        return types == null || types.length == 0;
    }

    private static String describe(Entry route) {
        String path = "/" + Optional.ofNullable(route.getBasicResourceClassInfo().getPath()).orElse("") + "/"
                + route.getResourceMethod().getPath();
        return route.getResourceMethod().getHttpMethod() + " " + path.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "") + " ("
                + route.getActualClassInfo().simpleName() + "." + route.getMethodInfo().name() + ")";
    }
}
