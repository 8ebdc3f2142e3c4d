package io.quarkiverse.raftconfig.cli.report;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.ApplicationsView;
import io.quarkiverse.raftconfig.api.applications.BuildView;
import io.quarkiverse.raftconfig.api.cluster.StatusView;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;

/**
 * The applications that use a store, and which of them wait for a restart.
 *
 * @param ofMembers the application on the members; empty if it is not known
 * @param census empty if it is not known
 */
public record RunningApplications(StatusView.Application ofMembers, ApplicationsView census, boolean isKnown) {

    /** @param census the response of {@code GET /applications}; missing if there is none */
    public static RunningApplications of(StatusView.Application application, Json census) {
        return new RunningApplications(application, census.as(ApplicationsView.class), !census.isMissing());
    }

    public static RunningApplications tryToRead(StoreClient store) {
        Json node = store.tryToRead(Request.get("status").withoutTimeout());
        // After a wrong password, a second request would only count as another failed login.
        return of(node.as(StatusView.class).application(),
                node.isMissing() ? Json.MISSING : store.tryToRead(Request.get("applications").withoutTimeout()));
    }

    /** The application on the members; empty if it is not known. */
    public String own() {
        return ofMembers.name();
    }

    public boolean isEmbeddedIn(String application) {
        return ofMembers.embedsStore() && application.equals(own());
    }

    /** Whether all instances were counted. */
    public boolean isComplete() {
        return isKnown && census.missingMembers().isEmpty() && census.unknown() == 0;
    }

    public boolean runs(String application) {
        return census.applications().stream().anyMatch(it -> it.name().equals(application));
    }

    /** The applications whose start has failed with the values that are still stored. */
    public List<String> failing() {
        return census.failedStarts().stream().filter(it -> !it.changedSinceFailure())
                .map(it -> it.application()).distinct().toList();
    }

    /** The names of those with an instance that needs a restart, sorted. */
    public List<String> waiting() {
        return census.applications().stream()
                .filter(it -> it.builds().stream().anyMatch(RunningApplications::waits))
                .map(it -> it.name()).sorted().toList();
    }

    private static boolean waits(BuildView build) {
        BuildView.RestartPending pending = build.restartPending();
        return pending.instances() > 0 || !pending.names().isEmpty();
    }

    /** The value of {@code --app} that selects {@code application} for a restart; null if the command needs none. */
    public @Nullable String option(String application) {
        boolean isAlone = census.applications().stream().allMatch(it -> it.name().equals(application));
        return application.isEmpty() || (isEmbeddedIn(application) && isAlone) ? null : application;
    }
}
