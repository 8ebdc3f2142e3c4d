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
import java.util.function.Supplier;
import java.util.stream.Collectors;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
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
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.ETags;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.http.ReasonViews;
import io.quarkiverse.raftconfig.rest.http.RequestWorkers;
import io.quarkiverse.raftconfig.rest.http.Responses;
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
    ObjectNode result(WriteRequest request, CompletedWrite completed) {
        Outcome.Applied outcome = completed.applied();
        ObjectNode view = result(request, outcome.results().get(0), completed, effectsOf(completed));
        EffectViews.addIfAny(view, "alsoRemoved", outcome.results().stream().skip(1)
                .filter(it -> it.property() == null && it.existed()).map(Outcome.Result::name).toList());
        return view;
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

    private ObjectNode result(WriteRequest request, Outcome.Result result, CompletedWrite completed,
            EffectViews.OfWrite write) {
        long revision = completed.applied().revision();
        Property property = result.property();
        ClientVisibleState state = node.state().visible();
        Supplier<OverrideResolver.@Nullable Winner> winner = () -> property == null ? null
                : request.isDryRun() ? write.winner(property) : winnerNow(property, state);
        ObjectNode view = withEffect(property == null ? PropertyViews.removal(result.name(), revision, result.existed())
                : PropertyViews.current(property, names), result.name(), write, winner);
        if (property != null) {
            addNotes(request, view, property, !wasStored(result), write);
        }
        PlannedChange planned = state.planOf(result.name());
        if (planned != null && planned.revision() == revision) {
            view.set("planned", PropertyViews.planned(planned, client.hidden()));
        }
        return PropertyViews.addRevealed(view, completed.revealed().contains(result.name()));
    }

    /** Null if another write has followed: then the configuration of this node does not have this property. */
    private OverrideResolver.@Nullable Winner winnerNow(Property property, ClientVisibleState state) {
        return property.equals(state.find(property.name())) && overrideResolver.reaches(property.revision())
                ? overrideResolver.winner(property, ParsedName.of(property.name()).withoutProfile())
                : null;
    }

    public void addChanges(WriteRequest request, ObjectNode view, Collection<PropertyChange> changes,
            CombinedCheckResults checkResults) {
        EffectViews.OfWrite write = effectsOf(changes, checkResults);
        ArrayNode list = view.putArray("changes");
        for (PropertyChange change : changes) {
            Property property = change.after();
            ObjectNode item = withEffect(PropertyViews.change(change, client.hidden()), change.name(), write,
                    () -> property == null ? null : write.winner(property));
            if (property != null) {
                addNotes(request, item, property, change.before() == null, write);
            }
            list.add(item);
        }
    }

    /** The deployed values that {@code property} replaces, the shared ones that it hides, and a flag with a similar name. */
    private void addNotes(WriteRequest request, ObjectNode view, Property property, boolean isNew, EffectViews.OfWrite write) {
        String name = property.name();
        if (isNew) {
            write.addReplaced(view, property, request.caller().rights());
        }
        if (FeatureFlags.isName(name)
                && (FeatureFlags.isValue(property.value()) || view.path("effect").asText().equals("live"))) {
            write.suggestFlag(view, name, isNew, request.caller().rights());
        }
        List<ApplicationBuild> running = new ArrayList<>(write.buildsWithProfileOf(name));
        running.add(0, build);
        overridden.add(view, name, write::after, running, request.caller().rights());
    }

    private ObjectNode withEffect(ObjectNode view, String name, EffectViews.OfWrite write,
            Supplier<OverrideResolver.@Nullable Winner> winner) {
        write.add(view, name, winner);
        PropertyViews.addApproval(view, name, names);
        return validator.needsTrial(name) ? view.put("needsTrial", true) : view;
    }

    /** The response to a write of several properties. */
    Uni<ResponseBuilder> changed(WriteRequest request, CompletedWrite completed, ObjectNode view) {
        return response(request, completed, 200, completed.applied().revision(), withResults(request, completed, view));
    }

    /** The response to an undo. Its changes also have their type and the value that they replace. */
    Uni<ResponseBuilder> undone(WriteRequest request, CompletedWrite completed, ObjectNode view) {
        List<PropertyChange> changes = completed.rolledBack();
        view.put("revision", completed.applied().revision());
        if (changes != null) {
            JsonNode results = withResults(request, completed, view).withArray("changes");
            for (int i = 0; i < changes.size(); i++) {
                ((ObjectNode) results.get(i)).setAll(PropertyViews.change(changes.get(i), client.hidden()));
            }
        }
        return response(request, completed, 201, completed.applied().revision(), withPlans(completed, view));
    }

    /** Adds what a rollback or an undo does to plans. */
    ObjectNode withPlans(CompletedWrite completed, ObjectNode view) {
        completed.plans().forEach(event -> view.withArray("plans")
                .add(PropertyViews.addApproval(PropertyViews.event(event, client.hidden()), event.plan().name(), names)));
        return view;
    }

    private ObjectNode withResults(WriteRequest request, CompletedWrite completed, ObjectNode view) {
        Outcome.Applied outcome = completed.applied();
        view.put("revision", outcome.revision());
        if (outcome.tellsAll()) {
            ArrayNode list = view.putArray("changes");
            EffectViews.OfWrite write = effectsOf(completed);
            outcome.results().forEach(it -> list.add(result(request, it, completed, write)));
        }
        return view;
    }

    /** The response to a write that waits for an approval. */
    public Uni<ResponseBuilder> proposed(WriteRequest request, CompletedWrite completed, ObjectNode view) {
        Proposal proposal = Objects.requireNonNull(completed.proposal());
        ClientVisibleState state = node.state().visible();
        ObjectNode proposed = PropertyViews.proposal(proposal, state, client.hidden());
        Collection<PropertyChange> changes = state.differenceOf(proposal).changes();
        Map<String, @Nullable Property> values = valuesAfter(changes);
        EffectViews.OfWrite write = effectsOf(changes, completed.checkResults());
        for (JsonNode change : proposed.path("changes")) {
            Property property = values.get(change.path("name").asText());
            if (property != null) {
                addNotes(request, (ObjectNode) change, property, state.find(property.name()) == null, write);
            }
        }
        view.set("proposal", proposed);
        Proposal replaced = state.proposalReplacedAt(proposal.revision());
        if (replaced != null) {
            view.put("replacedProposal", replaced.revision());
        }
        return response(request, completed, 202, proposal.revision(), view).map(it -> it.header("ETag", null));
    }

    /** As the other method, with what {@code completed} has cancelled, and who could not check it. */
    public Uni<ResponseBuilder> response(WriteRequest request, CompletedWrite completed, int status, long revision,
            ObjectNode view) {
        EffectViews.addIfAny(view, "unchecked", completed.checkResults().unchecked());
        EffectViews.addIfAny(view, "partlyChecked", completed.checkResults().partlyChecked());
        completed.startProblems().forEach(problem -> ReasonViews
                .add(view.withArray("startProblems").addObject().put("name", problem.name()), "message", problem.reason()));
        completed.notRehearsed().forEach(problem -> ReasonViews
                .add(view.withArray("notRehearsed").addObject().put("name", problem.name()), "message", problem.reason()));
        if (!completed.cancelled().isEmpty()) {
            ArrayNode list = view.putArray("cancelled");
            completed.cancelled().forEach(it -> list.add(PropertyViews.planned(it, client.hidden())));
        }
        return response(request, status, revision, view);
    }

    /**
     * The response, with {@code status} unless it is a dry run. If the write begins later, the status is 202, and there is no
     * new ETag.
     */
    public Uni<ResponseBuilder> response(WriteRequest request, int status, long revision, ObjectNode view) {
        if (request.timing().trial() != null) {
            request.timing().trial().addTo(view);
        }
        if (request.isDryRun()) {
            return Uni.createFrom().item(Responses.ok(view.put("dryRun", true)));
        }
        boolean isLater = request.timing().schedule().isLater();
        return awaited(view, revision, request)
                .map(it -> Response.status(isLater ? 202 : status).type(MediaTypes.JSON).entity(Json.bytes(it))
                        .header("ETag", isLater ? null : ETags.of(revision)));
    }

    private Uni<ObjectNode> awaited(ObjectNode view, long revision, WriteRequest request) {
        return switch (request.timing().await()) {
            case NONE -> Uni.createFrom().item(view);
            case APPLIED -> withAll(view, revision, request, request.timeLeft());
            case BRIEFLY -> withAll(view, revision, request,
                    Collections.min(List.of(request.timeLeft(), node.limits().preferredAwait())))
                    // An instance that takes longer than a moment is not late.
                    .map(it -> it.remove(List.of("appliedOn", "notYetOn", "followers")));
        };
    }

    /** Adds the members, and the followers if there are any. Waits for both at the same time. */
    private Uni<ObjectNode> withAll(ObjectNode view, long revision, WriteRequest request, Duration timeout) {
        CompletionStage<FeedResponse.Awaited> followers = client.fleet().awaitOnFollowers(revision, timeout.toMillis());
        return (node instanceof MemberNode member ? withMembers(view, revision, request, timeout, member)
                : withThisFollower(view, revision, request, timeout))
                .flatMap(it -> RequestWorkers.outcomeOf(node, () -> followers))
                .map(it -> {
                    if (it.followers() > 0) {
                        view.putObject("followers").put("count", it.followers()).put("behind", it.behind())
                                .put("lost", it.lost());
                    }
                    it.stale().forEach(stale -> addRejection(view, stale.node(),
                            stale.application(), stale.failed(), stale.names(), request.caller()));
                    return view;
                });
    }

    /** If the members can't be asked, the response lists them as not yet done, because the write itself has succeeded. */
    private Uni<ObjectNode> withMembers(ObjectNode view, long revision, WriteRequest request, Duration timeout,
            MemberNode self) {
        return RequestWorkers.outcomeOf(node, () -> self.awaitOnMembers(revision, timeout.toMillis()))
                .onFailure(RequestFailedException.class).recoverWithItem(Collections::emptySortedMap)
                .map(answers -> {
                    ArrayNode appliedOn = view.putArray("appliedOn");
                    ArrayNode notYetOn = view.putArray("notYetOn");
                    self.status().membership().replicas().stream().map(ReplicaId::node).distinct().forEach(member -> {
                        List<RejectedValues> rejected = answers.get(member);
                        (rejected != null && rejected.isEmpty() ? appliedOn : notYetOn).add(member.value());
                    });
                    answers.forEach((member, rejected) -> addRejections(view, member, rejected, request.caller()));
                    return view;
                });
    }

    /** A follower knows no members. It lists only itself, and only if its application does not use the write. */
    private Uni<ObjectNode> withThisFollower(ObjectNode view, long revision, WriteRequest request, Duration timeout) {
        NodeId self = node.status().identity().nodeId();
        return client.awaitApplication(revision, timeout).map(rejected -> {
            if (rejected.isEmpty() || !rejected.get().isEmpty()) {
                view.putArray("notYetOn").add(self.value());
                addRejections(view, self, rejected.orElse(List.of()), request.caller());
            }
            return view;
        });
    }

    /**
     * If a request has changed nothing, the revision is that of another write, perhaps of names that the caller may not read.
     */
    private static void addRejections(ObjectNode view, NodeId node, List<RejectedValues> rejected, Caller caller) {
        rejected.forEach(
                it -> addRejection(view, node.value(), null, new FailedReader(it.place(), it.reason()), it.names(), caller));
    }

    /** @param application of a follower; null for a member, and for this node */
    private static void addRejection(ObjectNode view, String node, @Nullable String application, FailedReader failed,
            Collection<String> names, Caller caller) {
        List<String> readable = names.stream().filter(it -> caller.rights().cover(Right.READ, it)).toList();
        if (!readable.isEmpty()) {
            ObjectNode entry = view.withArray("rejectedBy").addObject().put("node", node);
            if (application != null) {
                entry.put("application", application);
            }
            readable.forEach(entry.put("place", failed.place()).put("reason", failed.reason()).putArray("names")::add);
        }
    }
}
