package io.quarkiverse.raftconfig.writes.client;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.NodeClock;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.fleet.checks.KnownApplications;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.raft.StorageId;

/** A replica without a log: what is proposed is applied at once, or held back, or fails as told. */
public final class InMemoryNode extends UnusedNode {
    private final ConfigState state = new ConfigState();
    private final List<Runnable> held = new ArrayList<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private @Nullable RequestFailure failure;
    private @Nullable RequestFailure failureOfProposals;
    private @Nullable RequestFailure failureOfNext;
    private boolean holding;
    private int keysMax = 100;
    private HistoryLimits history = HistoryLimits.DEFAULTS;
    private long index;

    private final LongSupplier clock;
    /** On the clock of the leader. */
    long leaderMillis = System.currentTimeMillis();
    ClusterId clusterId = new ClusterId(0, 1);
    /** False for the revisions of a store below feature level 9. */
    boolean storesCauses = true;
    boolean knowsLogTime = true;
    int proposals;
    int linearizableReads;
    final List<Supplier<CheckRequest>> checkRequests = new CopyOnWriteArrayList<>();

    public InMemoryNode() {
        this(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    /** @param clock of timeouts, in milliseconds */
    InMemoryNode(LongSupplier clock) {
        this.clock = clock;
    }

    void failWith(@Nullable RequestFailure kind) {
        failure = kind;
    }

    /** Reads go on. */
    void failProposalsWith(@Nullable RequestFailure kind) {
        failureOfProposals = kind;
    }

    /** Only the next one. */
    void failNextProposalWith(RequestFailure kind) {
        failureOfNext = kind;
    }

    /** Until {@link #release}, nothing is answered. */
    void hold() {
        holding = true;
    }

    void release() {
        holding = false;
        held.forEach(Runnable::run);
        held.clear();
    }

    void forgetKeysAbove(int count) {
        keysMax = count;
    }

    /** From the next transaction on. */
    void keepHistory(HistoryLimits limits) {
        history = limits;
    }

    /** The state of another replica takes the place of this one, as by a snapshot of the leader. */
    void install(InMemoryNode other) {
        try (var image = new ByteArrayOutputStream()) {
            other.state.image().writeTo(image);
            ConfigState installed = ConfigState.read(new ByteArrayInputStream(image.toByteArray()));
            tellOf(() -> state.install(installed));
            index = other.index;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The state of another replica takes the place of this one, which was wrong. */
    void replaceBy(InMemoryNode right) {
        try (var image = new ByteArrayOutputStream()) {
            right.state.image().writeTo(image);
            state.replaceWith(ConfigState.read(new ByteArrayInputStream(image.toByteArray())));
            index = right.index;
            listeners.forEach(Runnable::run);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public KnownApplications knownApplications() {
        return new KnownApplications() {
            @Override
            public boolean hasOtherBuilds() {
                return true;
            }

            @Override
            public CompletionStage<CombinedCheckResults> check(Supplier<CheckRequest> request, boolean isForFollower,
                    boolean isDryRun, long timeoutMillis) {
                checkRequests.add(request);
                return KnownApplications.super.check(request, isForFollower, isDryRun, timeoutMillis);
            }
        };
    }

    @Override
    public CompletionStage<Outcome> propose(Command command, long timeoutMillis) {
        proposals++;
        RequestFailure kind = failureOfNext == null ? failureOfProposals : failureOfNext;
        failureOfNext = null;
        if (kind != null) {
            return CompletableFuture.failedFuture(new RequestFailedException(kind, "told by the test"));
        }
        return answer(() -> {
            var stamp = new Transaction.Stamp(leaderMillis, keysMax, 600_000, history).showing(leaderMillis).namingCallers();
            Command stamped = command instanceof StampedCommand unstamped
                    ? unstamped.stamped(
                            (unstamped.stamp().history().revisions() == 0 ? stamp.keeping(HistoryLimits.NOTHING) : stamp)
                                    .causedBy(storesCauses ? unstamped.cause() : null))
                    : command;
            Outcome outcome = state.apply(++index, CommandCodec.encode(stamped));
            tellOf(state::publish);
            return outcome;
        });
    }

    @Override
    public CompletionStage<PublishedState> readLinearizable(long timeoutMillis) {
        linearizableReads++;
        return answer(state::published);
    }

    @Override
    public CompletionStage<PublishedState> awaitRevision(long revision, long timeoutMillis) {
        if (state.published().revision() >= revision) {
            return CompletableFuture.completedFuture(state.published());
        }
        CompletableFuture<PublishedState> reached = new CompletableFuture<>();
        listeners.add(() -> {
            if (state.published().revision() >= revision) {
                reached.complete(state.published());
            }
        });
        return reached;
    }

    @Override
    public PublishedState state() {
        return state.published();
    }

    @Override
    public int stops() {
        return 0;
    }

    @Override
    public NodeClock clock() {
        return new NodeClock(() -> clock.getAsLong(), System::currentTimeMillis, () -> leaderMillis, () -> knowsLogTime);
    }

    @Override
    public MemberStatus status() {
        Membership membership = Membership.BLANK.atFeatureLevel(FeatureLevel.NEWEST);
        NodeIdentity self = new NodeIdentity(new NodeId("a"), new StorageId(1, 1), clusterId);
        return new MemberStatus(self, Role.LEADER, 1, self.nodeId(), index, index, index, 0, state.published().revision(), 0,
                membership, 0, membership, 0, false, new TreeMap<>(), new TreeMap<>(), new TreeSet<>(), new TreeMap<>(),
                new TreeMap<>(), true, true, false, null, null);
    }

    @Override
    public <R extends PeerResponse> CompletionStage<R> askLeader(PeerRequest.ToLeader<R> request, OnHungDisk onHungDisk) {
        throw new AssertionError("a write asks the leader for " + request);
    }

    @Override
    public void addListener(NodeListener listener) {
        listeners.add(() -> listener.stateChanged(state.published(), state.published()));
    }

    private void tellOf(Runnable publication) {
        long before = state.published().revision();
        publication.run();
        if (state.published().revision() != before) {
            listeners.forEach(Runnable::run);
        }
    }

    private <T> CompletionStage<T> answer(Supplier<T> answer) {
        CompletableFuture<T> stage = new CompletableFuture<>();
        RequestFailure kind = failure;
        Runnable deliver = () -> {
            if (kind != null) {
                stage.completeExceptionally(new RequestFailedException(kind, "told by the test"));
            } else {
                stage.complete(answer.get());
            }
        };
        if (holding) {
            held.add(deliver);
        } else {
            deliver.run();
        }
        return stage;
    }
}
