package io.quarkiverse.raftconfig.rest.applications;

import java.util.Locale;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.fleet.restarts.RestartCodec;
import io.quarkiverse.raftconfig.fleet.restarts.RestartGroup;
import io.quarkiverse.raftconfig.fleet.restarts.RestartProgress;
import io.quarkiverse.raftconfig.fleet.restarts.RestartStep;
import io.quarkiverse.raftconfig.fleet.restarts.host.RestartCoordinator;
import io.quarkiverse.raftconfig.rest.http.Json;

/** Shows one step of a restart. */
final class RestartViews {

    private RestartViews() {
    }

    /** Without the failed starts. */
    static ObjectNode view(RestartCoordinator.Result result) {
        RestartGroup group = result.group();
        RestartStep step = result.step();
        RestartProgress progress = result.progress();
        ObjectNode view = Json.object().put("application", group.application()).put("revision", group.revision())
                .put("state", word(step.state())).put("detail", step.detail());
        group.waitingNames().forEach(view.putArray("names")::add);
        ArrayNode instances = view.putArray("instances");
        for (Instance instance : group.instances()) {
            ObjectNode shown = instances.addObject().put("node", instance.node()).put("build", instance.build().id())
                    .put("member", instance.isMember()).put("ready", instance.serves())
                    .put("needsRestart", instance.needsRestart()).put("status", status(instance));
            if (instance.lacksDetails()) {
                shown.put("readinessOnly", true);
            }
        }
        progress.away().stream().map(RestartProgress.Away::node).forEach(view.putArray("away")::add);
        ArrayNode returned = view.putArray("returned");
        step.returned().forEach(
                it -> returned.addObject().put("node", it.node()).put("afterMillis",
                        Math.max(0, result.atMillis() - it.sinceMillis())));
        if (step.isWaiting()) {
            view.put("waiting", true);
        }
        RestartStep.Failure failure = step.failure();
        if (failure != null && failure.running() != null) {
            view.put("brokenInstance", failure.running());
        }
        if (failure != null && failure.blamesWrite()) {
            view.put("firstStartFailed", true);
        }
        RestartProgress.Away first = progress.first();
        if (failure != null && first != null && !first.untriedNames().isEmpty()) {
            first.untriedNames().forEach(view.putArray("untriedNames")::add);
        }
        return step.state() == RestartStep.State.RUNNING ? view.put("next", RestartCodec.text(progress)) : view;
    }

    private static String status(Instance instance) {
        if (!instance.isReplica()) {
            return "job";
        } else if (instance.support() != Instance.Support.SUPERVISED) {
            return word(instance.support());
        }
        return instance.isLeaving() ? "leaving" : "running";
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
