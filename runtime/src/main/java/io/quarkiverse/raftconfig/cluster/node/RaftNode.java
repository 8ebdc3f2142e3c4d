package io.quarkiverse.raftconfig.cluster.node;

import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ask.ConnectedFollowers;
import io.quarkiverse.raftconfig.cluster.ask.KnownApplications;
import io.quarkiverse.raftconfig.cluster.ask.MemberMessenger;
import io.quarkiverse.raftconfig.cluster.ask.QueryableApplication;
import io.quarkiverse.raftconfig.cluster.ask.RunningApplications;
import io.quarkiverse.raftconfig.cluster.ask.model.BuildConstraints;
import io.quarkiverse.raftconfig.cluster.ask.model.InstanceStart;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrame;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrameCodec;
import io.quarkiverse.raftconfig.cluster.follow.FeedRequest;
import io.quarkiverse.raftconfig.cluster.follow.FeedResponse;
import io.quarkiverse.raftconfig.cluster.node.host.ListenerNotifier;
import io.quarkiverse.raftconfig.cluster.node.request.NodeRequests;
import io.quarkiverse.raftconfig.cluster.node.snapshot.NodeSnapshots;
import io.quarkiverse.raftconfig.cluster.node.trial.CoordinatedTrial;
import io.quarkiverse.raftconfig.cluster.node.trial.DownstreamNodes;
import io.quarkiverse.raftconfig.cluster.node.trial.PastTrials;
import io.quarkiverse.raftconfig.cluster.node.trial.TrialParticipantHost;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.properties.state.Command;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.Features;
import io.quarkiverse.raftconfig.properties.state.Outcome;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.Recovered;

/** Runs the algorithm as a member. It passes each call from the caller's thread to the parts of {@link NodeLifecycle}. */
public final class RaftNode implements MemberNode {
    private final NodeEventLoop loop;
    private final ConfigState state;
    private final ListenerNotifier notifier;
    private final NodeLifecycle lifecycle;
    private final NodeRequests requests;
    private final WorkTimeMetrics times;
    private final Executor workers;
    private final int inFlightMax;
    private final Semaphore writes;
    private final Semaphore reads;
    private final Semaphore checks;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final MemberMessenger messenger = this::askAboutFollowers;
    private final RunningApplications applications;
    private final TrialParticipantHost participant;
    private final DownstreamNodes below;
    private volatile ConnectedFollowers followers = ConnectedFollowers.NONE;

    /**
     * The ports of a node. It closes store, transport and executors when its start fails, and when it is stopped. The caller
     * ends the loop, after {@link #stop}.
     */
    public record Ports(NodeEventLoop loop, NodeExecutors executors, RaftStore store, PeerTransport transport,
            WorkTimeMetrics times) {
    }

    private RaftNode(NodeSettings settings, Ports ports, RandomGenerator random) {
        this.loop = ports.loop();
        this.times = ports.times();
        this.workers = loop.retrying(ports.executors().workers());
        Recovered recovered = ports.store().recovered();
        this.state = NodeSnapshots.stateAtStart(ports.store(), recovered);
        this.notifier = new ListenerNotifier(ports.executors().notifier(), ports.store().identity().nodeId());
        this.lifecycle = new NodeLifecycle(settings, ports, random, recovered, state, notifier);
        refuseForbiddenPeers(settings, lifecycle.status());
        this.requests = lifecycle.requests;
        this.below = new DownstreamNodes(messenger, this::followers, () -> status().leader(), loop.limits());
        this.applications = new RunningApplications(messenger, this::askForCheck, this::followers, loop,
                settings.ownerCheckMillis());
        this.participant = new TrialParticipantHost(status().identity().nodeId().value(), status().identity().storageId().low(),
                loop);
        requests.memberQueries().answerForFollowers(this::answerAboutFollowers, connected -> {
            applications.connected(connected, member -> ports.transport().featureLevel(member) >= Features.EARLY_ANNOUNCEMENTS);
            below.connected(connected);
        });
        this.inFlightMax = settings.inFlightMax();
        this.writes = new Semaphore(inFlightMax);
        this.reads = new Semaphore(inFlightMax);
        this.checks = new Semaphore(inFlightMax);
    }

    private static void refuseForbiddenPeers(NodeSettings settings, MemberStatus status) {
        if (!settings.membership().peersAllowed() && !status.peers().isEmpty()) {
            throw new PeersNotAllowedException(status.peers().keySet());
        }
    }

    /**
     * Reads the store, on the calling thread, and begins to participate. On return {@link #state} shows the last known state;
     * {@link #firstState} completes when there is one, or fails if the start fails after this.
     *
     * @param random draws election timeouts, and the id of a new cluster
     * @throws StoreDamagedException if the store is damaged
     * @throws PeersNotAllowedException if the store has a cluster of several nodes, and the settings allow none
     */
    public static RaftNode start(NodeSettings settings, Ports ports, RandomGenerator random) {
        RaftNode node;
        try {
            node = new RaftNode(settings, ports, random);
        } catch (RuntimeException e) {
            FailedStartCleanup cleanup = new FailedStartCleanup();
            cleanup.add(ports.executors().close());
            cleanup.add(ports.store()::close);
            cleanup.add(() -> ports.loop().execute(ports.transport()::stop));
            cleanup.runAfter(e);
            throw e;
        }
        node.loop.execute(node.lifecycle::begin);
        return node;
    }

