package io.quarkiverse.raftconfig.fleet.restarts;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;

/**
 * What a restart remembers between its steps. The caller keeps it, so any member can make the next step, and a step can be
 * repeated.
 *
 * @param revision that the instances are to use
 * @param before null until all instances have answered one roll call
 * @param updated how many ready instances had the revision before those in {@code away} left
 * @param progressAtMillis when the restart began, or an instance last exited or came back; since 1970
 */
public record RestartProgress(long revision, @Nullable Before before, int updated, List<Away> away, long progressAtMillis) {

    /**
     * The instances before the first one left.
     *
     * @param isComplete whether all members had answered, so that no follower was missed
     */
    public record Before(int instances, int ready, boolean isComplete) {
    }

    /** An instance that is leaving, or has left and is not back. */
    public record Away(long process, long claim, String node, ApplicationBuild build, long sinceMillis) {
    }

    public RestartProgress {
        away = List.copyOf(away);
    }

    public static RestartProgress begin(long revision, long now) {
        return new RestartProgress(revision, null, 0, List.of(), now);
    }

    /** Notes the instances that are leaving, also those that another caller or a lost step has chosen, and those that stay. */
    public RestartProgress seeing(List<Instance> instances, long now) {
        List<Away> noted = new ArrayList<>(away);
        for (Instance instance : instances) {
            noted.removeIf(it -> it.process == instance.process() && (!instance.isLeaving() || it.claim != instance.claim()));
            if (instance.isLeaving() && noted.stream().noneMatch(it -> it.process == instance.process())) {
                noted.add(new Away(instance.process(), instance.claim(), instance.node(), instance.build(), now));
            }
        }
        return new RestartProgress(revision, before, updated, noted, progressAtMillis);
    }

    /** Whether an earlier roll call has shown this departure. */
    boolean knows(Instance leaving) {
        return away.stream().anyMatch(it -> it.process == leaving.process() && it.claim == leaving.claim());
    }
}
