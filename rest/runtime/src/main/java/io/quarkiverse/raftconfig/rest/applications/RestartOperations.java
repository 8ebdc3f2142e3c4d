package io.quarkiverse.raftconfig.rest.applications;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.restarts.ExitOrder;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.fleet.restarts.RestartCodec;
import io.quarkiverse.raftconfig.fleet.restarts.RestartGroup;
import io.quarkiverse.raftconfig.fleet.restarts.RestartProgress;
import io.quarkiverse.raftconfig.fleet.restarts.RestartRules;
import io.quarkiverse.raftconfig.fleet.restarts.RestartStep;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.cluster.MembershipOperations;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.http.RequestTimeout;
import io.quarkiverse.raftconfig.rest.http.RequestWorkers;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.writes.model.AuditLog;
import io.quarkiverse.raftconfig.writes.steps.ResultDelivery;
import io.smallrye.mutiny.Uni;

/** Handles the request for one step of a restart: it calls the roll, decides by {@link RestartRules}, and sends the orders. */
public record RestartOperations(Fleet fleet, ApplicationBuild own, NameRules names) {

    /** Before each step but the first, so that a client can repeat the request without a timer. */
    private static final Duration PAUSE = Duration.ofMillis(400);

    private static final Duration DEADLINE = Duration.ofMinutes(5);
    private static final Pattern DURATION = Pattern.compile("([1-9][0-9]{0,3})([smh])");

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
        checks.knownFields(body, "", "acceptDowntime", "deadline", "next", "revision");
        String application = call.get("application");
        if (application == null && !isEmbedded()) {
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
            checks.addViolation("next", "must be the next of the previous step");
        }
        var terms = new RestartRules.Terms(body.path("acceptDowntime").booleanValue(), deadline(body, checks).toMillis());
        RequestTimeout timeout = call.timeout();
        call.throwIfInvalid();
        return new Request(Caller.of(call), Objects.requireNonNullElse(application, own.application()),
                body.has("revision") ? body.path("revision").longValue() : null, progress, terms, timeout);
    }

    private static Duration deadline(ObjectNode body, RequestChecks checks) {
        String text = checks.text(body.get("deadline"), "deadline");
        if (text == null) {
            return DEADLINE;
        } else if (!DURATION.matcher(text).matches()) {
            checks.addViolation("deadline", "must be a duration such as 90s, 5m or 1h");
            return DEADLINE;
        }
        return Duration.parse("PT" + text);
    }

    private boolean isEmbedded() {
        return !own.has(own.application());
    }

    /** An application without own properties reads only shared ones. The members of a shared store serve all applications. */
    private void requireRight(Request request, Stream<ApplicationBuild> builds) {
        String application = request.application;
        if (application.equals(own.application()) && !isEmbedded()) {
            request.caller.requireAdmin("the restart of the store");
            return;
        }
        boolean lacksOwnProperties = builds
                .anyMatch(it -> it.application().equals(application) && !it.has(application));
        request.caller.requireWriteBelow(lacksOwnProperties ? "" : ParsedName.withProfile(application, ""));
    }

    private CompletionStage<ObjectNode> step(Request request, MemberStatus status, Executor workers) {
        long revision = request.progress != null ? request.progress.revision()
                : Objects.requireNonNullElse(request.revision, status.revision());
        if (revision > status.revision()) {
            throw Problem.invalid("revision", "must not be later than the revision of the store, " + status.revision());
        }
        RestartGroup.Members members = membersOf(status);
        return call(request, revision, members, List.of()).thenComposeAsync(
                answers -> decide(request, new RestartGroup(request.application, revision, members, answers), workers),
                workers);
    }

    private static RestartGroup.Members membersOf(MemberStatus status) {
        SortedSet<String> all = new TreeSet<>();
        SortedSet<String> voters = new TreeSet<>();
        for (ReplicaId replica : status.membership().replicas()) {
            all.add(replica.node().value());
            if (status.membership().isVoter(replica)) {
                voters.add(replica.node().value());
            }
        }
        return new RestartGroup.Members(status.nodeName(), all, voters, !status.changing() && status.missingVoters().isEmpty());
    }

    private CompletionStage<ObjectNode> decide(Request request, RestartGroup group, Executor workers) {
        // The roll call may have found a build that was not announced yet.
        requireRight(request, group.instances().stream().map(Instance::build));
        if (group.instances().stream().anyMatch(Instance::isMember) && !request.application.equals(own.application())) {
            request.caller.requireAdmin("the restart of members of the store");
        }
        FailedStarts failed = failedStarts(group);
        if (request.progress == null && failed == null && group.instances().isEmpty()) {
            throw Problem.notFound("No instance of the application " + RequestChecks.printable(request.application) + " runs");
        }
        long now = fleet.node().clock().wallClockMillis();
        RestartStep step = RestartRules.step(group, failed == null ? null : failed.latest(),
                Objects.requireNonNullElse(request.progress, RestartProgress.begin(group.revision(), now)), request.terms, now);
        audit(request, group, step);
        CompletionStage<List<Instance>> obeyed = step.orders().isEmpty() ? CompletableFuture.completedFuture(List.of())
                : call(request, group.revision(), group.members(), step.orders());
        return obeyed.thenCombineAsync(failureView(failed, request.caller), (answers, failure) -> {
            RestartProgress progress = step.progress().seeing(
                    new RestartGroup(group.application(), group.revision(), group.members(), answers).instances(), now);
            ObjectNode view = RestartViews.view(group, step, progress, failure, now);
            boolean isEvidence = failed != null && step.isFirstFailure() && isCausedBy(failed.latest(), group.revision());
            return isEvidence ? view.put("firstStartFailed", true) : view;
        }, workers);
    }

    private CompletionStage<List<Instance>> call(Request request, long revision, RestartGroup.Members members,
            List<ExitOrder> orders) {
        return ((MemberFleet) fleet).rollCalls().ofAll(new FeedRequest.RollCall(request.application, revision, orders),
                members.all(), fleet.node().limits().rollCallMillis());
    }

    /** A start that has failed with other values than those of the revision, or of a later one, says nothing about these. */
    private @Nullable FailedStarts failedStarts(RestartGroup group) {
        ClientVisibleState state = fleet.node().state().visible();
        return MembershipOperations.applicationsOf(fleet).starts().failures().stream()
                .filter(it -> it.latest().build().application().equals(group.application()))
                .filter(it -> it.latest().revision() >= group.revision()
                        || !FailedStartViews.hasChangedSince(it.latest(), state))
                .findFirst().orElse(null);
    }

    /** A start before {@code revision} counts too, if that write has brought back a value that the start has read. */
    private boolean isCausedBy(InstanceStart start, long revision) {
        if (start.revision() >= revision) {
            return !usesLaterChange(start, revision);
        }
        StartInputs inputs = start.inputs();
        return inputs != null && fleet.node().state().visible().newestFirst().takeWhile(it -> it.revision() >= revision)
                .filter(it -> it.revision() == revision).flatMap(it -> it.changes().stream())
                .anyMatch(it -> inputs.changed().contains(it.name()));
    }

    /** Whether the start may have failed because of a later write than that of {@code revision}. */
    private boolean usesLaterChange(InstanceStart start, long revision) {
        StartInputs inputs = start.inputs();
        return fleet.node().state().visible().newestFirst().takeWhile(it -> it.revision() > revision)
                .filter(it -> it.revision() <= start.revision()).flatMap(it -> it.changes().stream())
                .anyMatch(it -> inputs == null || inputs.changed().contains(it.name()));
    }

    private CompletionStage<Optional<ObjectNode>> failureView(@Nullable FailedStarts failed, Caller caller) {
        return failed == null ? CompletableFuture.completedFuture(Optional.empty())
                : RunningInstances.of(fleet).map(running -> Optional.of(new FailedStartViews(fleet.node().state().visible(),
                        running.census().builds(), names, caller.rights()).view(failed))).subscribeAsCompletionStage();
    }

    /** Before the order is sent, because it may end this process. */
    private static void audit(Request request, RestartGroup group, RestartStep step) {
        for (Instance instance : group.instances()) {
            if (step.orders().contains(new ExitOrder(instance.process(), instance.claim(), ExitOrder.Kind.EXIT))) {
                AuditLog.done(request.caller.name(), "restart " + RequestChecks.printable(instance.node()) + " of "
                        + RequestChecks.printable(group.application()) + " for revision " + group.revision());
            }
        }
    }
}
