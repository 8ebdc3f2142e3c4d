package io.quarkiverse.raftconfig.rest.applications;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.api.applications.ApplicationsView;
import io.quarkiverse.raftconfig.api.applications.BuildView;
import io.quarkiverse.raftconfig.api.applications.FailedStartsView;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoreCapacity;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.cluster.MembershipOperations;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.smallrye.mutiny.Uni;

/**
 * Lists the running applications, and those that don't run or can't start.
 *
 * @param here the build of this node, which {@code usage} describes
 */
public record ApplicationList(Fleet fleet, ApplicationTokens tokens, StoreLimits limits, ApplicationBuild here,
        UsageReporter usage) {

    /** The same threshold as in k8s/monitoring/alerts.yaml. */
    private static final double NEARLY_FULL = 0.9;

    public Uni<ResponseBuilder> read(ApiCall call) {
        Caller caller = Caller.of(call);
        caller.requireAny();
        call.throwIfInvalid();
        return RunningInstances.of(fleet).map(running -> {
            ClientVisibleState state = fleet.node().state().visible();
            IneffectiveValues values = new IneffectiveValues(
                    state.table().properties().keySet().stream().filter(caller.rights()::mayRead),
                    fleet.knownApplications().buildConstraints());
            FeedFrame.Census census = running.census();
            BuildInstances unknown = census.builds().get(ApplicationBuild.UNKNOWN);
            return Responses.ok(new ApplicationsView(fleet.node().state().revision(), applications(census, caller, values),
                    unknown == null ? 0 : unknown.count(),
                    census.builds().values().stream().mapToLong(BuildInstances::withSharedToken).sum(),
                    List.copyOf(values.unread(census.builds().keySet(), here, usage)), List.copyOf(running.missingMembers()),
                    failedStarts(census, caller),
                    notRunning(state, census.builds().keySet()).filter(it -> maySee(caller, it)).toList(),
                    invalidTokens(state, caller), sizes(caller), cutOff(census, caller)));
        });
    }

    private List<ApplicationsView.InvalidToken> invalidTokens(ClientVisibleState state, Caller caller) {
        return state.tokens().stream().filter(it -> !tokens.isValid(it) && maySee(caller, it.scope().application()))
                .map(it -> new ApplicationsView.InvalidToken(it.id(), it.scope().application())).toList();
    }

    /** The certificate in a token has no application, so the history must say whose it was. */
    private List<ApplicationsView.CutOff> cutOff(FeedFrame.Census census, Caller caller) {
        if (census.cutOff().isEmpty()) {
            return List.of();
        }
        PublishedState state = fleet.node().state();
        SortedMap<String, Long> byToken = new TreeMap<>();
        census.cutOff().values().forEach(token -> byToken.merge(token, 1L, Long::sum));
        // A restore may have brought a token back.
        state.visible().tokens().forEach(it -> byToken.remove(it.id()));
        Map<String, String> applications = StoredToken.applicationsInHistory(state);
        List<ApplicationsView.CutOff> list = new ArrayList<>();
        byToken.forEach((token, instances) -> {
            String application = applications.get(token);
            if (application == null ? caller.rights().coverAll(Right.READ, "") : maySee(caller, application)) {
                list.add(new ApplicationsView.CutOff(token, instances, application, census.mayLackHolders(instances)));
            }
        });
        return List.copyOf(list);
    }

    private List<ApplicationsView.Size> sizes(Caller caller) {
        PublishedState state = fleet.node().state();
        long max = limits.applicationBytes();
        return PropertyOwners.applicationsIn(state.visible().table().properties()).filter(it -> maySee(caller, it))
                .map(application -> {
                    long bytes = StoreCapacity.sizeBytes(application, state);
                    return new ApplicationsView.Size(application, bytes, max == StoreLimits.UNLIMITED ? null : max,
                            bytes > max * NEARLY_FULL);
                }).toList();
    }

    private List<FailedStartsView> failedStarts(FeedFrame.Census census, Caller caller) {
        FailedStartViews views = new FailedStartViews(fleet.node().state().visible(), census.builds(), usage.names(),
                caller.rights());
        return MembershipOperations.applicationsOf(fleet).starts().failures().stream()
                .filter(failed -> maySee(caller, failed.latest().build().application())).map(views::view).toList();
    }

    /** Besides those with a token, a profile of stored properties counts as an application, unless it is known to be shared. */
    private Stream<String> notRunning(ClientVisibleState state, Set<ApplicationBuild> running) {
        Set<String> others = new HashSet<>(tokens.settings().profilesOfOwners());
        state.tokens().forEach(it -> it.scope().profiles().stream().filter(profile -> !profile.equals(it.scope().application()))
                .forEach(others::add));
        return Stream.concat(PropertyOwners.applicationsIn(state.table().properties()).filter(it -> !others.contains(it)),
                state.tokens().stream().map(it -> it.scope().application())).distinct().sorted()
                .filter(profile -> running.stream().noneMatch(build -> build.has(profile)));
    }

    private static boolean maySee(Caller caller, String application) {
        return caller.rights().coverAll(Right.READ, ParsedName.withProfile(application, ""));
    }

    private static List<ApplicationsView.Application> applications(FeedFrame.Census census, Caller caller,
            IneffectiveValues values) {
        SortedMap<String, SortedMap<ApplicationBuild, BuildInstances>> byName = new TreeMap<>();
        census.builds().forEach((build, instances) -> {
            if (!build.equals(ApplicationBuild.UNKNOWN) && maySee(caller, build.application())) {
                byName.computeIfAbsent(build.application(), name -> new TreeMap<>()).put(build, instances);
            }
        });
        return byName.entrySet().stream().map(it -> application(it.getKey(), it.getValue(), values)).toList();
    }

    private static ApplicationsView.Application application(String name, SortedMap<ApplicationBuild, BuildInstances> builds,
            IneffectiveValues values) {
        BuildInstances all = builds.values().stream().reduce(BuildInstances::and).orElseThrow();
        return new ApplicationsView.Application(name, all.count(), all.lowestRevision(), all.withSharedToken(), all.notReady(),
                builds.entrySet().stream().map(it -> build(it.getKey(), it.getValue(), builds.keySet(), values)).toList());
    }

    /** @param all the builds of its application */
    private static BuildView build(ApplicationBuild build, BuildInstances instances, Set<ApplicationBuild> all,
            IneffectiveValues values) {
        var pending = new BuildView.RestartPending(instances.outdated().instances(), List.copyOf(instances.outdatedNodes()),
                List.copyOf(instances.outdated().byName().keySet()));
        List<BuildView.Failure> failed = instances.failed().entrySet().stream()
                .map(it -> new BuildView.Failure(it.getKey().place(), it.getKey().reason(), it.getValue(),
                        instances.rejectedNames().getOrDefault(it.getKey(), List.of())))
                .toList();
        return new BuildView(build.id(), build.schema(), build.profiles(), instances.count(), instances.lowestRevision(),
                pending,
                failed, instances.warnings(), values.readOnlyByOthers(build, all),
                values.overriddenIn(build).entrySet().stream().map(it -> new BuildView.Overridden(it.getKey(), it.getValue()))
                        .toList(),
                instances.startupValues().entrySet().stream().map(it -> new BuildView.FixedValues(it.getKey(), it.getValue()))
                        .toList());
    }
}
