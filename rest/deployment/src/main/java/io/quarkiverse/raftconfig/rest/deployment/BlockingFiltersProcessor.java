package io.quarkiverse.raftconfig.rest.deployment;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;

import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.rest.ApiResource;
import io.quarkus.builder.item.SimpleBuildItem;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.resteasy.reactive.server.spi.AnnotationsTransformerBuildItem;
import io.smallrye.common.annotation.Blocking;
import io.smallrye.common.annotation.NonBlocking;

/**
 * Quarkus REST runs a filter on the thread of the resource method. So if the application has filters and blocking methods, its
 * filters may block, and requests to the API pass through a worker thread. Otherwise they stay on the event loop, which is
 * faster, and which the filters of a reactive application may need.
 */
@BuildSteps(onlyIf = { RaftConfigEnabled.class, RestProcessor.IsEnabled.class })
public final class BlockingFiltersProcessor {
    private static final List<String> FILTER_TYPES = List.of("jakarta.ws.rs.container.ContainerRequestFilter",
            "jakarta.ws.rs.container.ContainerResponseFilter", "jakarta.ws.rs.ext.ReaderInterceptor",
            "jakarta.ws.rs.ext.WriterInterceptor");
    private static final List<String> FILTER_ANNOTATIONS = List.of("org.jboss.resteasy.reactive.server.ServerRequestFilter",
            "org.jboss.resteasy.reactive.server.ServerResponseFilter");
    private static final List<String> BLOCKING = List.of(Blocking.class.getName(), "jakarta.transaction.Transactional",
            "io.smallrye.common.annotation.RunOnVirtualThread");
    private static final Set<String> REACTIVE = Set.of("Uni", "Multi", "RestMulti", "CompletionStage", "CompletableFuture",
            "Publisher", "Flow$Publisher", "Flow", "Continuation");
    /** Their filters never block. Quickstarts have packages below {@code io.quarkus} too. */
    private static final Pattern PLATFORM = Pattern
            .compile("(org\\.jboss\\.resteasy|io\\.smallrye|io\\.quarkus\\..*\\.runtime)\\..*");

    /** The filters run on threads of ours, and not on the workers of the application. */
    public static final class FiltersOnOwnWorkers extends SimpleBuildItem {
    }

    @BuildStep
    void runOnWorkers(CombinedIndexBuildItem combined, BuildProducer<AnnotationsTransformerBuildItem> transformers,
            BuildProducer<FiltersOnOwnWorkers> ownWorkers) {
        IndexView index = combined.getIndex();
        if (filters(index).anyMatch(type -> !PLATFORM.matcher(type.name().toString()).matches())
                && resourceMethods(index).anyMatch(BlockingFiltersProcessor::blocks)) {
            transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forClasses()
                    .whenClass(ApiResource.class).transform(resource -> resource.add(Blocking.class))));
            // Such a filter needs the event loop, and only Quarkus REST knows when the last of them has run.
            if (index.getAnnotations(FILTER_ANNOTATIONS.getFirst()).stream()
                    .noneMatch(BlockingFiltersProcessor::needsEventLoop)) {
                ownWorkers.produce(new FiltersOnOwnWorkers());
            }
        }
    }

    private static boolean needsEventLoop(AnnotationInstance filter) {
        AnnotationValue nonBlocking = filter.value("nonBlocking");
        return nonBlocking != null && nonBlocking.asBoolean()
                && !PLATFORM.matcher(filter.target().asMethod().declaringClass().name().toString()).matches();
    }

    private static Stream<ClassInfo> filters(IndexView index) {
        return Stream.concat(FILTER_TYPES.stream().flatMap(type -> index.getAllKnownImplementations(type).stream()),
                methods(index, FILTER_ANNOTATIONS.stream()).map(MethodInfo::declaringClass));
    }

    private static Stream<MethodInfo> resourceMethods(IndexView index) {
        return methods(index, Stream.of("GET", "PUT", "POST", "PATCH", "DELETE").map(verb -> "jakarta.ws.rs." + verb))
                .filter(method -> !has(method, "org.eclipse.microprofile.rest.client.inject.RegisterRestClient"));
    }

    private static Stream<MethodInfo> methods(IndexView index, Stream<String> annotations) {
        return annotations.flatMap(name -> index.getAnnotations(name).stream()).map(AnnotationInstance::target)
                .filter(MethodInfo.class::isInstance).map(MethodInfo.class::cast);
    }

    /** Quarkus REST decides this only after the transformation, so it can't be asked. */
    private static boolean blocks(MethodInfo method) {
        boolean isReactive = Stream.concat(Stream.of(method.returnType()), method.parameterTypes().stream())
                .anyMatch(type -> REACTIVE.contains(type.name().withoutPackagePrefix()));
        return !has(method, NonBlocking.class.getName())
                && (!isReactive || BLOCKING.stream().anyMatch(annotation -> has(method, annotation)));
    }

    private static boolean has(MethodInfo method, String annotation) {
        return method.hasDeclaredAnnotation(annotation) || method.declaringClass().hasDeclaredAnnotation(annotation);
    }
}
