package io.quarkiverse.raftconfig.rest.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.cluster.StatusView;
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
        return view(readablePasswords.in(node.state().visible()).stream().filter(Caller.of(call)::mayRead).toList())
                .map(Responses::ok);
    }

    /** @param id of the member whose status is shown */
    public Uni<ResponseBuilder> read(ApiCall call, String id) {
        Caller.of(call).requireAny();
        return MemberQueries.of(node, id, new PeerRequest.Status(node.limits().statusMillis()), this::view)
                .map(Responses::ok);
    }

    /** For any caller, so it names no property. */
    public Uni<StatusView> view() {
        return view(List.of());
    }

    /** Completes without {@code freeBytes} if the disk does not respond. */
    private Uni<StatusView> view(List<String> passwords) {
        return RequestWorkers
                .outcomeOf(node,
                        () -> freeBytes().completeOnTimeout(Optional.empty(), node.limits().freeSpaceMillis(),
                                TimeUnit.MILLISECONDS))
                .map(bytes -> view(node.status(), node.state(), bytes.orElse(null), passwords));
    }

    /** Requests share one measurement, so that a disk that hangs blocks only one worker. */
    private synchronized CompletableFuture<Optional<Long>> freeBytes() {
        if (freeBytes.isDone()) {
            freeBytes = CompletableFuture.supplyAsync(() -> Optional.ofNullable(disk.freeBytes()), node.workers());
        }
        return freeBytes.copy();
    }

    /** What only a member knows. A follower has the same fields, and they are empty. */
    private record OfMember(long term, @Nullable String leader, long lastLogIndex, long snapshotIndex, long reachableVoters,
            @Nullable String degraded, @Nullable String wayOut, MembershipStatus place, StatusView.Membership membership,
            StatusView.Membership committed, boolean isChanging, long logBytes, int peersInPlainText,
            List<StatusView.Peer> peers) {
    }

    private static OfMember ofMember(NodeStatus any) {
        if (!(any instanceof MemberStatus status)) {
            StatusView.Membership blank = membership(Membership.BLANK, 0);
            return new OfMember(0, null, any.lastApplied(), 0, 0, null, null, MembershipStatus.BLANK, blank, blank, false, 0, 0,
                    List.of());
        }
        NodeId leader = status.leader();
        return new OfMember(status.term(), leader == null ? null : leader.value(), status.lastLogIndex(),
                status.snapshotIndex(),
                status.reachableVoters(), status.degraded(), wayOut(status), status.membershipStatus(),
                membership(status.membership(), status.membershipIndex()),
                membership(status.committedMembership(), status.committedMembershipIndex()), status.changing(),
                status.logBytes(),
                status.inPlainText().size(), peers(status));
    }

    private StatusView view(NodeStatus status, PublishedState state, @Nullable Long freeBytes, List<String> passwords) {
        ClusterId cluster = status.identity().clusterId();
        OfMember member = ofMember(status);
        List<String> stale = components.rejections().stream().map(RejectedValues::description).toList();
        boolean hasWebhooks = !node.isFollower() && (settings.allowsWebhooks() || state.visible().hasWebhooks());
        var application = new StatusView.Application(settings.application(), settings.color(), settings.profiles(),
                encryption.names().embedding().isEmbedded());
        var space = new StatusView.Disk(member.logBytes, RaftSettings.DEFAULTS.logBytesMax(), state.sizeBytes(),
                limits.store().bytes(), freeBytes);
        var secrets = new StatusView.Secrets(encryption.keyId(), encryption.unprotected(state),
                List.copyOf(encryption.missingKeys(state)), encryption.problem(state), passwords);
        StatusView.Age age = status instanceof FollowerStatus follower ? new StatusView.Age(follower.ageMillis()) : null;
        return new StatusView(status.identity().nodeId().value(), cluster == null ? null : cluster.toString(),
                status.identity().storageId().toString(), status.role().name(), member.term, member.leader,
                status.commitIndex(), status.lastApplied(), member.lastLogIndex, member.snapshotIndex, state.revision(),
                version.text(), status.featureLevel(), FeatureLevel.NEWEST, schema.fingerprint(),
                outdatedValueFinder.find(name -> true).size(), status.caughtUp(), member.reachableVoters, status.stopping(),
                member.degraded, member.wayOut, member.place.name(), status.waitingFor(), stale,
                limits.durability().missingSettings(status), settings.startupValues(), settings.storeName(), hasWebhooks,
                application, member.membership, member.committed, member.isChanging, space, secrets, age, followers(),
                member.peersInPlainText, member.peers);
    }

    private StatusView.Followers followers() {
        FeedFrame.Report all = fleet.followers().total();
        return new StatusView.Followers(all.followers(), all.followers() == 0 ? null : all.lowestRevision(),
                fleet.followers().outdated().instances());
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

    private static StatusView.Membership membership(Membership membership, long index) {
        return new StatusView.Membership(index, membership.isJoint(), replicas(membership.voters(), membership),
                replicas(membership.oldVoters(), membership), replicas(membership.learners(), membership));
    }

    private static List<StatusView.Replica> replicas(SortedSet<ReplicaId> replicas, Membership membership) {
        return replicas.stream()
                .map(it -> new StatusView.Replica(it.node().value(), it.storage().toString(),
                        membership.addresses().get(it.node())))
                .toList();
    }

    static List<StatusView.Peer> peers(MemberStatus status) {
        List<StatusView.Peer> list = new ArrayList<>();
        for (Map.Entry<NodeId, PeerStatus> entry : status.peers().entrySet()) {
            PeerStatus peer = entry.getValue();
            ReplicaId replica = peer.replica();
            list.add(new StatusView.Peer(entry.getKey().value(), replica == null ? null : replica.storage().toString(),
                    peer.connected(), peer.connected() ? peer.encrypted() : null, peer.problem(),
                    MembershipViews.progress(peer.matchIndex(), status.lastLogIndex(), status.catchUp().get(entry.getKey()))));
        }
        return list;
    }
}
