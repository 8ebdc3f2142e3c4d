package io.quarkiverse.raftconfig.cli.report;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;

/**
 * The applications that use a store, and which of them wait for a restart.
 *
 * @param node the response of {@code GET /status}; missing if it is not known
 * @param census the response of {@code GET /applications}; missing if it is not known
 */
public record RunningApplications(Json node, Json census) {

    public static RunningApplications tryToRead(StoreClient store) {
        Json node = store.tryToRead(Request.get("status").withoutTimeout());
        // After a wrong password, a second request would only count as another failed login.
        return new RunningApplications(node,
                node.isMissing() ? Json.MISSING : store.tryToRead(Request.get("applications").withoutTimeout()));
    }

    /** The application on the members; empty if it is not known. */
    public String own() {
        return node.at("application").text("name");
    }

    /** Whether the store is embedded in {@code application}, which then has no properties of its own. */
    public boolean isEmbeddedIn(String application) {
        return !application.isEmpty() && application.equals(own())
                && !node.at("application").texts("profiles").contains(application);
    }

    /** Whether all instances were counted. */
    public boolean isComplete() {
        return census.has("applications") && census.list("missingMembers").isEmpty() && census.number("unknown", 0) == 0;
    }

    public boolean runs(String application) {
        return census.list("applications").stream().anyMatch(it -> it.text("name").equals(application));
    }

    /** The applications whose start has failed with the values that are still stored. */
    public List<String> failing() {
        return census.list("failedStarts").stream().filter(it -> !it.isTrue("changedSinceFailure"))
                .map(it -> it.text("application")).distinct().toList();
    }

    /** The names of those with an instance that needs a restart, sorted. */
    public List<String> waiting() {
        return census.list("applications").stream()
                .filter(it -> it.list("builds").stream().anyMatch(RunningApplications::waits))
                .map(it -> it.text("name")).sorted().toList();
    }

    private static boolean waits(Json build) {
        Json pending = build.at("restartPending");
        return pending.number("instances", 0) > 0 || !pending.list("names").isEmpty();
    }

    /** The value of {@code --app} that selects {@code application} for a restart; null if the command needs none. */
    public @Nullable String option(String application) {
        boolean isAlone = census.list("applications").stream().allMatch(it -> it.text("name").equals(application));
        return application.isEmpty() || (isEmbeddedIn(application) && isAlone) ? null : application;
    }
}
