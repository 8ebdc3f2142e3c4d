package io.quarkiverse.raftconfig.cli.report;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.cli.client.Json;

/** What the response to a write says about restarts. */
public record WrittenChanges(Json response) {

    /** Those that take effect now: without plans, and without values that were only written again to record their source. */
    public List<Json> made() {
        Set<String> confirmed = Set.copyOf(response.texts("confirmed"));
        return all().stream().filter(it -> !confirmed.contains(it.text("name")) && !ChangeUse.beginsLater(it.at("planned")))
                .toList();
    }

    private List<Json> all() {
        return response.has("name") ? List.of(response) : response.list("changes");
    }

    public boolean isOnlyPlanned() {
        return made().isEmpty() && plans().anyMatch(ChangeUse::beginsLater);
    }

    /** The time at which a temporary value ends. */
    public Optional<String> end() {
        return made().stream().map(it -> it.at("planned")).filter(it -> it.text("kind").equals("END"))
                .map(it -> ValueFormat.time(it.text("at"))).findFirst();
    }

    private Stream<Json> plans() {
        return Stream.concat(response.list("plans").stream(), all().stream().map(it -> it.at("planned")));
    }

    public boolean hasUnknownEffect() {
        return made().stream().anyMatch(it -> it.text("effect").equals("unknown"));
    }

    /** The applications that keep an old value until a restart, sorted. An empty name stands for that of the members. */
    public List<String> applicationsToRestart() {
        // Without other applications, the change itself has the usage by the application of the store.
        return made().stream().flatMap(it -> it.has("usedBy") ? it.list("usedBy").stream() : Stream.of(it))
                .filter(WrittenChanges::needsRestart).map(it -> it.text("application")).distinct().sorted().toList();
    }

    private static boolean needsRestart(Json usage) {
        boolean isUsed = !usage.has("inactiveProfile") && !usage.has("shadowedBy");
        return isUsed && (usage.has("keptBy") || usage.text("effect").equals("restart"));
    }
}
