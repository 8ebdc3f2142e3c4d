package io.quarkiverse.raftconfig.rest.webhooks;

import java.net.URI;
import java.net.URISyntaxException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.api.RemovedView;
import io.quarkiverse.raftconfig.api.webhooks.DeliveryView;
import io.quarkiverse.raftconfig.api.webhooks.WebhookRequest;
import io.quarkiverse.raftconfig.api.webhooks.WebhookResults;
import io.quarkiverse.raftconfig.api.webhooks.WebhookView;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.properties.command.PropertyValueRules;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.cluster.MemberQueries;
import io.quarkiverse.raftconfig.rest.cluster.MembershipOperations;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.http.RequestTimeout;
import io.quarkiverse.raftconfig.rest.http.RequestWorkers;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.smallrye.mutiny.Uni;

/** Handles the requests that add, list, test, remove and resume webhooks. A URL is never shown again, only its origin. */
public final class WebhookOperations {

    private static final int URL_LENGTH_MAX = 2_000;
    /** The endpoint gets three quarters of it, as much as for any other event. */
    private static final String TEST_TIMEOUT = "20s";

    private final Node node;
    private final ConfigClient client;
    private final WebhookWriter writer;
    private final WebhookSettings settings;
    private final @Nullable WebhookDispatcher dispatcher;

    private WebhookOperations(Node node, ConfigClient client, WebhookSettings settings,
            @Nullable WebhookDispatcher dispatcher) {
        this.node = node;
        this.client = client.forHttp();
        this.writer = new WebhookWriter(this.client);
        this.settings = settings;
        this.dispatcher = dispatcher;
    }

    /** On a member, this also starts the dispatcher, which sends the events while the member leads. */
    public static WebhookOperations start(Node node, ConfigClient client, WebhookSettings settings, WebhookSender sender,
            WebhookDispatcher.Timer timer) {
        if (!(client.fleet() instanceof MemberFleet member)) {
            return new WebhookOperations(node, client, settings, null);
        }
        WebhookDispatcher dispatcher = new WebhookDispatcher(member, client, settings, sender, timer);
        dispatcher.start();
        return new WebhookOperations(node, client, settings, dispatcher);
    }

    /** Null on a follower. */
    public @Nullable WebhookDispatcher dispatcher() {
        return dispatcher;
    }

    /** Handles {@code {"url": "https://...", "format": "slack", "comment": "..."}}. */
    public Uni<ResponseBuilder> add(ApiCall call) {
        Caller caller = Caller.of(call);
        String application = application(call);
        if (application == null) {
            caller.requireAdmin("a webhook for the whole store, instead of one application");
        }
        ObjectNode body = call.json();
        RequestChecks checks = call.checks();
        checks.knownFields(body, "", WebhookRequest.class);
        URI url = url(checks.text(body.get("url"), "url"), checks);
        String formatName = checks.text(body.get("format"), "format");
        WebhookFormat format = formatName == null ? WebhookFormat.usualFor(url) : WebhookFormat.named(formatName);
        if (format == null) {
            checks.addViolation("format", "must be standard or slack");
        }
        String comment = checks.comment(body);
        if (comment != null && !PropertyValueRules.isUnicode(comment)) {
            checks.addViolation("comment", "must be Unicode text");
        }
        RequestTimeout timeout = call.timeout();
        call.throwIfInvalid();
        SecureRandom random = new SecureRandom();
        WebhookSecret secret = WebhookSecret.create(Objects.requireNonNull(url), random);
        var wanted = new WebhookWriter.Wanted(HexFormat.of().toHexDigits(random.nextLong()), application,
                Objects.requireNonNull(format), secret, caller.name(), comment);
        return caller.audited("add the webhook " + wanted.id() + " at " + secret + " for " + owner(application),
                RequestWorkers.outcomeOf(node, () -> writer.add(wanted, timeout.left())))
                .map(added -> Responses.ok(view(added, null, "active", null, secret.signingKey())).status(201));
    }

    /** No violation repeats the URL. */
    private @Nullable URI url(@Nullable String text, RequestChecks checks) {
        URI url = text == null || !PropertyValueRules.isUnicode(text) ? null : parse(text.strip());
        if (url == null) {
            checks.addViolation("url", "must be a URL of up to " + URL_LENGTH_MAX
                    + " characters that begins with https:// or http://, and has no user name and no #");
        } else if (!settings.hosts().allow(url)) {
            checks.addViolation("url", "has a host that this store does not call. An administrator can add "
                    + RequestChecks.printable(AllowedHosts.originOf(url)) + " to " + AllowedHosts.SETTING);
        }
        return url;
    }

    private static @Nullable URI parse(String text) {
        try {
            URI url = new URI(new URI(text).toASCIIString());
            boolean isPlain = url.getHost() != null && url.getRawUserInfo() == null && url.getRawFragment() == null;
            return isPlain && text.length() <= URL_LENGTH_MAX && text.matches("(?i)https?://.*") ? url : null;
        } catch (URISyntaxException e) {
            return null;
        }
    }

    public Uni<ResponseBuilder> list(ApiCall call) {
        Predicate<Webhook> isShown = selection(call);
        ReadOptions options = call.readOptions();
        return client.read(options).flatMap(state -> {
            List<Webhook> webhooks = Webhook.in(state).stream().filter(isShown).toList();
            Uni<WebhookResults.OfLeader> results = webhooks.isEmpty() ? Uni.createFrom().item(WebhookResults.OfLeader.UNKNOWN)
                    : askLeader(new PeerRequest.WebhookResults(node.limits().statusMillis(), null)).onFailure()
                            .recoverWithItem(WebhookResults.OfLeader.UNKNOWN);
            return results.map(ofLeader -> Responses
                    .ok(new WebhookResults.Listed(state.revision(),
                            webhooks.stream().map(it -> withState(it, ofLeader)).toList())));
        });
    }

