package io.quarkiverse.raftconfig.rest.applications;

import java.util.List;
import java.util.Locale;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.FailedStartsView;
import io.quarkiverse.raftconfig.api.applications.RestartView;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.fleet.restarts.RestartCodec;
import io.quarkiverse.raftconfig.fleet.restarts.RestartGroup;
import io.quarkiverse.raftconfig.fleet.restarts.RestartProgress;
import io.quarkiverse.raftconfig.fleet.restarts.RestartStep;
import io.quarkiverse.raftconfig.fleet.restarts.host.RestartCoordinator;

/** Shows one step of a restart. */
final class RestartViews {

    private RestartViews() {
    }

    static RestartView view(RestartCoordinator.Result result, @Nullable FailedStartsView failedStart) {
        RestartGroup group = result.group();
        RestartStep step = result.step();
        RestartProgress progress = result.progress();
        List<RestartView.Returned> returned = step.returned().stream()
                .map(it -> new RestartView.Returned(it.node(), Math.max(0, result.atMillis() - it.sinceMillis()))).toList();
        RestartStep.Failure failure = step.failure();
        RestartProgress.Away first = progress.first();
        return new RestartView(group.application(), group.revision(), word(step.state()), step.detail(),
                List.copyOf(group.waitingNames()), group.instances().stream().map(RestartViews::view).toList(),
                progress.away().stream().map(RestartProgress.Away::node).toList(), returned, step.isWaiting(),
                failure == null ? null : failure.running(), failure != null && failure.blamesWrite(),
                failure == null || first == null ? List.of() : List.copyOf(first.untriedNames()),
                step.state() == RestartStep.State.RUNNING ? RestartCodec.text(progress) : null, failedStart);
    }

    private static RestartView.Instance view(Instance instance) {
        return new RestartView.Instance(instance.node(), instance.build().id(), instance.isMember(), instance.serves(),
                instance.needsRestart(), status(instance), instance.lacksDetails());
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
