package io.quarkiverse.raftconfig.rest.applications;

import java.util.List;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.api.applications.TokenView;
import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.PlanView;
import io.quarkiverse.raftconfig.api.writes.WriteResults;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.rest.cluster.MembershipOperations;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.properties.WriteRequest;
import io.quarkiverse.raftconfig.rest.properties.WriteResponses;
import io.quarkiverse.raftconfig.rest.properties.WriteRoute;
import io.quarkiverse.raftconfig.writes.TokenRules;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.ResultDelivery;
import io.quarkiverse.raftconfig.writes.kinds.RetirementWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.smallrye.mutiny.Uni;

/** Handles the request that retires an application: it removes everything that the store has of it, in one revision. */
public record ApplicationRetirement(Fleet fleet, ConfigClient client, WriteResponses writeResponses, TokenSettings settings) {

    private static final String NOTE = "The history keeps the removed values, secrets too, until it drops their revisions. So do "
            + "earlier backups. A rollback can bring back the properties, but not the tokens and webhooks";

    public Uni<ResponseBuilder> retire(ApiCall call, String application) {
        ApplicationTokens.requireOwner(call, application, fleet.node());
        new TokenRules(client.state().tokens(), settings.profilesOfOwners()).problemsOfRetirement(application)
                .forEach(it -> call.checks().addViolation(it.name(), it.reason()));
        WriteRequest request = WriteRequest.of(call, WriteRoute.RETIRE);
        call.throwIfInvalid();
        // The write expects the state that the response lists, so nothing is left behind that was written meanwhile.
        Uni<ResponseBuilder> attempt = Uni.createFrom()
                .deferred(() -> client.read(ReadOptions.LINEARIZABLE.withTimeout(request.timeLeft())))
                .plug(ResultDelivery.on(call.memory().workers()))
                .flatMap(state -> write(request, application, state));
        return requireStopped(application).chain(() -> request.matchedRevision() >= 0 ? attempt
                : attempt.onFailure(RevisionMismatch.class).retry().until(mismatch -> !request.timing().timeout().isOver()));
    }

    /** Fails while an instance reads the properties of {@code application}, and if a member can't say whether one does. */
    public Uni<?> requireStopped(String application) {
        return RunningInstances.of(fleet).invoke(running -> {
            long instances = running.census().builds().entrySet().stream()
                    .filter(it -> it.getKey().has(application) || it.getKey().profiles().contains(application))
                    .mapToLong(it -> it.getValue().count()).sum();
            if (instances > 0) {
                throw Problem.conflict("The application " + application + " was not retired, because " + instances
                        + (instances == 1 ? " instance runs. Stop it" : " instances run. Stop them") + " first");
            } else if (!running.missingMembers().isEmpty()) {
                throw Problem
                        .conflict("The application " + application + " was not retired, because instances may follow these "
                                + "members, which have not answered: " + String.join(", ", running.missingMembers())
                                + ". Try again when they are back");
            }
        });
    }

    private Uni<ResponseBuilder> write(WriteRequest request, String application, ClientVisibleState state) {
        String prefix = ParsedName.withProfile(application, "");
        if (request.matchedRevision() >= 0 && !state.isUnchangedBelow(request.matchedRevision(), prefix)) {
            throw new RevisionMismatch(Outcome.WHOLE_STATE, state.revision());
        }
        // Without an idempotency key: a repeated request finds nothing more to remove.
        Transaction transaction = new Transaction(request.caller().name(),
                request.commentOrDefault(request.comment(), "Retirement of " + application), null, List.of())
                .expecting(state.revision()).withExpectedPrefix(prefix);
        request.memory().addForStored(MemoryEstimates.ofWritten(state.table().after(prefix, null)));
        Write write = request.write(new RetirementWrite(application), transaction).with(Write.Option.AFTER_READ);
        return client.write(write).plug(ResultDelivery.on(request.memory().workers())).flatMap(written -> {
            WriteResults.Retirement view = view(application, state, request);
            long revision = written.applied().revision();
            if (written.proposal() == null && !request.isDryRun()) {
                MembershipOperations.applicationsOf(fleet).retired(application, revision);
            }
            return written.proposal() != null ? writeResponses.proposed(request, written, view)
                    : writeResponses.response(request, 200, revision, new WriteResults.Retired(view, revision));
        });
    }

    private WriteResults.Retirement view(String application, ClientVisibleState state, WriteRequest request) {
        NameRules names = client.validator().names();
        String prefix = ParsedName.withProfile(application, "");
        List<ChangeView> changes = state.table().after(prefix, null)
                .map(it -> PropertyViews.change(new PropertyChange(it.name(), it, null), client.hidden())).toList();
        List<PlanView> plans = state.plans().stream().filter(it -> it.name().startsWith(prefix))
                .map(it -> PropertyViews.planned(it, client.hidden())).toList();
        List<Long> proposals = state.proposals().stream().filter(it -> it.isBelow(prefix)).map(it -> it.revision()).toList();
        List<TokenView> tokens = state.tokens().stream().filter(it -> it.scope().application().equals(application))
                .map(PropertyViews::token).toList();
        List<String> webhooks = state.webhooks().stream().filter(it -> application.equals(it.application())).map(it -> it.id())
                .toList();
        Stream<String> removed = Stream.concat(state.table().after(prefix, null).map(Property::name),
                state.plans().stream().map(PlannedChange::name).filter(name -> name.startsWith(prefix)));
        boolean needsApproval = request.isDryRun() && !request.skipsApproval() && removed.anyMatch(names::needsApproval);
        return new WriteResults.Retirement(application, changes, plans, proposals, tokens, webhooks, needsApproval, true, NOTE);
    }
}
