package io.quarkiverse.raftconfig.rest.cluster;

import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerStatus;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.ports.FollowerStatus;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftSettings;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.RequestWorkers;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.usage.OutdatedValueFinder;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;
import io.smallrye.mutiny.Uni;

/** Shows the status of a node, from what it knows itself. */
public final class StatusReads {

    private final Fleet fleet;
    private final Node node;
    private final Schema schema;
    private final OutdatedValueFinder outdatedValueFinder;
    private final LiveComponentRegistry components;
    private final SecretEncryption encryption;
    private final ReadablePasswords readablePasswords;
    private final WriteLimits limits;
    private final ExtensionVersion version;
    private final DiskSpace disk;
    private CompletableFuture<Optional<Long>> freeBytes = CompletableFuture.completedFuture(Optional.empty());
    private final ConsoleSettings settings;

    public StatusReads(Fleet fleet, Schema schema, OutdatedValueFinder outdatedValueFinder, LiveComponentRegistry components,
            ConfigClient client,
            ExtensionVersion version,
            DiskSpace disk, ConsoleSettings settings) {
        this.fleet = fleet;
        this.node = fleet.node();
        this.schema = schema;
        this.encryption = client.validator().encryption();
        this.readablePasswords = new ReadablePasswords(encryption.names());
        this.outdatedValueFinder = outdatedValueFinder;
        this.components = components;
        this.limits = client.validator().limits();
        this.version = version;
        this.disk = disk;
        this.settings = settings;
    }

    public Uni<ResponseBuilder> read(ApiCall call) {
        Caller.of(call).requireAny();
        return view().map(view -> Responses.ok(withReadablePasswords(view, Caller.of(call))));
    }

    private ObjectNode withReadablePasswords(ObjectNode view, Caller caller) {
        readablePasswords.in(node.state().visible()).stream().filter(caller::mayRead)
                .forEach(name -> view.withObjectProperty("secrets").withArrayProperty("readablePasswords").add(name));
        return view;
    }

    /** @param id of the member whose status is shown */
    public Uni<ResponseBuilder> read(ApiCall call, String id) {
        Caller.of(call).requireAny();
        return MemberQueries.of(node, id, new PeerRequest.Status(node.limits().statusMillis()), this::view)
                .map(Responses::ok);
    }

    /** Completes without {@code freeBytes} if the disk does not respond. */
    public Uni<ObjectNode> view() {
        return RequestWorkers
                .outcomeOf(node,
                        () -> freeBytes().completeOnTimeout(Optional.empty(), node.limits().freeSpaceMillis(),
                                TimeUnit.MILLISECONDS))
                .map(bytes -> view(node.status(), node.state(), bytes.orElse(null)));
    }

    /** Requests share one measurement, so that a disk that hangs blocks only one worker. */
    private synchronized CompletableFuture<Optional<Long>> freeBytes() {
        if (freeBytes.isDone()) {
            freeBytes = CompletableFuture.supplyAsync(() -> Optional.ofNullable(disk.freeBytes()), node.workers());
        }
        return freeBytes.copy();
    }

    /** Both roles have the same fields. Those that only a member knows are empty here, and {@link #fillIn} sets them. */
    private ObjectNode view(NodeStatus status, PublishedState state, @Nullable Long freeBytes) {
        ClusterId cluster = status.identity().clusterId();
        ObjectNode view = Json.object()
                .put("nodeId", status.identity().nodeId().value())
                .put("clusterId", cluster == null ? null : cluster.toString())
                .put("storageId", status.identity().storageId().toString())
                .put("role", status.role().name())
                .put("term", 0)
                .putNull("leader")
                .put("commitIndex", status.commitIndex())
                .put("lastApplied", status.lastApplied())
                .put("lastLogIndex", status.lastApplied())
                .put("snapshotIndex", 0)
                .put("revision", state.revision())
                .put("version", version.text())
                .put("featureLevel", status.featureLevel())
                .put("newestFeatureLevel", FeatureLevel.NEWEST)
                .put("schema", schema.fingerprint())
                .put("restartPending", outdatedValueFinder.find(name -> true).size())
                .put("caughtUp", status.caughtUp())
                .put("reachableVoters", 0)
                .put("stopping", status.stopping())
                .putNull("degraded")
                .putNull("wayOut")
                .put("place", MembershipStatus.BLANK.name())
                .put("waitingFor", status.waitingFor());
        components.rejections().stream().map(RejectedValues::description).forEach(view.putArray("stale")::add);
        limits.durability().missingSettings(status).forEach(view.putArray("missingSettings")::add);
        if (settings.startupValues() != null) {
            view.put("startupValues", settings.startupValues());
        }
        if (settings.storeName() != null) {
            view.put("storeName", settings.storeName());
        }
        if (!node.isFollower() && (settings.allowsWebhooks() || node.state().visible().hasWebhooks())) {
            view.put("webhooks", true);
        }
        ObjectNode application = view.putObject("application").put("name", settings.application()).put("color",
                settings.color());
        settings.profiles().forEach(application.putArray("profiles")::add);
        view.set("membership", membership(Membership.BLANK, 0));
        view.set("committedMembership", membership(Membership.BLANK, 0));
        view.put("changingMembership", false);
        view.putObject("disk").put("logBytes", 0).put("logBytesMax", RaftSettings.DEFAULTS.logBytesMax())
                .put("stateBytes", state.sizeBytes()).put("stateBytesMax", limits.store().bytes()).put("freeBytes", freeBytes);
        view.set("secrets", secrets());
        if (status instanceof FollowerStatus follower) {
            view.put("ageMillis", follower.ageMillis());
        }
        FeedFrame.Report followers = fleet.followers().total();
        view.putObject("followers").put("count", followers.followers())
                .put("lowestRevision", followers.followers() == 0 ? null : followers.lowestRevision())
                .put("restartPending", fleet.followers().outdated().instances());
        view.put("peersInPlainText", 0).putArray("peers");
        if (status instanceof MemberStatus member) {
            fillIn(view, member);
        }
        return view;
    }

