package io.quarkiverse.raftconfig.rest;

import java.util.List;

import jakarta.annotation.security.PermitAll;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.rest.Route.Access;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.CallerReads;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.applications.ApplicationList;
import io.quarkiverse.raftconfig.rest.applications.ApplicationReads;
import io.quarkiverse.raftconfig.rest.applications.ApplicationRetirement;
import io.quarkiverse.raftconfig.rest.applications.ApplicationTokens;
import io.quarkiverse.raftconfig.rest.applications.DeployedValueViews;
import io.quarkiverse.raftconfig.rest.applications.EffectiveValueReads;
import io.quarkiverse.raftconfig.rest.applications.EmbeddedStoreChecks;
import io.quarkiverse.raftconfig.rest.applications.InstanceList;
import io.quarkiverse.raftconfig.rest.applications.RestartOperations;
import io.quarkiverse.raftconfig.rest.applications.SchemaReads;
import io.quarkiverse.raftconfig.rest.applications.TokenSettings;
import io.quarkiverse.raftconfig.rest.cluster.ClusterOperations;
import io.quarkiverse.raftconfig.rest.cluster.ConsoleSettings;
import io.quarkiverse.raftconfig.rest.cluster.DiskSpace;
import io.quarkiverse.raftconfig.rest.cluster.ExtensionVersion;
import io.quarkiverse.raftconfig.rest.cluster.MembershipOperations;
import io.quarkiverse.raftconfig.rest.cluster.StatusReads;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.LargeResponseSender;
import io.quarkiverse.raftconfig.rest.http.MemoryBudget;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.rest.http.StreamIntervals;
import io.quarkiverse.raftconfig.rest.imports.ImportTextReport;
import io.quarkiverse.raftconfig.rest.imports.OverrideSearch;
import io.quarkiverse.raftconfig.rest.imports.PropertyFiles;
import io.quarkiverse.raftconfig.rest.imports.VariableNames;
import io.quarkiverse.raftconfig.rest.properties.BackupOperations;
import io.quarkiverse.raftconfig.rest.properties.HistoryReads;
import io.quarkiverse.raftconfig.rest.properties.PlanOperations;
import io.quarkiverse.raftconfig.rest.properties.PropertyReads;
import io.quarkiverse.raftconfig.rest.properties.PropertyWrites;
import io.quarkiverse.raftconfig.rest.properties.ProposalOperations;
import io.quarkiverse.raftconfig.rest.properties.RollbackOperations;
import io.quarkiverse.raftconfig.rest.properties.UndoOperations;
import io.quarkiverse.raftconfig.rest.properties.WriteResponses;
import io.quarkiverse.raftconfig.rest.spring.SpringReads;
import io.quarkiverse.raftconfig.rest.spring.SpringReads.Address;
import io.quarkiverse.raftconfig.rest.stream.WatchReads;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookOperations;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;

/**
 * The table of all routes, below {@code {rest.path}/v1}. {@link RequestFilter} rejects requests that match none, or exceed what
 * {@link Access} permits. {@link PermitAll} turns off the application's rules for resources without annotations.
 */
@PermitAll
@FirstRestFilter.Bound
@Singleton
public class ApiResource {
    private final TimeLimits limits;
    private final MemoryBudget budget;
    private final OperationRunner runner;
    private final EmbeddedStoreChecks embedded;
    private final PropertyReads reads;
    private final PropertyWrites writes;
    private final RollbackOperations rollbacks;
    private final UndoOperations undos;
    private final PlanOperations plans;
    private final ProposalOperations proposals;
    private final HistoryReads history;
    private final PropertyFiles files;
    private final WatchReads watches;
    private final SpringReads spring;
    private final StatusReads status;
    private final CallerReads callers;
    private final SchemaReads schema;
    private final ApplicationList applicationList;
    private final InstanceList instances;
    private final ApplicationReads applications;
    private final ApplicationTokens tokens;
    private final ApplicationRetirement retirement;
    private final RestartOperations restarts;
    private final WebhookOperations webhooks;
    private final EffectiveValueReads effective;
    private final BackupOperations backups;
    private final MembershipOperations members;
    private final ClusterOperations operations;

