package io.quarkiverse.raftconfig.rest.applications;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.api.RemovedView;
import io.quarkiverse.raftconfig.api.applications.CreatedToken;
import io.quarkiverse.raftconfig.api.applications.TokenList;
import io.quarkiverse.raftconfig.api.applications.TokenRequest;
import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.followers.TokenAuthority;
import io.quarkiverse.raftconfig.properties.command.PropertyValueRules;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.cluster.MembershipOperations;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.http.RequestTimeout;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.writes.TokenRules;
import io.quarkiverse.raftconfig.writes.TokenWriter;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.smallrye.mutiny.Uni;

/** Creates, lists and withdraws the tokens with which one application follows. */
public record ApplicationTokens(Fleet fleet, ConfigClient client, TokenSettings settings) {

    /** Handles {@code {"profiles": ["staging"], "comment": "..."}}. Both fields are optional, and so is the body. */
    public Uni<ResponseBuilder> create(ApiCall call, String application) {
        Caller caller = requireOwner(call, application, fleet.node());
        boolean wantsText = call.wantsOnlyText();
        if (!wantsText) {
            MediaTypes.accepted(call.headers(), MediaTypes.JSON);
        }
        ObjectNode body = call.body().length == 0 ? Json.object() : call.json();
        call.checks().knownFields(body, "", TokenRequest.class);
        boolean isAdmin = caller.rights().have(Right.ADMIN);
        TokenRules rules = new TokenRules(client.state().tokens(), settings.profilesOfOwners());
        List<String> profiles = profiles(body.get("profiles"), rules.defaultProfiles(isAdmin), call.checks());
        if (!isAdmin) {
            call.checks().throwIfInvalid();
            rules.checkOwnerLimits(caller, application, profiles);
        } else {
            // An owner has the name from its role, and must not learn those of other applications.
            rules.problemsOfSpelling(application, client.state().profiles())
                    .forEach(it -> call.checks().addViolation(it.name(), it.reason()));
        }
        rules.problemsOfNewToken(application, profiles, MembershipOperations.applicationsOf(fleet).builds())
                .forEach(it -> call.checks().addViolation(it.name(), it.reason()));
        String comment = call.checks().comment(body);
        if (comment != null && !PropertyValueRules.isUnicode(comment)) {
            call.checks().addViolation("comment", "must be Unicode text");
        }
        RequestTimeout timeout = call.timeout();
        call.throwIfInvalid();
        return caller.audited("create a token of " + application,
                created -> "create the token " + created.token().id() + " of " + application,
                client.createToken(application, profiles, isAdmin, caller.name(), comment, timeout.left()))
                .map(created -> wantsText ? Response.status(201).entity(created.text()).type(MediaTypes.TEXT)
                        : Responses.ok(view(created, call)).status(201));
    }

    private static List<String> profiles(@Nullable JsonNode given, List<String> usual, RequestChecks checks) {
        if (given == null || given.isNull()) {
            return usual;
        }
        List<String> profiles = new ArrayList<>();
        given.forEach(it -> profiles.add(it.isTextual() ? it.textValue() : ""));
        if (!given.isArray() || profiles.isEmpty() || !profiles.stream().allMatch(PropertyName::isProfile)) {
            checks.addViolation("profiles", "must be a list of one or more profiles, such as [\"prod\", \"eu\"]");
        }
        checks.limited("profiles", String.join(",", profiles), TokenRules.PROFILES_LENGTH_MAX);
        return profiles;
    }

    /** With the secrets that the holder reads although they are not its own. */
    private CreatedToken view(TokenWriter.Created created, ApiCall call) {
        TokenScope scope = created.token().scope();
        List<String> shared = client.state().table().properties().values().stream()
                .filter(it -> scope.readsSharedSecrets() && scope.covers(it.name()) && !scope.owns(it.name())
                        && !client.validator().names().isSettingOfEmbedding(it.name())
                        && client.validator().encryption().isSecret(it))
                .map(it -> it.name()).toList();
        return new CreatedToken(PropertyViews.token(created.token()), created.text(),
                settings.followersPort() > 0 ? follow(call) : null, shared);
    }

    /** The hosts of the members, with the port of this one. A single member has no address but that of the request. */
    private String follow(ApiCall call) {
        Collection<String> members = MembershipOperations.requireMember(fleet.node()).status().membership().addresses()
                .values();
        Stream<String> hosts = members.size() > 1 ? members.stream().map(it -> HostAndPort.parse(it).host())
                : Stream.of(call.host());
        return hosts.map(host -> new HostAndPort(host, settings.followersPort()).toString()).distinct()
                .collect(Collectors.joining(","));
    }

    public Uni<ResponseBuilder> list(ApiCall call, String application) {
        requireOwner(call, application, fleet.node());
        return client.read(call.readOptions()).flatMap(state -> RunningInstances.of(fleet).map(running -> {
            List<TokenList.Entry> tokens = state.tokens().stream().filter(it -> it.scope().application().equals(application))
                    .map(it -> view(it, running)).toList();
            return Responses.ok(new TokenList(state.revision(), tokens, List.copyOf(running.missingMembers())));
        }));
    }

    private TokenList.Entry view(StoredToken token, RunningInstances running) {
        long instances = running.census().builds().values().stream()
                .mapToLong(it -> it.credentials().getOrDefault(token.id(), 0L)).sum();
        // A member that has not answered may serve its holders, and an instance with unknown credentials may be one.
        boolean areAllKnown = running.missingMembers().isEmpty() && running.census().builds().entrySet().stream()
                .filter(it -> it.getKey().isUnknown() || it.getKey().application().equals(token.scope().application()))
                .allMatch(it -> it.getValue().withSharedToken() == 0);
        TokenAuthority authority = fleet.followers().tokens();
        return new TokenList.Entry(PropertyViews.token(token), instances, (instances > 0 || areAllKnown) ? instances > 0 : null,
                !isValid(token), authority != null && !authority.issuer().equals(token.scope().issuer()));
    }

    /** False if this member serves followers, but lacks the peer secret from which the token was made. */
    public boolean isValid(StoredToken token) {
        TokenAuthority authority = fleet.followers().tokens();
        return authority == null ? settings.followersPort() == 0 : authority.secretsOf(token.scope()) != null;
    }

    public Uni<ResponseBuilder> withdraw(ApiCall call, String application, String id) {
        Caller caller = requireOwner(call, application, fleet.node());
        RequestTimeout timeout = call.timeout();
        call.throwIfInvalid();
        // Somebody may send the token in place of its id.
        if (!StoredToken.isId(id)) {
            throw Problem.notFound("This is not the id of a token")
                    .withHint("GET /applications/" + application + "/tokens lists the ids");
        }
        return caller.audited("withdraw the token " + id + " of " + application,
                client.withdrawToken(application, id, caller.name(), timeout.left()))
                .map(revision -> Responses.ok(new RemovedView(id, revision)));
    }

    static Caller requireOwner(ApiCall call, String application, Node node) {
        Caller caller = Caller.of(call);
        caller.requireOwn(application);
        MembershipOperations.requireMember(node);
        call.checks().application(application);
        return caller;
    }
}
