package io.quarkiverse.raftconfig.rest.properties;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.EffectView;
import io.quarkiverse.raftconfig.api.properties.NotesView;
import io.quarkiverse.raftconfig.api.properties.PlanEventView;
import io.quarkiverse.raftconfig.api.properties.PlanView;
import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.api.properties.ProposalView;
import io.quarkiverse.raftconfig.api.writes.OutcomeView;
import io.quarkiverse.raftconfig.api.writes.OutcomeView.Adoption;
import io.quarkiverse.raftconfig.api.writes.OutcomeView.Rejection;
import io.quarkiverse.raftconfig.api.writes.ResultView;
import io.quarkiverse.raftconfig.api.writes.TrialView;
import io.quarkiverse.raftconfig.api.writes.WriteResults;
import io.quarkiverse.raftconfig.api.writes.WriteView;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedReader;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.ETags;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.http.ReasonViews;
import io.quarkiverse.raftconfig.rest.http.RequestWorkers;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;
import io.smallrye.mutiny.Uni;

/**
 * Builds the responses to writes. They show which applications use each change and when, what overrides the property,
 * which applications could not check the values and, with {@code await=applied}, which members use the write.
 */
public final class WriteResponses {
    private final Node node;
    private final ConfigClient client;
    private final EffectViews effects;
    private final OverriddenSharedValues overridden;
    private final ApplicationBuild build;
    private final WriteValidator validator;
    private final NameRules names;
    private final OverrideResolver overrideResolver;

    /** @param showsDeployed the setting {@code console.other-values} */
    public WriteResponses(Node node, ConfigClient client, UsageReporter usageReporter, ApplicationBuild build,
            boolean showsDeployed) {
        this.node = node;
        this.client = client;
        this.validator = client.validator();
        this.names = validator.names();
        this.overrideResolver = usageReporter.overrideResolver();
        this.effects = new EffectViews(usageReporter, validator.values(), build,
                client.fleet().knownApplications()::buildConstraints,
                new ReplacedValueViews(node, usageReporter, build, showsDeployed));
        this.overridden = new OverriddenSharedValues(node, names);
        this.build = build;
    }

    /** The result of a write of one property. */
    ResultView result(WriteRequest request, CompletedWrite completed) {
        List<Outcome.Result> results = completed.applied().results();
        List<String> alsoRemoved = results.stream().skip(1).filter(it -> it.property() == null && it.existed())
                .map(Outcome.Result::name).toList();
        return result(request, results.getFirst(), completed, effectsOf(completed), alsoRemoved);
    }

    private EffectViews.OfWrite effectsOf(CompletedWrite completed) {
        Map<String, @Nullable Property> values = new HashMap<>();
        completed.applied().results().forEach(it -> values.put(it.name(), it.property()));
        return effects.of(values, completed.applied().results().stream().filter(WriteResponses::wasStored)
                .map(Outcome.Result::name).collect(Collectors.toSet()), completed.checkResults());
    }

    /** The result of a plan always counts as existing. Its property has version 0 if it is not stored yet. */
    private static boolean wasStored(Outcome.Result result) {
        Property property = result.property();
        return result.existed() && (property == null || property.version() > 0);
    }

    private EffectViews.OfWrite effectsOf(Collection<PropertyChange> changes, CombinedCheckResults checkResults) {
        return effects.of(valuesAfter(changes),
                changes.stream().filter(it -> it.before() != null).map(PropertyChange::name).collect(Collectors.toSet()),
                checkResults);
    }

    private static Map<String, @Nullable Property> valuesAfter(Collection<PropertyChange> changes) {
        Map<String, @Nullable Property> values = new HashMap<>();
        changes.forEach(it -> values.put(it.name(), it.after()));
        return values;
    }