    public ApiResource(Node node, ConfigClient sharedClient, Responses responses, MemoryBudget budget,
            UsageReporter usageReporter, DeclaredValueValidator values,
            ApplicationBuild build,
            LiveComponentRegistry components, StreamIntervals intervals, ConsoleSettings settings, DiskSpace disk,
            ExtensionVersion version,
            TokenSettings tokenSettings, WebhookOperations webhooks) {
        ConfigClient client = sharedClient.forHttp();
        Fleet fleet = client.fleet();
        OverrideResolver overrideResolver = usageReporter.overrideResolver();
        WriteResponses writeResponses = new WriteResponses(node, client, usageReporter, build, settings.otherValues());
        this.limits = node.limits();
        this.budget = budget;
        this.runner = new OperationRunner(responses, new LargeResponseSender(intervals));
        this.embedded = new EmbeddedStoreChecks(fleet, build, usageReporter.names().embedding());
        this.reads = new PropertyReads(client);
        this.writes = new PropertyWrites(client, writeResponses);
        this.rollbacks = new RollbackOperations(writeResponses, client);
        this.undos = new UndoOperations(writeResponses, client);
        this.plans = new PlanOperations(writeResponses, client);
        this.retirement = new ApplicationRetirement(fleet, client, writeResponses, tokenSettings);
        this.proposals = new ProposalOperations(writeResponses, client, retirement::requireStopped);
        this.instances = new InstanceList(fleet, build);
        this.restarts = new RestartOperations(fleet, build, usageReporter.names());
        this.history = new HistoryReads(client);
        this.applications = new ApplicationReads(fleet, usageReporter.names());
        this.files = new PropertyFiles(writeResponses, client, overrideResolver, usageReporter.usageAnalyzer(),
                new OverrideSearch(client, usageReporter, build),
                new VariableNames(node instanceof MemberNode ? applications::schemas
                        : isWanted -> Uni.createFrom()
                                .item(isWanted.test(build) ? List.of(usageReporter.describe(values)) : List.of()),
                        build, client),
                () -> fleet instanceof MemberFleet member ? member.applications().builds() : List.of(build));
        this.watches = new WatchReads(responses, client, intervals);
        this.spring = new SpringReads(client, overrideResolver);
        this.status = new StatusReads(fleet, usageReporter.schema(), usageReporter.outdatedValueFinder(), components, client,
                version,
                disk, settings);
        this.callers = new CallerReads();
        this.schema = new SchemaReads(usageReporter, values);
        this.tokens = new ApplicationTokens(fleet, client, tokenSettings);
        this.applicationList = new ApplicationList(fleet, tokens, client.validator().limits().store(), build, usageReporter);
        this.effective = new EffectiveValueReads(fleet, client, usageReporter, components,
                new DeployedValueViews(usageReporter, client, settings));
        this.backups = new BackupOperations(client, writeResponses, tokens::isValid);
        this.webhooks = webhooks;
        this.members = new MembershipOperations(node);
        this.operations = new ClusterOperations(node, client);
    }

    private ApiCall callOf(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return callOf(uri, headers, context, null);
    }

    private ApiCall callOf(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return new ApiCall(uri, headers, context, sent, limits,
                budget.claimOf(context, () -> Caller.of(context).account()));
    }

    /** Answers another member that asks for what only the application on this node knows. */
    public Uni<Bytes> answer(PeerRequest.ToApplication question) {
        return switch (question) {
            case PeerRequest.Effective page -> Uni.createFrom().item(Bytes.wrap(Json.bytes(effective.page(page))));
            case PeerRequest.Status _ -> status.view().map(view -> Bytes.wrap(Json.bytes(view)));
            case PeerRequest.WebhookResults request -> webhooks.results(request).map(view -> Bytes.wrap(Json.bytes(view)));
            case PeerRequest.TakeSnapshot _ ->
                operations.takeSnapshot(question.timeoutMillis()).map(view -> Bytes.wrap(Json.bytes(view)));
        };
    }

