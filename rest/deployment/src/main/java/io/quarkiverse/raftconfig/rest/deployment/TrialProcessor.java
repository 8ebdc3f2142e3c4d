package io.quarkiverse.raftconfig.rest.deployment;

import java.util.Optional;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.runtime.RaftConfigRecorder;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.resteasy.reactive.server.deployment.ResteasyReactiveDeploymentInfoBuildItem;
import io.quarkus.vertx.http.deployment.HttpRootPathBuildItem;

/** Requests to the HTTP API and to the console say nothing about the values of a trial. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
final class TrialProcessor {
    @BuildStep
    @Record(ExecutionTime.RUNTIME_INIT)
    void ignoreOwnRequests(RaftConfigBuildTimeConfig config, RaftConfigRecorder recorder, HttpRootPathBuildItem root,
            ResteasyReactiveDeploymentInfoBuildItem rest, Optional<ConsoleBuildItem> console) {
        recorder.trialsIgnoreRequests(root.getRootPath(),
                Stream.concat(Stream.of(RestProcessor.served(config, rest)), console.stream().map(ConsoleBuildItem::path))
                        .map(root::resolvePath).toList());
    }
}