    @Override
    public CompletionStage<Void> firstState() {
        return lifecycle.progress.firstState();
    }

    @Override
    public CompletionStage<Void> caughtUp() {
        return lifecycle.progress.caughtUp();
    }

    @Override
    public CompletionStage<Outcome> propose(Command command, long timeoutMillis) {
        return propose(command, timeoutMillis, OnHungDisk.WAIT);
    }

    @Override
    public CompletionStage<Outcome> propose(Command command, long timeoutMillis, OnHungDisk onHungDisk) {
        return times
                .write(span -> begin(writes, timeoutMillis, deadline -> requests.write(command, span, deadline, onHungDisk)));
    }

    @Override
    public CompletionStage<PublishedState> readLinearizable(long timeoutMillis) {
        return readLinearizable(timeoutMillis, OnHungDisk.WAIT);
    }

    @Override
    public CompletionStage<PublishedState> readLinearizable(long timeoutMillis, OnHungDisk onHungDisk) {
        return times.read(() -> begin(reads, timeoutMillis, deadline -> requests.read(deadline, onHungDisk)));
    }

    @Override
    public CompletionStage<MemberStatus> confirmedStatus(long timeoutMillis) {
        // The loop writes the status at the end of each step.
        return readLinearizable(timeoutMillis, OnHungDisk.GIVE_UP).thenApplyAsync(state -> status(), loop::execute);
    }

    @Override
    public CompletionStage<PublishedState> awaitRevision(long revision, long timeoutMillis) {
        return awaitRevision(revision, timeoutMillis, OnHungDisk.WAIT);
    }

    @Override
    public CompletionStage<PublishedState> awaitRevision(long revision, long timeoutMillis, OnHungDisk onHungDisk) {
        PublishedState now = state();
        if (now.revision() >= revision) {
            return CompletableFuture.completedFuture(now);
        }
        return begin(reads, timeoutMillis, deadline -> requests.awaitRevision(revision, deadline, onHungDisk));
    }

    @Override
    public CompletionStage<SortedMap<NodeId, List<RejectedValues>>> awaitOnMembers(long revision, long timeoutMillis) {
        return begin(reads, timeoutMillis, deadline -> requests.memberQueries().awaitOnMembers(revision, deadline));
    }

    @Override
    public <R extends PeerResponse> CompletionStage<R> askLeader(PeerRequest.ToLeader<R> request, OnHungDisk onHungDisk) {
        return begin(writes, request.timeoutMillis(), deadline -> requests.askLeader(request, deadline, onHungDisk));
    }

    @Override
    public CompletionStage<Void> delayStop(long timeoutMillis) {
        return lifecycle.stopDelay.begin(timeoutMillis);
    }

    /** Degrades this node, because its store has failed outside of a write. From any thread. */
    public void storeFailed(Throwable cause) {
        NodeEventLoop.unlessStopped(() -> loop.execute(() -> lifecycle.storeFailed(cause)));
    }

    @Override
    public CompletionStage<Position> takeSnapshot(long timeoutMillis) {
        return begin(writes, timeoutMillis, lifecycle::takeSnapshot);
    }

    @Override
    public void answerPeers(Function<PeerRequest.ToApplication, CompletionStage<Bytes>> application) {
        requests.memberQueries().answerWith(application);
    }

    @Override
    public CompletionStage<Bytes> askApplication(NodeId node, PeerRequest.ToApplication question) {
        return begin(reads, question.timeoutMillis(), deadline -> requests.memberQueries().askApplication(node, question));
    }

    @Override
    public PublishedState state() {
        return state.published();
    }

    @Override
    public long logMillis() {
        return lifecycle.logMillis();
    }

    @Override
    public boolean knowsLogTime() {
        return lifecycle.knowsLogTime();
    }

    @Override
    public long wallClockMillis() {
        return loop.wallClockMillis();
    }

    @Override
    public int stops() {
        return lifecycle.stops();
    }

    @Override
    public long nowMillis() {
        return loop.nowMillis();
    }

    @Override
    public Executor workers() {
        return workers;
    }

    @Override
    public Executor retrying(Executor threads) {
        return loop.retrying(threads);
    }

    @Override
    public TimeLimits limits() {
        return loop.limits();
    }

    @Override
    public MemberStatus status() {
        return lifecycle.status();
    }

    @Override
    public ConnectedFollowers followers() {
        return followers;
    }

    @Override
    public CompletionStage<FeedResponse.Awaited> awaitOnFollowers(long revision, long timeoutMillis) {
        return followers.await(revision, timeoutMillis).thenCombine(
                messenger.ask(member -> true, new FeedRequest.Await(revision), timeoutMillis),
                (awaited, responses) -> responses.stream().filter(FeedResponse.Awaited.class::isInstance)
                        .map(FeedResponse.Awaited.class::cast)
                        .reduce(awaited, FeedResponse.Awaited::and));
    }

