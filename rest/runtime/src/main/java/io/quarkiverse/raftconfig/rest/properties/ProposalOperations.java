package io.quarkiverse.raftconfig.rest.properties;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.api.properties.ProposalList;
import io.quarkiverse.raftconfig.api.properties.ProposalView;
import io.quarkiverse.raftconfig.api.writes.RemovedProposal;
import io.quarkiverse.raftconfig.api.writes.WriteResults;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.trials.host.CoordinatedTrial;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.ResultDelivery;
import io.quarkiverse.raftconfig.writes.kinds.ApprovalWrite;
import io.quarkiverse.raftconfig.writes.kinds.EndProposalWrite;
import io.quarkiverse.raftconfig.writes.model.AuditLog;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.smallrye.mutiny.Uni;

/** Lists the changes that wait for approval, and handles the requests that approve, reject or withdraw them. */
public final class ProposalOperations {
    /** How many ended proposals are shown. */
    private static final int ENDED_MAX = 20;
    /** The first words of the comment that ends a proposal. {@code CommentCauses} reads them in old revisions. */
    private static final String APPROVED = "proposed by ";
    private static final String REJECTED = "rejected";
    private static final String WITHDRAWN = "withdrawn";

    private final WriteResponses writeResponses;
    private final ConfigClient client;
    private final Function<String, Uni<?>> requireStopped;

    /** @param requireStopped fails while the application with that name runs */
    public ProposalOperations(WriteResponses writeResponses, ConfigClient client,
            Function<String, Uni<?>> requireStopped) {
        this.requireStopped = requireStopped;
        this.writeResponses = writeResponses;
        this.client = client;
    }

    public Uni<ResponseBuilder> list(ApiCall call) {
        Rights rights = Caller.of(call).rights();
        String prefix = call.storedPrefix();
        Predicate<Proposal> isShown = it -> isReadable(it, rights) && it.isBelow(prefix);
        return client.read(call.readOptions()).plug(ResultDelivery.on(call.memory().workers())).map(state -> {
            List<Proposal> open = state.proposals().stream().filter(isShown).toList();
            open.forEach(it -> call.memory().add(MemoryEstimates.ofShown(state.differenceOf(it).changes())));
            List<ProposalList.Ended> ended = state.narrowedTo(prefix).endedProposals().filter(it -> isShown.test(it.proposal()))
                    .map(it -> ended(it, state.causeOf(it.end().revision()))).flatMap(Optional::stream).limit(ENDED_MAX)
                    .toList();
            return Responses.ok(new ProposalList(state.revision(), open.stream().map(it -> view(it, state)).toList(), ended));
        });
    }

    /** Empty if the proposal was neither approved, rejected nor withdrawn, but removed by a rollback or a retirement. */
    private static Optional<ProposalList.Ended> ended(Proposal.Ended ended, Cause cause) {
        return PropertyViews.outcome(cause).map(outcome -> PropertyViews.ended(ended, cause, outcome));
    }

    /** The properties that a proposed import only writes again to record its source, as in its own response. */
    private List<String> confirmed(Proposal proposal, ClientVisibleState state) {
        if (state.operationOf(proposal).text(Cause.Detail.SOURCE) == null) {
            return List.of();
        }
        // The same value is a change if it cancels a plan.
        return state.differenceOf(proposal).changes().stream().filter(it -> keepsValue(it) && state.planOf(it.name()) == null)
                .map(PropertyChange::name).toList();
    }

    /** The values of secrets are never compared. */
    private boolean keepsValue(PropertyChange change) {
        Property before = change.before();
        Property after = change.after();
        return before != null && after != null && !client.hidden().include(before)
                && before.value().equals(after.value());
    }

    private ProposalView view(Proposal proposal, ClientVisibleState state) {
        CoordinatedTrial.Failure failed = client.fleet().pastTrials().failureOf(proposal.revision());
        ProposalView view = PropertyViews.proposal(proposal, state, client.hidden());
        return view.with(view.changes(), confirmed(proposal, state),
                failed == null ? null : new ProposalView.FailedTrial(failed.at().toString(), failed.reason()));
    }