    private ResultView result(WriteRequest request, Outcome.Result result, CompletedWrite completed,
            EffectViews.OfWrite write, List<String> alsoRemoved) {
        long revision = completed.applied().revision();
        Property property = result.property();
        ClientVisibleState state = node.state().visible();
        Supplier<OverrideResolver.@Nullable Winner> winner = () -> property == null ? null
                : request.isDryRun() ? write.winner(property) : winnerNow(property, state);
        String name = result.name();
        EffectView effect = write.effectOf(name, validator.needsTrial(name), winner);
        PlannedChange plan = state.planOf(name);
        PlanView planned = plan != null && plan.revision() == revision ? PropertyViews.planned(plan, client.hidden()) : null;
        if (property == null) {
            return new ResultView(name, null, false, revision, null, result.existed(), effect, NotesView.NONE, planned, false,
                    alsoRemoved, null);
        }
        PropertyView stored = PropertyViews.current(property, names);
        NotesView notes = notes(request, property, !wasStored(result), effect, write);
        return new ResultView(name, stored.value(), stored.masked(), stored.revision(), stored.lastWrite(), null,
                beside(notes, property, effect), notes, planned, !stored.masked() && completed.revealed().contains(name),
                alsoRemoved, null);
    }

    /** Null if another write has followed: then the configuration of this node does not have this property. */
    private OverrideResolver.@Nullable Winner winnerNow(Property property, ClientVisibleState state) {
        return property.equals(state.find(property.name())) && overrideResolver.reaches(property.revision())
                ? overrideResolver.winner(property, ParsedName.of(property.name()).withoutProfile())
                : null;
    }

    public List<ChangeView> changes(WriteRequest request, Collection<PropertyChange> changes,
            CombinedCheckResults checkResults) {
        EffectViews.OfWrite write = effectsOf(changes, checkResults);
        return changes.stream().map(it -> change(request, it, write)).toList();
    }

    private ChangeView change(WriteRequest request, PropertyChange change, EffectViews.OfWrite write) {
        Property property = change.after();
        ChangeView view = PropertyViews.change(change, client.hidden());
        EffectView effect = write.effectOf(change.name(), validator.needsTrial(change.name()),
                () -> property == null ? null : write.winner(property));
        if (property == null) {
            return view.with(effect, null);
        }
        NotesView notes = notes(request, property, change.before() == null, effect, write);
        return view.with(beside(notes, property, effect), notes);
    }

    /**
     * The deployed values that {@code property} replaces, the shared ones that it hides, and a flag with a similar name.
     *
     * @param effect null for a proposal
     */
    private NotesView notes(WriteRequest request, Property property, boolean isNew, @Nullable EffectView effect,
            EffectViews.OfWrite write) {
        String name = property.name();
        var rights = request.caller().rights();
        List<ApplicationBuild> running = new ArrayList<>(write.buildsWithProfileOf(name));
        running.addFirst(build);
        return new NotesView(isNew ? write.replacedBy(property, rights) : List.of(),
                isFlag(property, effect) ? write.similarFlag(name, isNew, rights) : null,
                overridden.hiddenBy(name, write::after, running, rights));
    }

    private static boolean isFlag(Property property, @Nullable EffectView effect) {
        return FeatureFlags.isName(property.name())
                && (FeatureFlags.isValue(property.value()) || (effect != null && EffectViews.isLive(effect.usage())));
    }

    /** For a flag, only the notes suggest a similar one. */
    private static EffectView beside(NotesView notes, Property property, EffectView effect) {
        EffectView shown = isFlag(property, effect) ? EffectViews.withoutSimilarFlags(effect) : effect;
        return notes.didYouMean() == null ? shown : shown.with(shown.usage().suggesting(null), shown.usedBy());
    }

    /**
     * The response to a write of several properties.
     *
     * @param completion adds what only this kind of write has
     */
    Uni<ResponseBuilder> changed(WriteRequest request, CompletedWrite completed,
            Function<WriteResults.Changed, Record> completion) {
        long revision = completed.applied().revision();
        return response(request, completed, 200, revision,
                completion.apply(new WriteResults.Changed(revision, results(request, completed), List.of())));
    }

    /** The response to an undo. Its changes also have their type and the value that they replace. */
    Uni<ResponseBuilder> undone(WriteRequest request, CompletedWrite completed, long undoneRevision, boolean areOthersUnknown) {
        long revision = completed.applied().revision();
        List<PropertyChange> changes = completed.rolledBack();
        List<ResultView> results = changes == null ? null
                : new ArrayList<>(Objects.requireNonNullElse(results(request, completed), List.of()));
        for (int i = 0; changes != null && results != null && i < changes.size(); i++) {
            results.set(i, withDifference(results.get(i), PropertyViews.change(changes.get(i), client.hidden())));
        }
        return response(request, completed, 201, revision,
                new WriteResults.Undone(undoneRevision, areOthersUnknown,
                        new WriteResults.Changed(revision, results, plans(completed))));
    }

