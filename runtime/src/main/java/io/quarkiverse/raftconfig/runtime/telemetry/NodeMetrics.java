package io.quarkiverse.raftconfig.runtime.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Metrics;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerStatus;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.cluster.wire.tls.FileCredentials;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.runtime.boot.EmbeddedNode;
import io.quarkiverse.raftconfig.runtime.boot.ValueCounts;
import io.quarkus.runtime.metrics.MetricsFactory;

/**
 * The metrics of a node in the application's registry. See docs/reference/metrics.md.
 *
 * @param timers by name and tag
 */
public record NodeMetrics(EmbeddedNode node, ValueCounts values, MetricsFactory factory,
        Map<String, MetricsFactory.TimeRecorder> timers) {

    private static final String BYTES = "bytes";
    private static final String ROUND_TRIP = WorkTimeMetrics.Work.ROUND_TRIP.name();

    public NodeMetrics(EmbeddedNode node, ValueCounts values, MetricsFactory factory) {
        this(node, values, factory, new ConcurrentHashMap<>());
    }

    public void register() {
        status("leader.known", "1 if this node knows a leader or, on a follower, if a member confirms its values; else 0",
                status -> flag(onMember(member -> member.status().leader() != null, status.caughtUp())));
        status("leading", "1 on the leader, else 0", status -> flag(status.role() == Role.LEADER));
        listenToNode();
        ofMember("term", "The term of the algorithm, which rises with each election", MemberStatus::term);
        ofMember("voters", "The members whose votes count", MemberStatus::voters);
        ofMember("voters.reachable", "The voters that are connected to this node, itself included",
                MemberStatus::reachableVoters);
        status("commit.index", "The last log entry that this node knows to be committed",
                NodeStatus::commitIndex);
        status("applied.index", "The last log entry that this node has applied", NodeStatus::lastApplied);
        status("caught.up", "1 if this node has the current values, else 0", status -> flag(status.caughtUp()));
        ofMember("degraded", "1 if this node rejects writes or has stopped participating, else 0",
                status -> flag(status.degraded() != null));
        ofMember("state.differs", "1 while the values of this node differ from those of a majority, else 0",
                status -> flag(DegradedStatus.OTHER_STATE.equals(status.degradation())));
        status("revision", "The revision of the configuration on this node", NodeStatus::revision);
        sizes();
        gauge("writes.pending", "The writes through this node that wait for their outcome", node.node()::writesInProgress);
        gauge("reads.pending", "The reads through this node that wait for the leader", node.node()::readsInProgress);
        gauge("state.age.seconds", "For how long no member has confirmed the values of a follower; 0 on a member",
                () -> ageMillis() / 1000.0);
        gauge("state.age", "The same in milliseconds", this::ageMillis);
        gauge("followers", "The nodes that follow this one, directly or through others",
                () -> node.fleet().followers().total().followers());
        gauge("values.stale",
                "The live values, beans and settings that keep earlier values, because they can't use the new ones",
                values.stale()::getAsInt);
        gauge("values.invalid", "The stored values that this instance gets, although they break its types or constraints",
                values.invalid()::getAsInt);
        gauge("restart.pending", "The properties of which this instance uses an older value until it restarts",
                values.restartPending()::getAsInt);
        gauge("starts.failed", "On a member, the starts of all applications that have failed since their last good start",
                this::failedStarts);
        gauge("proposals.waiting", "The proposals that wait for an approval, without outdated ones", () -> {
            ClientVisibleState state = node.node().state().visible();
            return state.proposals().stream().filter(state::holds).count();
        });
        for (TrialCoordinator.Reason result : TrialCoordinator.Reason.values()) {
            builder("trials", "The trials that this node has coordinated").tag("result", result.word())
                    .buildCounter(() -> node.fleet().pastTrials().coordinated(result));
        }
        FileCredentials certificates = node.certificates();
        if (certificates != null) {
            builder("certificate.remaining", "The time until the first certificate of this node expires").unit("days")
                    .buildGauge(() -> daysUntil(certificates.firstToExpire().getNotAfter().toInstant()));
        }
        node.times().recordWith(this::record);
    }

    private void sizes() {
        StoreLimits limits = node.settings().writeLimits().store();
        long logBytesMax = node.settings().node().raft().logBytesMax();
        int watchesMax = node.settings().mapping().limits().watches();
        gauge("properties", "The properties in the store", () -> node.node().state().properties().size());
        gauge("properties.limit", "The most properties that the store takes", limits::properties);
        builder("state.size", "The size of all properties").unit(BYTES).buildGauge(() -> node.node().state().sizeBytes());
        builder("state.limit", "The most that all properties may take").unit(BYTES).buildGauge(limits::bytes);
        if (limits.applicationBytes() != StoreLimits.UNLIMITED) {
            builder("application.limit", "The most that the properties of one application may take").unit(BYTES)
                    .buildGauge(limits::applicationBytes);
        }
        if (node.node() instanceof MemberNode member) {
            ApplicationSizeMetrics applications = new ApplicationSizeMetrics(member, factory);
            member.addListener(applications);
            applications.update();
        }
        builder("log.size", "The size of the log").unit(BYTES).buildGauge(ofMember(MemberStatus::logBytes));
        builder("log.limit", "The size of the log at which writes are rejected").unit(BYTES).buildGauge(() -> logBytesMax);
        gauge("watches", "The open watches", node::openWatches);
        gauge("watches.limit", "The most watches that may be open", () -> watchesMax);
    }

    private void listenToNode() {
        AtomicLong changes = new AtomicLong();
        node.node().addListener(new NodeListener() {
            private long lastTerm;

            @Override
            public void leaderChanged(@Nullable NodeId leader, long term) {
                // The same leader is reported again after a lost connection. That is no change.
                if (leader != null && term > lastTerm) {
                    lastTerm = term;
                    changes.incrementAndGet();
                }
            }

            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                removeFormerPeers();
            }
        });
        builder("leader.changes", "The leaders that this node has seen, one for each election").buildCounter(changes::get);
    }

    private void record(WorkTimeMetrics.Work work, String detail, long nanos) {
        if (work == WorkTimeMetrics.Work.ROUND_TRIP) {
            removeFormerPeers();
            if (!isPeer(detail)) {
                return;
            }
        }
        MetricsFactory.TimeRecorder timer = timers.computeIfAbsent(work + detail, key -> switch (work) {
            case DISK_SYNC -> builder("disk.sync", "The time to make writes durable on this node's disk").buildTimer();
            case SNAPSHOT -> builder("snapshot", "The time to write a snapshot").buildTimer();
            case WRITE -> builder("writes", "The time of a write through this node, until it is committed and applied")
                    .tag("outcome", detail).buildTimer();
            case READ -> builder("reads", "The time of a linearizable read through this node").tag("outcome", detail)
                    .buildTimer();
            case ROUND_TRIP -> roundTrip(new NodeId(detail));
        });
        timer.update(nanos, TimeUnit.NANOSECONDS);
    }

    /** The first time that a peer answers, its other metric is registered too. */
    private MetricsFactory.TimeRecorder roundTrip(NodeId peer) {
        builder("peer.lag", "On the leader, the log entries that a peer is not known to have").tag("peer", peer.value())
                .buildGauge(() -> onMember(member -> lag(member.status(), peer), Double.NaN));
        return builder("peer.round.trip", "The time until a peer answers a ping").tag("peer", peer.value()).buildTimer();
    }

    /**
     * Quarkus' own interface can't remove metrics. Without Micrometer there is no factory, and so no instance of this class.
     */
    private void removeFormerPeers() {
        timers.keySet().stream().filter(it -> it.startsWith(ROUND_TRIP)).map(it -> it.substring(ROUND_TRIP.length()))
                .filter(it -> !isPeer(it)).forEach(peer -> {
                    Metrics.globalRegistry.getMeters().stream().map(Meter::getId)
                            .filter(it -> it.getName().startsWith("raft.config.peer.") && peer.equals(it.getTag("peer")))
                            .forEach(Metrics.globalRegistry::remove);
                    timers.remove(ROUND_TRIP + peer);
                });
    }

    private boolean isPeer(String nodeId) {
        return onMember(member -> member.status().peers().containsKey(new NodeId(nodeId)), false);
    }

    private static double lag(MemberStatus status, NodeId peer) {
        PeerStatus peerStatus = status.peers().get(peer);
        return peerStatus == null || peerStatus.matchIndex() < 0 ? Double.NaN : status.lastLogIndex() - peerStatus.matchIndex();
    }

    private static int flag(boolean isSo) {
        return isSo ? 1 : 0;
    }

    private static double daysUntil(Instant moment) {
        return Duration.between(Instant.now(), moment).toSeconds() / (double) TimeUnit.DAYS.toSeconds(1);
    }

    private void status(String name, String description, Function<NodeStatus, Number> value) {
        gauge(name, description, () -> value.apply(node.status()));
    }

    private void ofMember(String name, String description, Function<MemberStatus, Number> value) {
        gauge(name, description, ofMember(value));
    }

    /** Both roles have the same metrics. What only a member has is 0 on a follower. */
    private Supplier<Number> ofMember(Function<MemberStatus, Number> value) {
        return () -> onMember(member -> value.apply(member.status()), 0);
    }

    private <T> T onMember(Function<MemberNode, T> value, T onFollower) {
        return node.node() instanceof MemberNode member ? value.apply(member) : onFollower;
    }

    private int failedStarts() {
        return node.fleet() instanceof MemberFleet member
                ? member.applications().starts().failures().stream().mapToInt(it -> it.failures().size()).sum()
                : 0;
    }

    private long ageMillis() {
        return node.node() instanceof FollowerNode follower ? follower.ageMillis() : 0;
    }

    private void gauge(String name, String description, Supplier<Number> value) {
        builder(name, description).buildGauge(value);
    }

    private MetricsFactory.MetricBuilder builder(String name, String description) {
        return factory.builder("raft.config." + name).description(description);
    }
}