    private CompletionStage<List<Bytes>> askAboutFollowers(Predicate<NodeId> members, Bytes message, long timeoutMillis) {
        return begin(reads, timeoutMillis,
                deadline -> requests.memberQueries().askAboutFollowers(members, message, deadline));
    }

    private CompletionStage<List<Bytes>> askForCheck(Predicate<NodeId> members, Bytes message, long timeoutMillis) {
        return begin(checks, timeoutMillis, deadline -> requests.memberQueries().askAboutFollowers(members, message, deadline));
    }

    private CompletionStage<Bytes> answerAboutFollowers(NodeId from, Bytes message) {
        FeedFrame frame = FeedFrameCodec.decode(message);
        CompletionStage<? extends FeedResponse> response;
        if (frame instanceof FeedFrame.Builds report) {
            applications.announced(from, report);
            return CompletableFuture.completedFuture(message);
        } else if (frame instanceof FeedFrame.Starts starts) {
            var unused = applications.starts().add(starts.others());
            return CompletableFuture.completedFuture(FeedFrameCodec.encode(FeedFrame.Starts.EMPTY));
        } else if (frame instanceof FeedFrame.Census) {
            return applications.census().thenApply(FeedFrameCodec::encode);
        } else if (frame instanceof FeedFrame.Try request) {
            return CompletableFuture.completedFuture(FeedFrameCodec.encode(participant.onTry(request, followers)));
        } else if (frame instanceof FeedFrame.Ask ask && ask.request() instanceof FeedRequest.Await await) {
            response = followers.await(await.revision(), FeedRequest.Await.shorter(ask.timeoutMillis()));
        } else if (frame instanceof FeedFrame.Ask ask && ask.request() instanceof FeedRequest.Check check) {
            response = applications.answer(check, ask.timeoutMillis());
        } else {
            return CompletableFuture.failedFuture(new RequestFailedException(RequestFailure.CONFLICT,
                    "this version does not know the question"));
        }
        return response.thenApply(it -> FeedFrameCodec.encode(new FeedFrame.Answer(0, it)));
    }

    @Override
    public KnownApplications knownApplications() {
        return applications;
    }

    @Override
    public RunningApplications applications() {
        return applications;
    }

    @Override
    public void runs(QueryableApplication application) {
        participant.runs(application);
        applications.runs(application);
        requests.memberQueries().catchUpWith(application::catchUpWith);
    }

    @Override
    public void reportConstraints(BuildConstraints buildConstraints) {
        applications.reportConstraints(buildConstraints);
    }

    @Override
    public CompletionStage<Void> reportStart(InstanceStart start) {
        return applications.starts().add(List.of(start));
    }

    @Override
    public CoordinatedTrial startTrial(CoordinatedTrial.Values values) {
        return new CoordinatedTrial(loop, participant, below, ThreadLocalRandom.current().nextLong(),
                applications::expectedBuilds, values);
    }

    @Override
    public PastTrials pastTrials() {
        return participant;
    }

    /** @param own the followers of this member only */
    public void serves(ConnectedFollowers own) {
        applications.expectFollowers(caughtUp().thenApply(done -> state().visible().profiles()));
        followers = own;
        own.onNewBuilds(applications::announce);
        own.onStarts(starts -> {
            var unused = applications.starts().add(starts);
        });
    }

    @Override
    public int writesInProgress() {
        return inFlightMax - writes.availablePermits();
    }

    @Override
    public int readsInProgress() {
        return inFlightMax - reads.availablePermits();
    }

    @Override
    public void addListener(NodeListener listener) {
        notifier.add(listener);
    }

    @Override
    public CompletionStage<Void> stop(long timeoutMillis) {
        loop.execute(() -> lifecycle.stop(timeoutMillis, stopped));
        return stopped;
    }

    NodeLifecycle lifecycle() {
        return lifecycle;
    }

    /**
     * The limit is checked on the caller's thread: so no more requests than this ever wait for the loop.
     *
     * @param call gets the deadline, on the loop
     */
    private <T> CompletionStage<T> begin(Semaphore permits, long timeoutMillis, LongFunction<CompletionStage<T>> call) {
        if (stopped.isDone()) {
            return CompletableFuture.failedFuture(
                    new RequestFailedException(RequestFailure.NO_LEADER, "this node has stopped"));
        }
        if (!permits.tryAcquire()) {
            return CompletableFuture.failedFuture(new RequestFailedException(RequestFailure.TOO_MANY_REQUESTS,
                    "too many requests are in progress on this node: try again later, or through another node"));
        }
        return CompletableFuture.completedFuture(loop.nowMillis() + timeoutMillis)
                .thenComposeAsync(call::apply, lifecycle.inbox::add)
                .whenComplete((done, failure) -> permits.release());
    }
}