    private static ResultView withDifference(ResultView result, ChangeView change) {
        return new ResultView(change.name(), change.value(), result.masked() || change.masked(), result.revision(),
                result.lastWrite(),
                result.removed(), result.effects(), result.notes(), result.planned(), result.revealed(), result.alsoRemoved(),
                new ResultView.Difference(change.type(), change.old(), change.oldMasked()));
    }

    /** What a rollback or an undo does to plans. */
    List<PlanEventView> plans(CompletedWrite completed) {
        return completed.plans().stream()
                .map(it -> PropertyViews.event(it, client.hidden(), names.needsApproval(it.plan().name()),
                        EffectViews.needsAdmin(it.plan().name(), names)))
                .toList();
    }

    /** Null for a repeated request whose results are no longer known. */
    private @Nullable List<ResultView> results(WriteRequest request, CompletedWrite completed) {
        if (!completed.applied().tellsAll()) {
            return null;
        }
        EffectViews.OfWrite write = effectsOf(completed);
        return completed.applied().results().stream().map(it -> result(request, it, completed, write, List.of())).toList();
    }

    /**
     * The response to a write that waits for an approval.
     *
     * @param subject as in {@link WriteResults.Proposed}
     */
    public Uni<ResponseBuilder> proposed(WriteRequest request, CompletedWrite completed, @Nullable Record subject) {
        Proposal proposal = Objects.requireNonNull(completed.proposal());
        ClientVisibleState state = node.state().visible();
        ProposalView proposed = PropertyViews.proposal(proposal, state, client.hidden());
        Collection<PropertyChange> changes = state.differenceOf(proposal).changes();
        Map<String, @Nullable Property> values = valuesAfter(changes);
        EffectViews.OfWrite write = effectsOf(changes, completed.checkResults());
        List<ChangeView> withNotes = proposed.changes().stream().map(change -> {
            Property property = values.get(change.name());
            return property == null ? change
                    : change.with(null, notes(request, property, state.find(property.name()) == null, null, write));
        }).toList();
        Proposal replaced = state.proposalReplacedAt(proposal.revision());
        var result = new WriteResults.Proposed(subject, proposed.with(withNotes, List.of(), null),
                replaced == null ? null : replaced.revision());
        return response(request, completed, 202, proposal.revision(), result).map(it -> it.header("ETag", null));
    }

    /** As the other method, with what {@code completed} has cancelled, and who could not check it. */
    public Uni<ResponseBuilder> response(WriteRequest request, CompletedWrite completed, int status, long revision,
            Record result) {
        var checks = new OutcomeView.Checks(completed.checkResults().unchecked(), completed.checkResults().partlyChecked(),
                completed.startProblems().stream().map(it -> warning(it.name(), it.reason())).toList(),
                completed.notRehearsed().stream().map(it -> warning(it.name(), it.reason())).toList(),
                completed.cancelled().stream().map(it -> PropertyViews.planned(it, client.hidden())).toList());
        return response(request, status, revision, result, checks);
    }

    private static OutcomeView.Warning warning(String name, CodedReason reason) {
        return new OutcomeView.Warning(name, reason.message(), ReasonViews.of(reason));
    }

    /**
     * The response, with {@code status} unless it is a dry run. If the write begins later, the status is 202, and there is no
     * new ETag.
     */
    public Uni<ResponseBuilder> response(WriteRequest request, int status, long revision, Record result) {
        return response(request, status, revision, result, OutcomeView.Checks.NONE);
    }

    private Uni<ResponseBuilder> response(WriteRequest request, int status, long revision, Record result,
            OutcomeView.Checks checks) {
        TrialView trial = request.timing().trial() == null ? null : request.timing().trial().result();
        if (request.isDryRun()) {
            return Uni.createFrom().item(Response
                    .ok(entity(result, new OutcomeView(checks, trial, true, Adoption.UNKNOWN)), MediaTypes.JSON));
        }
        boolean isLater = request.timing().schedule().isLater();
        return awaited(revision, request)
                .map(adoption -> Response.status(isLater ? 202 : status).type(MediaTypes.JSON)
                        .entity(entity(result, new OutcomeView(checks, trial, false, adoption)))
                        .header("ETag", isLater ? null : ETags.of(revision)));
    }

