package io.quarkiverse.raftconfig.rest.cluster;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.api.cluster.ClusterRequests;
import io.quarkiverse.raftconfig.api.cluster.ClusterResults;
import io.quarkiverse.raftconfig.api.json.JsonRecords;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestTimeout;
import io.quarkiverse.raftconfig.rest.http.RequestWorkers;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.smallrye.mutiny.Uni;

/** Operations on a running cluster: transfer the leadership, take a snapshot, raise the feature level, encrypt secrets. */
public final class ClusterOperations {
    private final Node node;
    private final ConfigClient client;

    public ClusterOperations(Node node, ConfigClient client) {
        this.node = node;
        this.client = client;
    }

    /** Handles {@code {"to": "b"}} on any node. Completes when node b leads. */
    public Uni<ResponseBuilder> transferLeadership(ApiCall call) {
        Caller.of(call).requireAdmin();
        MemberNode member = MembershipOperations.requireMember(node);
        RequestTimeout timeout = call.timeout();
        NodeId to = node(call, ClusterRequests.Transfer.class);
        return Caller.of(call).audited("transfer the leadership to " + to, Uni.createFrom()
                .item(() -> voter(to, member.status()))
                // The membership that this node knows may be outdated.
                .onFailure(Problem.class)
                .recoverWithUni(() -> RequestWorkers.outcomeOf(node, () -> member.confirmedStatus(timeout.leftMillis()))
                        .map(now -> voter(to, now)))
                .chain(voter -> RequestWorkers
                        .outcomeOf(node,
                                () -> member.askLeader(new PeerRequest.Transfer(timeout.leftMillis(), voter),
                                        OnHungDisk.GIVE_UP)))
                .map(done -> Responses.ok(new ClusterRequests.Transfer(to.value()))));
    }

    /** Handles {@code {"nodeId": "b"}} on any node. */
    public Uni<ResponseBuilder> takeSnapshot(ApiCall call) {
        Caller.of(call).requireAdmin();
        RequestTimeout timeout = call.timeout();
        NodeId named = node(call, ClusterRequests.Snapshot.class);
        if (!MembershipOperations.requireMember(node).status().membership().names(named)) {
            throw Problem.conflict("There is no member " + named + ". This is node " + node.status().identity().nodeId());
        }
        return Caller.of(call).audited("take a snapshot of " + named, Uni.createFrom().deferred(
                () -> MemberQueries.of(node, named.value(), new PeerRequest.TakeSnapshot(timeout.leftMillis()),
                        () -> takeSnapshot(timeout.leftMillis())))
                .map(Responses::ok));
    }

    /** Takes one of this node. */
    public Uni<ClusterResults.SnapshotTaken> takeSnapshot(long timeoutMillis) {
        MemberNode member = MembershipOperations.requireMember(node);
        return RequestWorkers.outcomeOf(node, () -> member.takeSnapshot(timeoutMillis))
                .map(last -> new ClusterResults.SnapshotTaken(node.status().identity().nodeId().value(), last.index(),
                        last.term()));
    }

    /** Handles {@code {"level": 9}} on any node. */
    public Uni<ResponseBuilder> raiseFeatureLevel(ApiCall call) {
        Caller.of(call).requireAdmin();
        ObjectNode body = call.json();
        call.checks().knownFields(body, "", ClusterRequests.FeatureLevel.class);
        JsonNode value = body.path("level");
        int level = value.canConvertToExactIntegral() && value.canConvertToInt() ? value.intValue() : 0;
        if (level < 1) {
            call.checks().addViolation("level", "must be a whole number of at least 1");
        }
        RequestTimeout timeout = call.timeout();
        call.throwIfInvalid();
        MemberNode member = MembershipOperations.requireMember(node);
        return Caller.of(call).audited("raise the feature level to " + level, RequestWorkers
                .outcomeOf(node,
                        () -> member.askLeader(new PeerRequest.RaiseFeatureLevel(timeout.leftMillis(), level),
                                OnHungDisk.GIVE_UP))
                .map(done -> {
                    int now = member.status().featureLevel();
                    if (now > level) {
                        throw Problem.conflict("The cluster is at feature level " + now + ", which never falls");
                    }
                    return Responses.ok(new ClusterResults.FeatureLevelRaised(now));
                }));
    }

    /** Handles {@code {}} on any member. */
    public Uni<ResponseBuilder> encryptSecrets(ApiCall call) {
        Caller.of(call).requireAdmin();
        call.checks().noFields(call.json());
        boolean acceptsUnreadable = call.oneOf("unreadable", "accept") != null;
        RequestTimeout timeout = call.timeout();
        call.throwIfInvalid();
        MembershipOperations.requireMember(node);
        return Caller.of(call)
                .audited("encrypt the stored secrets",
                        client.encryptStoredSecrets(Caller.of(call).name(), acceptsUnreadable, timeout.left()))
                .map(done -> Responses.ok(new ClusterResults.SecretsEncrypted(done.count(), done.revision())));
    }

    /** Reads a body whose only field names a node, so that the operation can't affect another node by mistake. */
    private static NodeId node(ApiCall call, Class<? extends Record> type) {
        ObjectNode body = call.json();
        call.checks().knownFields(body, "", type);
        String field = JsonRecords.fieldNames(type).getFirst();
        String name = call.checks().nodeId(field, body.path(field).asText());
        call.throwIfInvalid();
        return new NodeId(name);
    }

    /** @throws Problem if {@code to} is not a voter */
    private static NodeId voter(NodeId to, MemberStatus now) {
        if (now.membership().voters().stream().anyMatch(it -> it.node().equals(to))) {
            return to;
        }
        throw now.membership().names(to)
                ? Problem.conflict("Node " + to + " has no vote, so it can't lead. Make it a voter first")
                : Problem.notFound("There is no member " + to);
    }
}
