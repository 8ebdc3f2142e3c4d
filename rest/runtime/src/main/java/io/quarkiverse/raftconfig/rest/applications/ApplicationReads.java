package io.quarkiverse.raftconfig.rest.applications;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.cluster.ask.model.Description;
import io.quarkiverse.raftconfig.cluster.ask.model.Finding;
import io.quarkiverse.raftconfig.cluster.ask.model.Inquiry;
import io.quarkiverse.raftconfig.cluster.ask.model.Verdict;
import io.quarkiverse.raftconfig.cluster.follow.FeedRequest;
import io.quarkiverse.raftconfig.cluster.follow.FeedResponse;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.cluster.Members;
import io.quarkiverse.raftconfig.rest.http.Call;
import io.quarkiverse.raftconfig.rest.http.Checks;
import io.quarkiverse.raftconfig.rest.http.Cursor;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.rest.http.Views;
import io.quarkiverse.raftconfig.rest.properties.EffectViews;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;

/** Asks one instance of an application what it declares, and which stored properties it uses. */
public record ApplicationReads(Node node, NameRules names) {
    public Uni<ResponseBuilder> schema(Call call, String application) {
        Build build = build(call, application);
        return ask(build, Inquiry.of(Inquiry.Topic.SCHEMA, 0, List.of())).map(reply -> {
            if (reply.description() == null) {
                throw noAnswer(build);
            }
            ObjectNode view = SchemaReads.view(build.schema(), reply.description()).put("build", build.id());
            if (reply.description().deployed() != null) {
                addDeployed(view.putArray("deployed"), reply.description().deployed(), build);
            }
            return Responses.ok(view);
        });
    }

    /** This member may know a secret that the instance does not. */
    private void addDeployed(ArrayNode list, List<Description.Deployed> deployed, Build build) {
        Predicate<String> isEncrypted = node.state().visible().encryptedWith(build.profiles());
        for (Description.Deployed each : deployed) {
            boolean isHidden = each.value() == null || names.isSecret(each.name(), each.value())
                    || isEncrypted.test(each.name());
            Views.putValue(list.addObject().put("name", each.name()), each.value(), isHidden).put("source", each.source())
                    .put("ordinal", each.ordinal());
        }
    }

    /** The values are those of this member. The instance sends none, so its environment stays private. */
    public Uni<ResponseBuilder> effective(Call call, String application) {
        String prefix = call.prefix();
        int limit = call.limit();
        Cursor cursor = call.cursor();
        Build build = build(call, application);
        Rights rights = Caller.of(call).rights();
        return Uni.createFrom().deferred(() -> {
            ClientVisibleState state = node.state().visible();
            List<Property> found = state.table().properties().tailMap(cursor == null ? "" : cursor.after(), false).values()
                    .stream()
                    .filter(it -> build.mayRead(ParsedName.of(it.name()).profile())
                            && ParsedName.of(it.name()).withoutProfile().startsWith(prefix))
                    .filter(it -> rights.mayRead(it.name())).limit(limit + 1L).toList();
            List<Property> page = found.subList(0, Math.min(found.size(), limit));
            return ask(build, Inquiry.ofUsage(state.revision(), page.stream().map(Property::name))).map(reply -> {
                ObjectNode view = view(build, state.revision(), page, reply.verdict());
                return Responses.ok(found.size() <= limit ? view
                        : view.put("next", new Cursor(state.revision(), page.get(limit - 1).name()).toString()));
            });
        }).runSubscriptionOn(Infrastructure.getDefaultWorkerPool());
    }

    private ObjectNode view(Build build, long revision, List<Property> page, Verdict verdict) {
        if (!verdict.isComplete()) {
            throw noAnswer(build);
        }
        ObjectNode view = Json.object().put("build", build.id()).put("revision", revision);
        ArrayNode list = view.putArray("properties");
        for (Property property : page) {
            Finding finding = verdict.findings().get(property.name());
            if (finding != null) {
                ObjectNode entry = EffectViews.add(Views.property(property, names), finding.usage(), false)
                        .put("effective", finding.isEffective());
                finding.rejectedBy().forEach(
                        it -> entry.withArray("rejectedBy").addObject().put("place", it.place()).put("reason", it.reason()));
                list.add(entry);
            }
        }
        return view;
    }

    /** Call this after the other parameters were read. */
    private Build build(Call call, String application) {
        String id = call.get("build");
        Caller.of(call).requireReadBelow(ParsedName.withProfile(application, ""));
        call.throwIfInvalid();
        return Members.requireMember(node).applications().builds().stream()
                .filter(it -> it.application().equals(application) && !it.isUnknown()
                        && (id == null || it.id().equals(id)))
                // A build of an earlier version can't answer.
                .min(Comparator.comparing(it -> it.profiles().isEmpty()))
                .orElseThrow(() -> Problem.notFound("No instance of " + (id == null ? "" : "this build of ")
                        + Checks.printable(application) + " runs")
                        .withHint("GET /applications lists the running applications"));
    }

    private Uni<FeedResponse.Checked> ask(Build build, Inquiry inquiry) {
        FeedRequest.Check question = new FeedRequest.Check(build, inquiry.values(), inquiry);
        long timeoutMillis = node.limits().request().toMillis();
        return Responses.onWorker(() -> Members.requireMember(node).applications().ask(question, timeoutMillis))
                .map(response -> {
                    if (response instanceof FeedResponse.Checked checked) {
                        return checked;
                    }
                    throw noAnswer(build);
                });
    }

    private static Problem noAnswer(Build build) {
        return Problem
                .conflict("The application " + Checks.printable(build.application()) + " has not answered. If it is busy, "
                        + "try again. If it or a node on the way has an earlier version of the extension, upgrade that");
    }
}