    /** The body has nothing, or a JSON object without fields. */
    public Uni<ResponseBuilder> approve(ApiCall call, String revision) {
        boolean sendsEvents = call.wantsEvents(true);
        RequestChecks checks = call.checks();
        if (call.body().length > 0) {
            checks.noFields(call.json());
        }
        Long named = checks.revision("revision", revision);
        WriteRequest request = WriteRequest.of(call, WriteRoute.APPROVE);
        String prefix = call.stored("");
        TrialParameters parameters = TrialParameters.of(call);
        call.throwIfInvalid();
        Caller caller = Caller.of(call);
        if (parameters.leaveOut() != null) {
            caller.requireAdmin("a trial that leaves out applications");
        }
        long number = Objects.requireNonNull(named);
        return client.read(ReadOptions.LINEARIZABLE.withTimeout(request.timeLeft()))
                .plug(ResultDelivery.on(call.memory().workers())).flatMap(state -> {
                    Proposal proposal = approvable(number, prefix, caller, state);
                    call.memory().addForStored(MemoryEstimates.ofWritten(state.differenceOf(proposal).changes()));
                    Transaction approval = request.transaction(comment(proposal), List.of())
                            .expecting(request.matchedRevision()).withExpectedPrefix(prefix);
                    String lasts = proposal.options().trial();
                    TrialReport trial = lasts == null ? null
                            : new TrialReport(Objects.requireNonNull(TrialParameters.duration(lasts)), parameters,
                                    call.context(), sendsEvents);
                    // Durations begin with the approval, or after its trial.
                    WriteRequest whole = request.with(trial,
                            ScheduleParameters.read(proposal.options().begins(), proposal.options().ends(),
                                    new RequestChecks()));
                    boolean isRepeated = state.proposal(number) == null;
                    List<String> confirmed = confirmed(proposal, isRepeated ? state.narrowedTo(prefix).asOf(number) : state);
                    String retired = isRepeated ? null : proposal.retires();
                    Uni<?> stopped = retired == null ? Uni.createFrom().voidItem() : requireStopped.apply(retired);
                    return stopped
                            .chain(() -> client
                                    .write(whole.write(new ApprovalWrite(number), approval).with(Write.Option.AFTER_READ)))
                            .invoke(completed -> {
                                if (retired != null && !whole.isDryRun() && client.fleet() instanceof MemberFleet member) {
                                    member.applications().retired(retired, completed.applied().revision());
                                }
                            })
                            .flatMap(completed -> call.memory()
                                    .run(() -> writeResponses.changed(whole, completed,
                                            changed -> new WriteResults.Approved(confirmed, changed))));
                }).onFailure(RevisionMismatch.class)
                .transform(mismatch -> Problem.of(mismatch).because(ReasonCode.PROPOSAL_OUTDATED.of(number)));
    }

    /** The proposal that the caller may approve. After its end, this only matters for a repeated request. */
    private Proposal approvable(long revision, String prefix, Caller caller, ClientVisibleState state) {
        Proposal proposal = state.proposal(revision);
        Proposal made = proposal == null ? state.narrowedTo(prefix).proposalMadeAt(revision) : proposal;
        if (made == null) {
            throw new RevisionMismatch(Outcome.WHOLE_STATE, state.revision());
        }
        requireWrite(caller, made);
        requireBelow(made, prefix);
        if (!caller.rights().approve()) {
            AuditLog.refused(caller.name(), "approve proposal " + revision, "missing role");
            throw Problem.secondPerson("You need one of the roles in quarkus.raft-config.rights.approve to approve changes");
        }
        if (caller.name().isEmpty() || made.isBy(caller.name())) {
            AuditLog.refused(caller.name(), "approve proposal " + revision, "own proposal");
            CodedReason reason = ReasonCode.OWN_PROPOSAL.of(revision, RequestChecks.printable(made.by()));
            throw Problem.secondPerson(reason.message()).because(reason);
        }
        return made;
    }

    /** The response has no names that the caller may not read. */
    private static void requireWrite(Caller caller, Proposal proposal) {
        if (!isReadable(proposal, caller.rights())) {
            throw caller.forbidden(Right.WRITE, "all properties of proposal " + proposal.revision());
        }
        caller.require(Right.WRITE, proposal.names());
    }

    private static boolean isReadable(Proposal proposal, Rights rights) {
        return proposal.names().stream().allMatch(name -> rights.cover(Right.READ, name));
    }

    private static void requireBelow(Proposal proposal, String prefix) {
        if (!proposal.isBelow(prefix)) {
            throw Problem
                    .notFound("Proposal " + proposal.revision() + " has properties that are not those of this application");
        }
    }

    private static String comment(Proposal proposal) {
        String comment = APPROVED + proposal.by() + (proposal.comment() == null ? "" : ": " + proposal.comment());
        return comment.substring(0, Math.min(comment.length(), WriteOptions.COMMENT_LENGTH_MAX));
    }

    public Uni<ResponseBuilder> end(ApiCall call, String revision) {
        Long named = call.checks().revision("revision", revision);
        boolean isDryRun = "true".equals(call.oneOf("dryRun", "true", "false"));
        Duration timeout = call.timeout().whole();
        String reason = call.checks().comment(call.get("comment"));
        String prefix = call.stored("");
        call.throwIfInvalid();
        Caller caller = Caller.of(call);
        return client.read(ReadOptions.LINEARIZABLE.withTimeout(timeout)).flatMap(state -> {
            Proposal proposal = state.proposal(Objects.requireNonNull(named));
            if (proposal == null) {
                throw Problem.notFound("There is no proposal " + revision + ". It may have been approved or ended");
            }
            boolean isOwn = !caller.name().isEmpty() && proposal.isBy(caller.name());
            if (!isOwn) {
                requireWrite(caller, proposal);
            }
            requireBelow(proposal, prefix);
            if (!isOwn && (reason == null || reason.isBlank())) {
                throw Problem.invalid("comment", "is required: why you reject the proposal of somebody else");
            }
            String comment = (isOwn ? WITHDRAWN : REJECTED) + (reason == null ? "" : ": " + reason);
            Cause cause = Cause.of(isOwn ? Cause.Kind.WITHDRAWAL : Cause.Kind.REJECTION)
                    .with(Cause.Detail.PROPOSER, proposal.by()).with(Cause.Detail.REASON, reason);
            Write end = Write
                    .of(Write.Origin.HTTP, new EndProposalWrite(proposal.revision()),
                            new Transaction(caller.name(), comment, null, List.of()).causedBy(cause), timeout)
                    .with(Write.Option.AFTER_READ)
                    .with(Write.Option.DRY_RUN, isDryRun);
            return client.write(end)
                    .map(done -> Responses
                            .ok(new RemovedProposal(PropertyViews.proposal(proposal, state, client.hidden()), isDryRun)));
        });
    }
}
