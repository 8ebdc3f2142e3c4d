package io.quarkiverse.raftconfig.rest.deployment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.common.model.ResourceClass;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.rest.ApiResource;
import io.quarkiverse.raftconfig.rest.ConsoleHandler;
import io.quarkiverse.raftconfig.rest.runtime.RestRecorder;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.IsLocalDevelopment;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.LaunchModeBuildItem;
import io.quarkus.deployment.builditem.nativeimage.NativeImageResourceBuildItem;
import io.quarkus.devui.spi.page.CardPageBuildItem;
import io.quarkus.devui.spi.page.Page;
import io.quarkus.resteasy.reactive.common.deployment.ApplicationResultBuildItem;
import io.quarkus.resteasy.reactive.server.deployment.ResteasyReactiveDeploymentInfoBuildItem;
import io.quarkus.runtime.util.ClassPathUtils;
import io.quarkus.vertx.http.deployment.HttpRootPathBuildItem;
import io.quarkus.vertx.http.deployment.RouteBuildItem;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;

/** Adds the web console next to the HTTP API. */
@BuildSteps(onlyIf = { RaftConfigEnabled.class, RestProcessor.IsEnabled.class })
public final class ConsoleProcessor {
    private static final Logger LOG = Logger.getLogger(ConsoleProcessor.class);
    private static final String DIRECTORY = ConsoleHandler.class.getPackageName().replace('.', '/') + '/'
            + ConsoleHandler.DIRECTORY;
    /** Filters have a negative order. Among routes of the same order, those of extensions come first. */
    private static final int AFTER_FILTERS = 0;

    @BuildStep
    void bean(RaftConfigBuildTimeConfig config, BuildProducer<AdditionalBeanBuildItem> beans) {
        if (isWanted(config)) {
            beans.produce(AdditionalBeanBuildItem.unremovableOf(ConsoleHandler.class));
        }
    }

    /** Finds out where the application serves the console. Without it there is no such item. */
    @BuildStep
    @Nullable
    ConsoleBuildItem console(RaftConfigBuildTimeConfig config, ResteasyReactiveDeploymentInfoBuildItem rest,
            ApplicationResultBuildItem application) {
        if (!isWanted(config) || !RestProcessor.isKept(application)) {
            return null;
        }
        String api = RestProcessor.served(config, rest);
        String path = api.substring(0, api.lastIndexOf('/'));
        if (hasStartPage(path) || isTaken(config.rest().path(), rest.getDeploymentInfo().getResourceClasses())) {
            LOG.infof(
                    "The web console of quarkus-raft-config is not available, because this application has a page or resource "
                            + "with the same path, /%s.",
                    path);
            return null;
        }
        return new ConsoleBuildItem(path);
    }

    /**
     * The route comes after the static files of the application and before its REST resources: of those, some may accept any
     * path.
     */
    @BuildStep
    @Record(ExecutionTime.RUNTIME_INIT)
    void serve(Optional<ConsoleBuildItem> console, RaftConfigBuildTimeConfig config, LaunchModeBuildItem launchMode,
            Optional<AdminLoginProcessor.BesideSecurity> security, Capabilities capabilities, RestRecorder recorder,
            HttpRootPathBuildItem root, BuildProducer<RouteBuildItem> routes,
            BuildProducer<NativeImageResourceBuildItem> resources) {
        if (console.isEmpty()) {
            return;
        }
        String path = console.get().path();
        Set<String> files = files();
        resources.produce(new NativeImageResourceBuildItem(files.stream().map(DIRECTORY::concat).toList()));
        int order = RestProcessor.orderBeforeRest(capabilities);
        boolean secured = RestProcessor.isSecured(config, launchMode);
        Handler<RoutingContext> handler = recorder.console(root.resolvePath(path), files, secured);
        routes.produce(root.routeBuilder().orderedRoute(path + "/*", order).handler(handler).build());
        if (secured) {
            routes.produce(root.routeBuilder().orderedRoute(path + "/*", RestProcessor.BEFORE_AUTHENTICATION)
                    .handler(recorder.consoleAdminCredentials(root.resolvePath(path), files)).build());
            routes.produce(root.routeBuilder().orderedRoute(path + "/", RestProcessor.BEFORE_AUTHORIZATION)
                    .failureRoute().handler(recorder.consoleFailure()).build());
        }
        if (security.isPresent()) {
            // A route such as /:tenant/ trusts the policies, which admin has passed. The files have no data of the store.
            routes.produce(root.routeBuilder().orderedRoute(path + "/*", AFTER_FILTERS)
                    .handler(recorder.onlyForAdmin(handler)).build());
        }
    }

    /** The Dev UI shows the same component as the page. */
    @BuildStep(onlyIf = IsLocalDevelopment.class)
    void card(Optional<ConsoleBuildItem> console, HttpRootPathBuildItem root, BuildProducer<CardPageBuildItem> cards) {
        if (console.isPresent()) {
            CardPageBuildItem card = new CardPageBuildItem();
            card.addBuildTimeData("consolePath", root.resolvePath(console.get().path()) + "/");
            card.addPage(Page.webComponentPageBuilder().title("Replicated properties").icon("font-awesome-solid:sliders")
                    .componentLink("qwc-raft-config-console.js"));
            cards.produce(card);
        }
    }

    private static boolean isWanted(RaftConfigBuildTimeConfig config) {
        return config.rest().console() && !config.rest().path().replace("/", "").isEmpty();
    }

    private static boolean hasStartPage(String path) {
        return Thread.currentThread().getContextClassLoader().getResource("META-INF/resources/" + path + "/index.html") != null;
    }

    /** Whether one of the resources has this path. A resource for any path does not count. */
    static boolean isTaken(String path, List<ResourceClass> resources) {
        return resources.stream().filter(type -> !type.getClassName().equals(ApiResource.class.getName()))
                .flatMap(ConsoleProcessor::templates).anyMatch(it -> beginning(it).equals(beginning(path)));
    }

    private static Stream<String> templates(ResourceClass type) {
        return type.getMethods().stream().map(it -> type.getPath() + "/" + (it.getPath() == null ? "" : it.getPath()));
    }

    /** What comes before the first parameter, with single slashes and without one at the end. */
    private static String beginning(String template) {
        return ("/" + template).replaceAll("\\{.*", "").replaceAll("/+", "/").replaceAll("/$", "");
    }

    private static Set<String> files() {
        Set<String> files = new TreeSet<>();
        try {
            ClassPathUtils.consumeAsPaths(DIRECTORY, directory -> {
                try (Stream<Path> all = Files.walk(directory)) {
                    all.filter(Files::isRegularFile).map(it -> directory.relativize(it).toString().replace('\\', '/'))
                            .filter(ConsoleHandler::canServe).forEach(files::add);
                } catch (IOException e) {
                    throw new UncheckedIOException("listing " + directory, e);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException("finding " + DIRECTORY, e);
        }
        return files;
    }
}