    private static void fillIn(ObjectNode view, MemberStatus status) {
        NodeId leader = status.leader();
        view.put("term", status.term())
                .put("leader", leader == null ? null : leader.value())
                .put("lastLogIndex", status.lastLogIndex())
                .put("snapshotIndex", status.snapshotIndex())
                .put("reachableVoters", status.reachableVoters())
                .put("degraded", status.degraded())
                .put("wayOut", wayOut(status))
                .put("place", status.membershipStatus().name())
                .put("changingMembership", status.changing())
                .put("peersInPlainText", status.inPlainText().size());
        view.set("membership", membership(status.membership(), status.membershipIndex()));
        view.set("committedMembership", membership(status.committedMembership(), status.committedMembershipIndex()));
        view.withObjectProperty("disk").put("logBytes", status.logBytes());
        view.set("peers", peers(status));
    }

    private ObjectNode secrets() {
        PublishedState state = node.state();
        ObjectNode view = Json.object().put("key", encryption.keyId()).put("unprotected", encryption.unprotected(state));
        ArrayNode missing = view.putArray("missingKeys");
        encryption.missingKeys(state).forEach(missing::add);
        return view.put("problem", encryption.problem(state));
    }

    /** What an operator can do if this node does not participate or serve requests; null if it does both. */
    static @Nullable String wayOut(MemberStatus status) {
        DegradedStatus degradation = status.degradation();
        return degradation == null ? wayBack(status.membershipStatus()) : switch (degradation.cause()) {
            case SILENT_DISK ->
                "check the disk: it is overloaded or about to fail. When it responds again, this node participates again";
            case OTHER_STATE ->
                "wait until a snapshot of the leader has replaced the state of this node. If the state differs again afterwards, run "
                        + "the same version on all nodes";
            case LATER_VERSION -> "restart this node with the version that the other nodes run. Its data is kept";
            case DELETED -> "if no other member has the data, save it before you stop this process: raft-config backup --local "
                    + "FILE. Then start the node with an empty data directory, and restore the backup or add the node again";
            case FAILURE ->
                "fix the problem in degraded, then restart this process. Its data is kept. If the disk is lost, start the node with "
                        + "an empty data directory, and add it again with POST /members";
        };
    }

    private static @Nullable String wayBack(MembershipStatus membership) {
        return switch (membership) {
            case BLANK, VOTER, LEARNER -> null;
            case REMOVED -> "this node was removed from the cluster. Stop it, or add it again with POST /members";
            case REPLACED ->
                "the cluster has another node with this name and another data directory. Stop this one, or start it with an empty "
                        + "data directory and a new name";
        };
    }

    private static ObjectNode membership(Membership membership, long index) {
        ObjectNode view = Json.object().put("index", index).put("joint", membership.isJoint());
        view.set("voters", replicas(membership.voters(), membership));
        view.set("oldVoters", replicas(membership.oldVoters(), membership));
        view.set("learners", replicas(membership.learners(), membership));
        return view;
    }

    private static ArrayNode replicas(SortedSet<ReplicaId> replicas, Membership membership) {
        ArrayNode list = Json.object().arrayNode();
        for (ReplicaId replica : replicas) {
            list.addObject().put("id", replica.node().value()).put("storageId", replica.storage().toString())
                    .put("address", membership.addresses().get(replica.node()));
        }
        return list;
    }

    static ArrayNode peers(MemberStatus status) {
        ArrayNode list = Json.object().arrayNode();
        for (Map.Entry<NodeId, PeerStatus> entry : status.peers().entrySet()) {
            PeerStatus peer = entry.getValue();
            ReplicaId replica = peer.replica();
            ObjectNode view = list.addObject().put("id", entry.getKey().value())
                    .put("storageId", replica == null ? null : replica.storage().toString())
                    .put("connected", peer.connected())
                    .put("encrypted", peer.connected() ? peer.encrypted() : null)
                    .put("problem", peer.problem());
            MembershipViews.progress(view, peer.matchIndex(), status.lastLogIndex());
            MembershipViews.catchUp(view, status.catchUp().get(entry.getKey()));
        }
        return list;
    }
}