    private WebhookView withState(Webhook webhook, WebhookResults.OfLeader ofLeader) {
        Long waiting = ofLeader.waiting().get(webhook.id());
        if (isPaused(webhook) || !ofLeader.webhooks().containsKey(webhook.id())) {
            return view(webhook, waiting, isPaused(webhook) ? "paused" : "unknown", null, null);
        }
        DeliveryView result = ofLeader.webhooks().get(webhook.id());
        String state = result == null || result.ok() ? "active" : Objects.equals(result.status(), 410) ? "off" : "failing";
        return view(webhook, waiting, state, result, null);
    }

    public Uni<ResponseBuilder> test(ApiCall call, String id) {
        Predicate<Webhook> isShown = selection(call);
        RequestTimeout timeout = RequestTimeout.of(Objects.requireNonNullElse(call.get("timeout"), TEST_TIMEOUT), call.checks(),
                node.limits());
        call.throwIfInvalid();
        return find(id, isShown, timeout).flatMap(webhook -> {
            if (isPaused(webhook)) {
                throw Problem.conflict("This webhook is paused, because the store was restored or recovered. "
                        + "An administrator can resume the webhooks").withHint("POST /webhooks/resume does that");
            }
            return askLeader(new PeerRequest.WebhookResults(timeout.leftMillis(), id));
        }).map(ofLeader -> {
            if (ofLeader.test() == null) {
                throw new NoLeader("no test event was sent, because the leader has just changed");
            }
            return Responses.ok(new WebhookResults.Tested(id, ofLeader.test()));
        });
    }

    public Uni<ResponseBuilder> remove(ApiCall call, String id) {
        Caller caller = Caller.of(call);
        Predicate<Webhook> isShown = selection(call);
        RequestTimeout timeout = call.timeout();
        call.throwIfInvalid();
        return find(id, isShown, timeout)
                .flatMap(webhook -> caller.audited("remove the webhook " + id + " of " + owner(webhook.application()),
                        RequestWorkers.outcomeOf(node, () -> writer.remove(webhook, caller.name(), timeout.left())).onItem()
                                .ifNull()
                                .failWith(WebhookOperations::notFound)))
                .map(revision -> Responses.ok(new RemovedView(id, revision)));
    }

    public Uni<ResponseBuilder> resume(ApiCall call) {
        Caller caller = Caller.of(call);
        caller.requireAdmin();
        MembershipOperations.requireMember(node);
        RequestTimeout timeout = call.timeout();
        call.throwIfInvalid();
        return caller
                .audited("resume the webhooks",
                        RequestWorkers.outcomeOf(node, () -> writer.resume(caller.name(), timeout.left())))
                .map(resumed -> Responses.ok(new WebhookResults.Resumed(resumed.stream().map(Webhook::id).toList())));
    }

    /** Answers another member. */
    public Uni<WebhookResults.OfLeader> results(PeerRequest.WebhookResults request) {
        return RequestWorkers.outcomeOf(node, () -> Objects.requireNonNull(dispatcher).results(request));
    }

    private Uni<WebhookResults.OfLeader> askLeader(PeerRequest.WebhookResults request) {
        NodeId leader = MembershipOperations.requireMember(node).status().leader();
        return leader == null ? Uni.createFrom().failure(new NoLeader("no leader is known, and only the leader sends events"))
                : Uni.createFrom().deferred(() -> MemberQueries.of(node, leader.value(), request, () -> results(request)))
                        .map(json -> Json.read(json, WebhookResults.OfLeader.class));
    }

    /** The parameter, after a check that the caller owns that application. */
    private @Nullable String application(ApiCall call) {
        String application = call.get("application");
        if (application != null) {
            Caller.of(call).requireOwn(application);
            call.checks().application(application);
        }
        MembershipOperations.requireMember(node);
        return application;
    }

    /** The webhooks of the application in the request; without one, all that the caller may manage. */
    private Predicate<Webhook> selection(ApiCall call) {
        String named = application(call);
        Rights rights = Caller.of(call).rights();
        return webhook -> {
            String application = webhook.application();
            return named != null ? named.equals(application)
                    : application == null ? rights.have(Right.ADMIN) : rights.owns(application);
        };
    }

    private Uni<Webhook> find(String id, Predicate<Webhook> isShown, RequestTimeout timeout) {
        return client.read(ReadOptions.LINEARIZABLE.withTimeout(timeout.left())).map(state -> Webhook.in(state).stream()
                .filter(isShown).filter(it -> it.id().equals(id)).findFirst().orElseThrow(WebhookOperations::notFound));
    }

    /** Without the id: somebody may send the URL in its place. */
    private static Problem notFound() {
        return Problem.notFound("There is no webhook with this id").withHint("GET /webhooks lists the ids");
    }

    private boolean isPaused(Webhook webhook) {
        return webhook.isPausedIn(client.clusterId());
    }

    private static String owner(@Nullable String application) {
        return Objects.requireNonNullElse(application, "the whole store");
    }

    private static WebhookView view(Webhook webhook, @Nullable Long waitingEvents, String state,
            @Nullable DeliveryView lastResult,
            @Nullable String signingKey) {
        Property added = webhook.stored().description();
        return new WebhookView(webhook.id(), webhook.application(), webhook.origin(), webhook.format().toString(),
                added.revision(),
                added.modifiedBy(), added.modifiedAt().toString(), added.comment(), waitingEvents, state, lastResult,
                signingKey);
    }
}