    /** JSON, or the record if an import may still show it as text. To replace the entity later copies the whole response. */
    private static Object entity(Record result, OutcomeView outcome) {
        WriteView view = new WriteView(result, outcome);
        return result instanceof WriteResults.Imported || result instanceof WriteResults.Proposed ? view : Json.bytes(view);
    }

    private Uni<Adoption> awaited(long revision, WriteRequest request) {
        return switch (request.timing().await()) {
            case NONE -> Uni.createFrom().item(Adoption.UNKNOWN);
            case APPLIED -> onAll(revision, request, request.timeLeft());
            case BRIEFLY ->
                onAll(revision, request, Collections.min(List.of(request.timeLeft(), node.limits().preferredAwait())))
                        // An instance that takes longer than a moment is not late.
                        .map(it -> new Adoption(null, null, null, it.rejectedBy()));
        };
    }

    /** The members, and the followers if there are any. Waits for both at the same time. */
    private Uni<Adoption> onAll(long revision, WriteRequest request, Duration timeout) {
        CompletionStage<FeedResponse.Awaited> followers = client.fleet().awaitOnFollowers(revision, timeout.toMillis());
        return (node instanceof MemberNode member ? onMembers(revision, request, timeout, member)
                : onThisFollower(revision, request, timeout))
                .flatMap(near -> RequestWorkers.outcomeOf(node, () -> followers)
                        .map(it -> withFollowers(near, it, request.caller())));
    }

    private static Adoption withFollowers(Adoption near, FeedResponse.Awaited awaited, Caller caller) {
        Stream<Rejection> rejections = awaited.stale().stream()
                .flatMap(it -> rejection(it.node(), it.application(), it.failed(), it.names(), caller));
        return new Adoption(near.appliedOn(), near.notYetOn(),
                awaited.followers() == 0 ? null
                        : new OutcomeView.Followers(awaited.followers(), awaited.behind(), awaited.lost()),
                Stream.concat(near.rejectedBy().stream(), rejections).toList());
    }

    /** If the members can't be asked, the response lists them as not yet done, because the write itself has succeeded. */
    private Uni<Adoption> onMembers(long revision, WriteRequest request, Duration timeout, MemberNode self) {
        return RequestWorkers.outcomeOf(node, () -> self.awaitOnMembers(revision, timeout.toMillis()))
                .onFailure(RequestFailedException.class).recoverWithItem(Collections::emptySortedMap)
                .map(answers -> {
                    List<String> appliedOn = new ArrayList<>();
                    List<String> notYetOn = new ArrayList<>();
                    self.status().membership().replicas().stream().map(ReplicaId::node).distinct().forEach(member -> {
                        List<RejectedValues> rejected = answers.get(member);
                        (rejected != null && rejected.isEmpty() ? appliedOn : notYetOn).add(member.value());
                    });
                    return new Adoption(appliedOn, notYetOn, null, answers.entrySet().stream()
                            .flatMap(it -> rejections(it.getKey(), it.getValue(), request.caller())).toList());
                });
    }

    /** A follower knows no members. It lists only itself, and only if its application does not use the write. */
    private Uni<Adoption> onThisFollower(long revision, WriteRequest request, Duration timeout) {
        NodeId self = node.status().identity().nodeId();
        return client.awaitApplication(revision, timeout)
                .map(rejected -> rejected.isPresent() && rejected.get().isEmpty() ? Adoption.UNKNOWN
                        : new Adoption(null, List.of(self.value()), null,
                                rejections(self, rejected.orElse(List.of()), request.caller()).toList()));
    }

    private static Stream<Rejection> rejections(NodeId node, List<RejectedValues> rejected, Caller caller) {
        return rejected.stream()
                .flatMap(it -> rejection(node.value(), null, new FailedReader(it.place(), it.reason()), it.names(), caller));
    }

    /**
     * If a request has changed nothing, the revision is that of another write, perhaps of names that the caller may not read.
     *
     * @param application of a follower; null for a member, and for this node
     */
    private static Stream<Rejection> rejection(String node, @Nullable String application, FailedReader failed,
            Collection<String> names, Caller caller) {
        List<String> readable = names.stream().filter(it -> caller.rights().cover(Right.READ, it)).toList();
        return readable.isEmpty() ? Stream.empty()
                : Stream.of(new Rejection(node, application, failed.place(), failed.reason(), readable));
    }
}
