package io.quarkiverse.raftconfig.rest.applications;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.api.applications.ApplicationProperties;
import io.quarkiverse.raftconfig.api.applications.FailedPlace;
import io.quarkiverse.raftconfig.api.applications.SchemaView;
import io.quarkiverse.raftconfig.api.properties.ValueView;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyCheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.SchemaDescription;
import io.quarkiverse.raftconfig.fleet.checks.model.StandaloneValues;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.SourceNames;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.cluster.MembershipOperations;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.PageCursor;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.http.RequestWorkers;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.rest.properties.EffectViews;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;

/** Asks one instance of an application what it declares, and which stored properties it uses. */
public record ApplicationReads(Fleet fleet, NameRules names) {
    private static final int QUESTIONS_AT_ONCE = 8;

    public Uni<ResponseBuilder> schema(ApiCall call, String application) {
        ApplicationBuild build = build(call, application);
        return describe(build).map(description -> Responses
                .ok(SchemaReads.view(build.schema(), description, build.id(), deployed(description, build))));
    }

    /** Of the running builds that are wanted, without those that don't answer. Only a member can ask them. */
    public Uni<List<SchemaDescription>> schemas(Predicate<ApplicationBuild> isWanted) {
        return Multi.createFrom().iterable(MembershipOperations.applicationsOf(fleet).builds())
                .filter(it -> !it.isUnknown() && !it.profiles().isEmpty() && isWanted.test(it))
                .onItem().transformToUni(it -> describe(it).onFailure(Problem.class).recoverWithNull()).merge(QUESTIONS_AT_ONCE)
                .collect().asList();
    }

    private Uni<SchemaDescription> describe(ApplicationBuild build) {
        return ask(build, CheckRequest.of(CheckRequest.Topic.SCHEMA, 0, List.of())).map(response -> {
            if (response.description() == null) {
                throw noAnswer(build);
            }
            return response.description();
        });
    }

    /** This member may know a secret that the instance does not. */
    private @Nullable List<SchemaView.Deployed> deployed(SchemaDescription description, ApplicationBuild build) {
        if (description.deployed() == null) {
            return null;
        }
        List<SchemaView.Deployed> list = new ArrayList<>();
        SecretClassifier secrets = new SecretClassifier(names, fleet.node().state());
        for (SchemaDescription.Deployed each : description.deployed()) {
            String value = each.value();
            boolean isHidden = value == null || secrets.isDeployedSecret(build.profiles(), each.name(), value);
            list.add(new SchemaView.Deployed(each.name(), ValueView.of(value, isHidden),
                    SourceNames.withoutCredentials(each.source()), each.ordinal()));
        }
        return list;
    }

    /** The values are those of this member. The instance sends none, so its environment stays private. */
    public Uni<ResponseBuilder> effective(ApiCall call, String application) {
        String prefix = call.prefix();
        int limit = call.limit();
        PageCursor cursor = call.cursor();
        ApplicationBuild build = build(call, application);
        Rights rights = Caller.of(call).rights();
        return Uni.createFrom().deferred(() -> {
            ClientVisibleState state = fleet.node().state().visible();
            List<Property> found = state.table().properties().tailMap(cursor == null ? "" : cursor.after(), false).values()
                    .stream()
                    .filter(it -> build.mayRead(ParsedName.of(it.name()).profile())
                            && ParsedName.of(it.name()).withoutProfile().startsWith(prefix))
                    .filter(it -> rights.mayRead(it.name())).limit(limit + 1L).toList();
            List<Property> page = found.subList(0, Math.min(found.size(), limit));
            String next = found.size() <= limit ? null : new PageCursor(state.revision(), page.getLast().name()).toString();
            return ask(build, CheckRequest.ofUsage(state.revision(), page.stream().map(Property::name)))
                    .map(response -> Responses.ok(new ApplicationProperties(build.id(), state.revision(),
                            entries(build, page, response.checkResult()), next)));
        }).runSubscriptionOn(call.memory().workers());
    }

    private List<ApplicationProperties.Entry> entries(ApplicationBuild build, List<Property> page, CheckResult checkResult) {
        if (!checkResult.isComplete()) {
            throw noAnswer(build);
        }
        List<ApplicationProperties.Entry> list = new ArrayList<>();
        for (Property property : page) {
            PropertyCheckResult propertyResult = checkResult.propertyResults().get(property.name());
            if (propertyResult != null) {
                list.add(new ApplicationProperties.Entry(PropertyViews.current(property, names),
                        EffectViews.usage(propertyResult.usage(), false), propertyResult.isEffective(),
                        propertyResult.rejectedBy().stream().map(it -> new FailedPlace(it.place(), it.reason())).toList()));
            }
        }
        return list;
    }

    /** The instance chooses the names and tries the file. The values are those of this member. */
    public Uni<ResponseBuilder> standalone(ApiCall call, String application) {
        ApplicationBuild build = build(call, application);
        Caller caller = Caller.of(call);
        return RequestWorkers
                .outcomeOf(fleet.node(), () -> fleet.node().readLinearizable(fleet.node().limits().request().toMillis()))
                .emitOn(call.memory().workers()).flatMap(state -> {
                    StandaloneView view = new StandaloneView(build, state.visible(), names);
                    return ask(build, view.request()).emitOn(call.memory().workers()).map(response -> {
                        StandaloneValues file = response.standalone();
                        if (file == null || !view.hasValuesOf(file)) {
                            throw Problem.conflict("The application " + RequestChecks.printable(application)
                                    + " does not have the values of revision " + state.revision() + ". Stop changing values, "
                                    + "remove startup.values, and try again. If it has an earlier version of the extension, "
                                    + "upgrade that");
                        }
                        file.stored().values().forEach(caller::requireRead);
                        return Responses.ok(view.of(file));
                    });
                });
    }

    /** Call this after the other parameters were read. */
    private ApplicationBuild build(ApiCall call, String application) {
        String id = call.get("build");
        Caller.of(call).requireReadBelow(ParsedName.withProfile(application, ""));
        call.throwIfInvalid();
        return MembershipOperations.applicationsOf(fleet).builds().stream()
                .filter(it -> it.application().equals(application) && !it.isUnknown()
                        && (id == null || it.id().equals(id)))
                .findFirst()
                .orElseThrow(() -> Problem.notFound("No instance of " + (id == null ? "" : "this build of ")
                        + RequestChecks.printable(application) + " runs")
                        .withHint("GET /applications lists the running applications"));
    }

    private Uni<FeedResponse.Checked> ask(ApplicationBuild build, CheckRequest checkRequest) {
        FeedRequest.Check request = new FeedRequest.Check(build, checkRequest);
        long timeoutMillis = fleet.node().limits().request().toMillis();
        return RequestWorkers
                .outcomeOf(fleet.node(), () -> MembershipOperations.applicationsOf(fleet).ask(request, timeoutMillis))
                .map(response -> {
                    if (response instanceof FeedResponse.Checked checked) {
                        return checked;
                    }
                    throw noAnswer(build);
                });
    }

    private static Problem noAnswer(ApplicationBuild build) {
        return Problem
                .conflict("The application " + RequestChecks.printable(build.application())
                        + " has not answered. If it is busy, try again");
    }
}
