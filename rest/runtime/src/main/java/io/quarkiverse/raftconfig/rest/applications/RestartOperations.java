package io.quarkiverse.raftconfig.rest.applications;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.api.DurationForm;
import io.quarkiverse.raftconfig.api.applications.RestartRequest;
import io.quarkiverse.raftconfig.api.applications.RestartView;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.fleet.restarts.RestartCodec;
import io.quarkiverse.raftconfig.fleet.restarts.RestartGroup;
import io.quarkiverse.raftconfig.fleet.restarts.RestartProgress;
import io.quarkiverse.raftconfig.fleet.restarts.RestartRules;
import io.quarkiverse.raftconfig.fleet.restarts.host.RestartCoordinator;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.cluster.MembershipOperations;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.http.RequestTimeout;
import io.quarkiverse.raftconfig.rest.http.RequestWorkers;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.writes.client.ResultDelivery;
import io.quarkiverse.raftconfig.writes.model.AuditLog;
import io.smallrye.mutiny.Uni;

/** Handles the request for one step of a restart: it checks the rights, and shows what {@link RestartCoordinator} has done. */
public record RestartOperations(Fleet fleet, ApplicationBuild own, NameRules names) {

    /** Before each step but the first, so that a client can repeat the request without a timer. */
    private static final Duration PAUSE = Duration.ofMillis(400);

    private static final Duration DEADLINE = Duration.ofMinutes(5);

    /** @param progress null for the first step */
    private record Request(Caller caller, String application, @Nullable Long revision, @Nullable RestartProgress progress,
            RestartRules.Terms terms, RequestTimeout timeout) {
    }

    public Uni<ResponseBuilder> step(ApiCall call) {
        MemberNode member = MembershipOperations.requireMember(fleet.node());
        Request request = read(call);
        requireRight(request, MembershipOperations.applicationsOf(fleet).builds().stream());
        Uni<Void> paused = request.progress == null ? Uni.createFrom().voidItem()
                : RequestWorkers.outcomeOf(member, () -> CompletableFuture.runAsync(() -> {
                }, CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS, member.workers())));
        Executor workers = RequestWorkers.of(member);
        return paused.chain(() -> Uni.createFrom().completionStage(() -> member.confirmedStatus(request.timeout.leftMillis())
                .thenComposeAsync(status -> step(request, status, workers), workers))).plug(ResultDelivery.on(workers))
                .map(Responses::ok);
    }

    private Request read(ApiCall call) {
        ObjectNode body = call.json();
        RequestChecks checks = call.checks();
        RestartRequest wanted = checks.read(body, RestartRequest.class);
        String application = call.get("application");
        if (application == null && hasName() && !names.embedding().isEmbedded()) {
            checks.addViolation("application", "is required, because this store is for several applications");
        }
        if (body.has("revision") && !Json.isNumber(body.path("revision"), 0)) {
            checks.addViolation("revision", "must be a revision number");
        }
        if (body.has("acceptDowntime") && !body.path("acceptDowntime").isBoolean()) {
            checks.addViolation("acceptDowntime", "must be true or false");
        }
        String next = checks.text(body.get("next"), "next");
        RestartProgress progress = next == null ? null : RestartCodec.progress(next);
        if (next != null && progress == null) {
            checks.addViolation("next", "must be the next of the previous step, from a member with the same version");
        }
        var terms = new RestartRules.Terms(wanted.acceptDowntime(), deadline(body, checks).toMillis(),
                fleet.node().limits().goodStart().toMillis());
        RequestTimeout timeout = call.timeout();
        call.throwIfInvalid();
        return new Request(Caller.of(call), Objects.requireNonNullElse(application, own.application()),
                wanted.revision(), progress, terms, timeout);
    }

    private static Duration deadline(ObjectNode body, RequestChecks checks) {
        String text = checks.text(body.get("deadline"), "deadline");
        Duration deadline = text == null ? DEADLINE : DurationForm.RESTART.parse(text);
        if (deadline == null) {
            checks.addViolation("deadline", "must be a duration such as 90s, 5m or 1h");
            return DEADLINE;
        }
        return deadline;
    }

    private boolean hasName() {
        return own.has(own.application());
    }

    /** An application without own properties reads only shared ones. Members with a name may serve other applications. */
    private void requireRight(Request request, Stream<ApplicationBuild> builds) {
        String application = request.application;
        if (application.equals(own.application()) && hasName()) {
            request.caller.requireAdmin("the restart of the store");
            return;
        }
        boolean lacksOwnProperties = builds
                .anyMatch(it -> it.application().equals(application) && !it.has(application));
        request.caller.requireWriteBelow(lacksOwnProperties ? "" : ParsedName.withProfile(application, ""));
    }

    private CompletionStage<RestartView> step(Request request, MemberStatus status, Executor workers) {
        long revision = Objects.requireNonNullElse(request.revision, status.revision());
        if (request.progress == null && revision > status.revision()) {
            throw Problem.invalid("revision", "must not be later than the revision of the store, " + status.revision());
        }
        var step = new RestartCoordinator.Request(request.application, revision, request.progress, request.terms);
        return ((MemberFleet) fleet).restarts().step(step, status, requester(request), workers)
                .thenComposeAsync(result -> view(request, result), workers);
    }

    private RestartCoordinator.Requester requester(Request request) {
        return new RestartCoordinator.Requester() {
            @Override
            public void permit(RestartGroup group) {
                // The roll call may have found a build that was not announced yet.
                requireRight(request, group.instances().stream().map(Instance::build));
                if (group.instances().stream().anyMatch(Instance::isMember) && !request.application.equals(own.application())) {
                    request.caller.requireAdmin("the restart of members of the store");
                }
            }

            @Override
            public void ends(Instance instance, RestartGroup group) {
                AuditLog.done(request.caller.name(), "restart " + RequestChecks.printable(instance.node()) + " of "
                        + RequestChecks.printable(group.application()) + " for revision " + group.revision());
            }
        };
    }

    private CompletionStage<RestartView> view(Request request, RestartCoordinator.Result result) {
        FailedStarts failed = result.failedStarts();
        if (request.progress == null && failed == null && result.group().instances().isEmpty()) {
            CodedReason reason = ReasonCode.NOTHING_TO_RESTART.of("No instance of the application "
                    + RequestChecks.printable(request.application) + " runs. A job is not an instance");
            throw Problem.notFound(reason.message()).because(reason);
        }
        return failed == null ? CompletableFuture.completedFuture(RestartViews.view(result, null))
                : RunningInstances.of(fleet).map(running -> RestartViews.view(result,
                        new FailedStartViews(fleet.node().state().visible(), running.census().builds(), names,
                                request.caller.rights()).view(failed)))
                        .subscribeAsCompletionStage();
    }
}
