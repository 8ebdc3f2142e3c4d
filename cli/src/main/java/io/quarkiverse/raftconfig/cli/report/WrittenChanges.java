package io.quarkiverse.raftconfig.cli.report;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.api.properties.EffectView;
import io.quarkiverse.raftconfig.api.properties.UsageView;

/** What the response to a write says about restarts. */
public record WrittenChanges(WriteResponse response) {

    /** Those that take effect now: without plans, and without values that were only written again to record their source. */
    public List<Change> made() {
        Set<String> confirmed = Set.copyOf(response.confirmed());
        return response.changes().stream().filter(it -> !confirmed.contains(it.name()) && !it.beginsLater()).toList();
    }

    public boolean isOnlyPlanned() {
        return made().isEmpty() && response.plansChange();
    }

    /** The time at which a temporary value ends. */
    public Optional<String> end() {
        return made().stream().flatMap(it -> Stream.ofNullable(it.planned())).filter(it -> it.kind().equals("END"))
                .map(it -> ValueFormat.time(it.at())).findFirst();
    }

    public boolean hasUnknownEffect() {
        return made().stream().anyMatch(it -> it.usage().effect().equals("unknown"));
    }

    /** The applications that keep an old value until a restart, sorted. An empty name stands for that of the members. */
    public List<String> applicationsToRestart() {
        return made().stream().flatMap(it -> it.users().stream()).filter(it -> needsRestart(it.usage()))
                .map(EffectView.User::application)
                .distinct().sorted().toList();
    }

    private static boolean needsRestart(UsageView usage) {
        return !usage.inactiveProfile() && usage.shadowedBy() == null && ChangeUse.keepsOldValue(usage);
    }
}