    /** Makes a dry run, so that the classes for the first write are loaded. */
    public Uni<Response> rehearse() {
        return Uni.createFrom().deferred(writes::rehearse).map(Response.ResponseBuilder::build);
    }

    @GET
    @Path("properties")
    @Access(right = Right.READ)
    public Uni<Response> list(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), reads::list);
    }

    @PATCH
    @Path("properties")
    @Access(right = Right.WRITE, body = BodyLimit.TRANSACTION)
    public Uni<Response> patch(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.respond(callOf(uri, headers, context, sent), call -> writes.patch(embedded.checked(call)));
    }

    @GET
    @Path("properties/{name}")
    @Access(right = Right.READ)
    public Uni<Response> get(String name, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.respond(callOf(uri, headers, context), call -> reads.get(call, call.stored(name)));
    }

    @PUT
    @Path("properties/{name}")
    @Access(right = Right.WRITE, body = BodyLimit.VALUE)
    public Uni<Response> put(String name, UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.respond(callOf(uri, headers, context, sent),
                call -> writes.put(embedded.checked(call), call.stored(name)));
    }

    @DELETE
    @Path("properties/{name}")
    @Access(right = Right.WRITE)
    public Uni<Response> delete(String name, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.respond(callOf(uri, headers, context), call -> writes.delete(call, call.stored(name)));
    }

    @POST
    @Path("transactions")
    @Access(right = Right.WRITE, body = BodyLimit.TRANSACTION)
    public Uni<Response> transact(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.respond(callOf(uri, headers, context, sent), call -> writes.transact(embedded.checked(call)));
    }

    @GET
    @Path("plans")
    @Access(right = Right.READ)
    public Uni<Response> plans(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), plans::list);
    }

    @DELETE
    @Path("plans/{name}")
    @Access(right = Right.WRITE)
    public Uni<Response> cancel(String name, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> plans.cancel(call, call.stored(name)));
    }

    @GET
    @Path("proposals")
    @Access(right = Right.READ)
    public Uni<Response> proposals(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), proposals::list);
    }

    @POST
    @Path("proposals/{revision}/approval")
    @Access(right = Right.WRITE)
    public Uni<Response> approve(String revision, UriInfo uri, HttpHeaders headers, RoutingContext context,
            byte @Nullable [] sent) {
        return runner.respond(callOf(uri, headers, context, sent), call -> proposals.approve(call, revision));
    }

    @DELETE
    @Path("proposals/{revision}")
    @Access(right = Right.WRITE)
    public Uni<Response> endProposal(String revision, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> proposals.end(call, revision));
    }

    @GET
    @Path("properties/{name}/history")
    @Access(right = Right.READ)
    public Uni<Response> history(String name, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> history.ofProperty(call, call.stored(name)));
    }

    @GET
    @Path("revisions")
    @Access(right = Right.READ)
    public Uni<Response> revisions(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), history::revisions);
    }

    @GET
    @Path("revisions/{revision}")
    @Access(right = Right.READ)
    public Uni<Response> revision(String revision, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> history.revision(call, revision));
    }

    @GET
    @Path("diff")
    @Access(right = Right.READ)
    public Uni<Response> diff(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), history::diff);
    }

    @POST
    @Path("rollbacks")
    @Access(right = Right.WRITE)
    public Uni<Response> rollBack(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.json(callOf(uri, headers, context, sent), rollbacks::rollBack);
    }

    @POST
    @Path("undos")
    @Access(right = Right.WRITE)
    public Uni<Response> undo(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.respond(callOf(uri, headers, context, sent), undos::undo);
    }

    @GET
    @Path("export")
    @Access(right = Right.READ)
    public Uni<Response> export(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.respond(callOf(uri, headers, context), files::export);
    }

    @POST
    @Path("import")
    @Access(right = Right.WRITE, body = BodyLimit.IMPORT)
    public Uni<Response> importFile(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.respond(callOf(uri, headers, context, sent), call -> files.importFile(embedded.checkedImport(call)),
                ImportTextReport::asWanted);
    }

    @GET
    @Path("watch")
    @Access(right = Right.READ)
    public Uni<Response> watch(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.respond(callOf(uri, headers, context), watches::watch);
    }

    @GET
    @Path("spring/{application}/{profiles}")
    @Access(right = Right.READ)
    public Uni<Response> spring(String application, String profiles, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return springBelow(application, profiles, "", uri, headers, context);
    }

    @GET
    @Path("spring/{application}/{profiles}/{label}")
    @Access(right = Right.READ)
    public Uni<Response> springBelow(String application, String profiles, String label, UriInfo uri, HttpHeaders headers,
            RoutingContext context) {
        return runner.respond(callOf(uri, headers, context),
                call -> spring.read(call, Address.LENIENT, application, profiles, label));
    }

    @GET
    @Path("spring-strict/{application}/{profiles}")
    @Access(right = Right.READ)
    public Uni<Response> strict(String application, String profiles, UriInfo uri, HttpHeaders headers,
            RoutingContext context) {
        return strictBelow(application, profiles, "", uri, headers, context);
    }

    @GET
    @Path("spring-strict/{application}/{profiles}/{label}")
    @Access(right = Right.READ)
    public Uni<Response> strictBelow(String application, String profiles, String label, UriInfo uri, HttpHeaders headers,
            RoutingContext context) {
        return runner.respond(callOf(uri, headers, context),
                call -> spring.read(call, Address.STRICT, application, profiles, label));
    }

    @GET
    @Path("spring-current/{application}/{profiles}")
    @Access(right = Right.READ)
    public Uni<Response> current(String application, String profiles, UriInfo uri, HttpHeaders headers,
            RoutingContext context) {
        return currentBelow(application, profiles, "", uri, headers, context);
    }

    @GET
    @Path("spring-current/{application}/{profiles}/{label}")
    @Access(right = Right.READ)
    public Uni<Response> currentBelow(String application, String profiles, String label, UriInfo uri, HttpHeaders headers,
            RoutingContext context) {
        return runner.respond(callOf(uri, headers, context),
                call -> spring.read(call, Address.CURRENT, application, profiles, label));
    }

    @GET
    @Path("status")
    @Access(right = Right.READ)
    public Uni<Response> status(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), status::read);
    }

    @GET
    @Path("nodes/{id}/status")
    @Access(right = Right.READ)
    public Uni<Response> statusOfNode(String id, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> status.read(call, id));
    }

    @GET
    @Path("caller")
    @Access(right = Right.NONE)
    public Uni<Response> caller(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), callers::read);
    }

    @GET
    @Path("schema")
    @Access(right = Right.READ)
    public Uni<Response> schema(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), schema::read);
    }

    @GET
    @Path("nodes/{id}/effective")
    @Access(right = Right.READ)
    public Uni<Response> effective(String id, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> effective.read(call, id));
    }

    @GET
    @Path("applications")
    @Access(right = Right.READ)
    public Uni<Response> applications(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), applicationList::read);
    }

    @DELETE
    @Path("applications/{application}")
    @Access(right = Right.OWN)
    public Uni<Response> retire(String application, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> retirement.retire(call, application));
    }

    @POST
    @Path("restarts")
    @Access(right = Right.WRITE)
    public Uni<Response> restart(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.json(callOf(uri, headers, context, sent), restarts::step);
    }

    @GET
    @Path("applications/{application}/instances")
    @Access(right = Right.READ)
    public Uni<Response> instancesOf(String application, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> instances.read(call, application));
    }

    @GET
    @Path("applications/{application}/schema")
    @Access(right = Right.READ)
    public Uni<Response> schemaOf(String application, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> applications.schema(call, application));
    }

    @GET
    @Path("applications/{application}/effective")
    @Access(right = Right.READ)
    public Uni<Response> effectiveOf(String application, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> applications.effective(call, application));
    }

    @GET
    @Path("applications/{application}/standalone")
    @Access(right = Right.READ)
    public Uni<Response> standaloneOf(String application, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> applications.standalone(call, application));
    }

    @POST
    @Path("applications/{application}/tokens")
    @Access(right = Right.OWN)
    public Uni<Response> createToken(String application, UriInfo uri, HttpHeaders headers, RoutingContext context,
            byte @Nullable [] sent) {
        return runner.respond(callOf(uri, headers, context, sent), call -> tokens.create(call, application));
    }

    @GET
    @Path("applications/{application}/tokens")
    @Access(right = Right.OWN)
    public Uni<Response> tokens(String application, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> tokens.list(call, application));
    }

    @DELETE
    @Path("applications/{application}/tokens/{id}")
    @Access(right = Right.OWN)
    public Uni<Response> withdrawToken(String application, String id, UriInfo uri, HttpHeaders headers,
            RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> tokens.withdraw(call, application, id));
    }

    @GET
    @Path("webhooks")
    @Access(right = Right.OWN)
    public Uni<Response> listWebhooks(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), webhooks::list);
    }

    @POST
    @Path("webhooks")
    @Access(right = Right.OWN)
    public Uni<Response> addWebhook(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.json(callOf(uri, headers, context, sent), webhooks::add);
    }

    @DELETE
    @Path("webhooks/{id}")
    @Access(right = Right.OWN)
    public Uni<Response> removeWebhook(String id, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> webhooks.remove(call, id));
    }

    @POST
    @Path("webhooks/{id}/test")
    @Access(right = Right.OWN)
    public Uni<Response> testWebhook(String id, UriInfo uri, HttpHeaders headers, RoutingContext context,
            byte @Nullable [] sent) {
        return runner.json(callOf(uri, headers, context, sent), call -> webhooks.test(call, id));
    }

    @POST
    @Path("webhooks/resume")
    @Access(right = Right.ADMIN)
    public Uni<Response> resumeWebhooks(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.json(callOf(uri, headers, context, sent), webhooks::resume);
    }

    @GET
    @Path("backup")
    @Access(right = Right.ADMIN)
    public Uni<Response> backup(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.respond(callOf(uri, headers, context), backups::backup);
    }

    @POST
    @Path("restore")
    @Access(right = Right.ADMIN, body = BodyLimit.BACKUP)
    public Uni<Response> restore(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.json(callOf(uri, headers, context, sent), backups::restore);
    }

    @GET
    @Path("members")
    @Access(right = Right.READ)
    public Uni<Response> members(UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), members::read);
    }

    @PUT
    @Path("members")
    @Access(right = Right.ADMIN)
    public Uni<Response> replaceMembers(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.json(callOf(uri, headers, context, sent), members::replace);
    }

    @POST
    @Path("members")
    @Access(right = Right.ADMIN)
    public Uni<Response> putMember(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.json(callOf(uri, headers, context, sent), members::put);
    }

    @DELETE
    @Path("members/{id}")
    @Access(right = Right.ADMIN)
    public Uni<Response> removeMember(String id, UriInfo uri, HttpHeaders headers, RoutingContext context) {
        return runner.json(callOf(uri, headers, context), call -> members.remove(call, id));
    }

    @POST
    @Path("snapshots")
    @Access(right = Right.ADMIN)
    public Uni<Response> takeSnapshot(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.json(callOf(uri, headers, context, sent), operations::takeSnapshot);
    }

    @POST
    @Path("leader/transfer")
    @Access(right = Right.ADMIN)
    public Uni<Response> transferLeadership(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.json(callOf(uri, headers, context, sent), operations::transferLeadership);
    }

    @PUT
    @Path("feature-level")
    @Access(right = Right.ADMIN)
    public Uni<Response> raiseFeatureLevel(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.json(callOf(uri, headers, context, sent), operations::raiseFeatureLevel);
    }

    @POST
    @Path("secrets/encrypt")
    @Access(right = Right.ADMIN)
    public Uni<Response> encryptSecrets(UriInfo uri, HttpHeaders headers, RoutingContext context, byte @Nullable [] sent) {
        return runner.json(callOf(uri, headers, context, sent), operations::encryptSecrets);
    }
}
