package io.quarkiverse.raftconfig.rest.applications;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.api.applications.InstancesView;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.restarts.Departure;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.fleet.restarts.ServiceStatus;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.cluster.MembershipOperations;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.http.RequestWorkers;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.smallrye.mutiny.Uni;

/**
 * Asks each instance of one application for its version and its health. It needs no leader, because people ask during outages.
 *
 * @param here the build of this node
 */
public record InstanceList(Fleet fleet, ApplicationBuild here) {

    public Uni<ResponseBuilder> read(ApiCall call, String application) {
        Caller.of(call).requireReadBelow(ParsedName.withProfile(application, ""));
        call.throwIfInvalid();
        if (MembershipOperations.applicationsOf(fleet).builds().stream()
                .noneMatch(it -> it.application().equals(application) && !it.isUnknown())) {
            throw Problem.notFound("No instance of " + RequestChecks.printable(application) + " runs")
                    .withHint("GET /applications lists the running applications");
        }
        SortedSet<String> members = new TreeSet<>();
        MembershipOperations.requireMember(fleet.node()).status().membership().replicas()
                .forEach(it -> members.add(it.node().value()));
        FeedRequest.RollCall look = FeedRequest.RollCall.look(application);
        return RequestWorkers
                .outcomeOf(fleet.node(),
                        () -> ((MemberFleet) fleet).rollCalls().ofAll(look, members, fleet.node().limits().rollCallMillis()))
                .map(answers -> Responses.ok(view(application, answers, members)));
    }

    private InstancesView view(String application, List<Instance> answers, Set<String> members) {
        Set<String> missing = new TreeSet<>(members);
        answers.stream().filter(Instance::isMember).map(Instance::node).forEach(missing::remove);
        Stream<Instance> absent = missing.stream()
                .map(it -> Instance.absent(it, ApplicationBuild.UNKNOWN, true, Instance.Support.SILENT));
        return new InstancesView(application,
                Stream.concat(answers.stream(), absent).filter(it -> applicationOf(it).equals(application))
                        .sorted(Comparator.comparing(Instance::node)).map(InstanceList::view).toList(),
                List.copyOf(missing));
    }

    /** A member that has not named its application most likely runs that of this one. */
    private String applicationOf(Instance instance) {
        return (instance.isMember() && instance.build().isUnknown() ? here : instance.build()).application();
    }

    /** @param reason why it is unknown; otherwise empty */
    private record Health(String word, String reason, List<String> downChecks) {
    }

    private static InstancesView.Instance view(Instance instance) {
        ServiceStatus service = instance.service();
        // From then on, its readiness is down on purpose.
        Health health = instance.stage().compareTo(Departure.Stage.DRAINING) >= 0 ? new Health("restarting", "", List.of())
                : service == null ? healthWithoutStatus(instance) : health(service);
        return new InstancesView.Instance(instance.node(), instance.build().id(), instance.isMember(),
                service == null ? "" : service.version(), health.word, health.reason, health.downChecks);
    }

    private static Health health(ServiceStatus service) {
        String state = service.state().name().toLowerCase(Locale.ROOT).replace('_', '-');
        return switch (service.state()) {
            case READY, DOWN -> new Health(state, "", service.downChecks());
            case STARTING, NO_CHECKS, NO_ANSWER -> new Health("unknown", state, service.downChecks());
        };
    }

    /** The previous release also says that it is ready if it has no health checks, so only the opposite is known. */
    private static Health healthWithoutStatus(Instance instance) {
        if (instance.health() == Instance.Health.NOT_READY) {
            return new Health("down", "", List.of());
        }
        return new Health("unknown", instance.support() == Instance.Support.SILENT ? "no-answer" : "earlier-version",
                List.of());
    }
}
