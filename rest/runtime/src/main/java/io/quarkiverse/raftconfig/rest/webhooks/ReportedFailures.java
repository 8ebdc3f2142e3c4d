package io.quarkiverse.raftconfig.rest.webhooks;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.StartReports;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;

/** The failed starts that one webhook has got, until it has also got their end. Not thread-safe. */
final class ReportedFailures {

    private final StartReports starts;
    /** By the id of their event. There is at most one for each application with its profiles. */
    private final Map<String, FailedStarts> reported = new LinkedHashMap<>();
    /** The subject of the last event of {@link #next}. */
    private @Nullable FailedStarts offered;

    ReportedFailures(StartReports starts) {
        this.starts = starts;
    }

    /**
     * A failure that the webhook has not got yet, or the end of one that it has got; null for none.
     *
     * @param current of all applications
     */
    @Nullable
    WebhookEvent next(WebhookEvents events, List<FailedStarts> current) {
        for (FailedStarts failed : current) {
            String id = events.idOf(failed);
            if (id != null && !reported.containsKey(id)) {
                offered = failed;
                return events.of(failed);
            }
        }
        for (FailedStarts failed : List.copyOf(reported.values())) {
            if (current.stream().anyMatch(it -> areOfSameInstances(it, failed))) {
                continue;
            }
            // A failure also leaves the list if nothing is known about it any more. Only a good start ends it.
            InstanceStart first = starts.earliestOfGroup(failed.latest().build());
            if (first == null || first.isRetirement()) {
                reported.values().remove(failed);
            } else if (first.outcome() == InstanceStart.Outcome.GOOD && !isLastGood(first, failed)) {
                offered = failed;
                return events.recovered(failed, first);
            }
        }
        return null;
    }

    /** @param event the last one of {@link #next}, which is not to be sent again */
    void settle(WebhookEvent event) {
        FailedStarts failed = Objects.requireNonNull(offered);
        reported.values().removeIf(it -> areOfSameInstances(it, failed));
        if (event.type() == WebhookEvent.EventType.START_FAILED) {
            reported.put(event.id(), failed);
        }
    }

    private static boolean isLastGood(InstanceStart start, FailedStarts failed) {
        InstanceStart lastGood = failed.lastGood();
        return lastGood != null && lastGood.id() == start.id();
    }

    private static boolean areOfSameInstances(FailedStarts one, FailedStarts other) {
        ApplicationBuild build = one.latest().build();
        return build.application().equals(other.latest().build().application())
                && build.profiles().equals(other.latest().build().profiles());
    }
}
