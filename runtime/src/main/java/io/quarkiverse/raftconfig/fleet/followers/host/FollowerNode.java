package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.node.NodeClock;
import io.quarkiverse.raftconfig.cluster.node.host.ListenerNotifier;
import io.quarkiverse.raftconfig.cluster.node.host.RequestDeadlines;
import io.quarkiverse.raftconfig.cluster.node.host.ReschedulableTimer;
import io.quarkiverse.raftconfig.cluster.node.host.StateAwaiter;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.checks.ConnectedFollowers;
import io.quarkiverse.raftconfig.fleet.checks.KnownApplications;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.RunningApplications;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedReader;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.StaleReader;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.TokenAuthority;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowInput;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowSettings;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowerProtocol;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport;
import io.quarkiverse.raftconfig.fleet.followers.ports.FollowerStatus;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;
import io.quarkiverse.raftconfig.fleet.restarts.host.RollCalls;
import io.quarkiverse.raftconfig.fleet.trials.host.PastTrials;
import io.quarkiverse.raftconfig.fleet.trials.host.TrialParticipantHost;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.OutcomeCodec;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Leadership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.StorageId;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;

/**
 * The node of an application that follows a cluster: it has the state, and no part in the algorithm. Writes and linearizable
 * reads go to a member, which also asks the other applications about a write.
 */
public final class FollowerNode implements Node, Fleet {

    private static final PublishedState EMPTY = new ConfigState().published();
    private static final FeedResponse.Awaited BEHIND = new FeedResponse.Awaited(1, 1, 0);
    private static final String STOPPED = "this node has stopped";
    /** The builds that followers announce within this time are passed on in one step. */
    private static final long ANNOUNCE_MILLIS = 50;

    private final NodeIdentity unaffiliated;
    private final Ports ports;
    private final @Nullable TokenScope scope;
    private final NodeEventLoop loop;
    private final FeedProtocol feedProtocol;
    private final FeedServer server;
    private final SourceConnections sources;
    private final FollowerLog log;
    private final ListenerNotifier notifier;
    private final RequestDeadlines deadlines;
    private final StateAwaiter awaiter;
    private final ReschedulableTimer wake;
    private final FeedRequestSender requests;
    private final TrialParticipantHost participant;
    private final CompletableFuture<Void> firstState = new CompletableFuture<>();
    private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    private final CompletableFuture<Void> connected = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final long startedAtMillis;
    private @Nullable FollowerProtocol followerProtocol;
    private @Nullable QueryableApplication application;
    private @Nullable BuildConstraints buildConstraints;
    /** Whether the protocol has taken changes that this node does not show yet. */
    private boolean isStepDue;
    private volatile @Nullable FeedStatus feedStatus;
    private volatile boolean hasStandby;
    private volatile boolean stopping;

    /** The ports of a follower. It closes executors and transport when it is stopped. */
    public record Ports(NodeEventLoop loop, NodeExecutors executors, FeedTransport transport, Keeper keeper,
            WorkTimeMetrics times) {
    }

    /** Keeps the state for the next start. Called on the loop. */
    public interface Keeper {
        Keeper NONE = new Keeper() {
        };

        default void changed(FeedStatus now) {
        }

        /** The last call. The executors still accept tasks. */
        default void stop(FeedStatus last) {
        }
    }

    /** For a node that neither has nor serves tokens for one application. */
    public FollowerNode(NodeId self, Ports ports, int followersMax, RandomGenerator random) {
        this(self, ports, followersMax, null, null, random);
    }

    /**
     * @param followersMax how many followers this node serves directly; 0 for none
     * @param tokens null unless these may have tokens for one application
     * @param scope of the token of this node; null unless it is for one application
     */
    public FollowerNode(NodeId self, Ports ports, int followersMax, @Nullable TokenAuthority tokens, @Nullable TokenScope scope,
            RandomGenerator random) {
        this.scope = scope;
        this.unaffiliated = new NodeIdentity(self, new StorageId(random.nextLong(), random.nextLong()), null);
        this.ports = ports;
        this.loop = ports.loop();
        this.startedAtMillis = loop.nowMillis();
        this.feedProtocol = new FeedProtocol(followersMax, tokens);
        this.server = new FeedServer(loop, feedProtocol, this::forward);
        this.sources = new SourceConnections(loop, ports.transport(), this::fromSource, this::asked);
        this.log = new FollowerLog(self.value(), sources);
        this.requests = new FeedRequestSender(loop, this::step);
        this.participant = new TrialParticipantHost(self.value(), unaffiliated.storageId().low(), loop);
        this.notifier = new ListenerNotifier(ports.executors().notifier(), self);
        this.deadlines = new RequestDeadlines(loop);
        this.awaiter = new StateAwaiter(deadlines);
        this.wake = new ReschedulableTimer(loop, () -> step(new FollowInput.TimePassed()));
    }

    /**
     * Begins to follow. Called once, from any thread.
     *
     * @param kept the state of an earlier start, which is shown until there is a newer one; null for none
     * @param addresses of the nodes to follow
     * @param host at which followers reach this node; null if it serves none
     */
    public void start(@Nullable FeedStatus kept, List<String> addresses, @Nullable String host, RandomGenerator random) {
        loop.execute(() -> {
            if (host == null) {
                follow(kept, FollowSettings.of(addresses, null), random);
                return;
            }
            ports.transport().open(server::accept).whenComplete((port, failure) -> {
                if (failure == null) {
                    follow(kept, FollowSettings.of(addresses, new HostAndPort(host, port).toString()), random);
                } else {
                    firstState.completeExceptionally(failure);
                    caughtUp.completeExceptionally(failure);
                }
            });
        });
    }

    private void follow(@Nullable FeedStatus kept, FollowSettings settings, RandomGenerator random) {
        if (kept != null) {
            feedProtocol.publish(kept);
            show(kept);
        }
        sources.beginWith(settings.addresses());
        followerProtocol = new FollowerProtocol(settings, feedProtocol, random);
        // The members expect a build that moves for only a second.
        server.onAnnouncement(() -> wake.setToEarlierOf(loop.nowMillis() + ANNOUNCE_MILLIS));
        requests.begin();
        announce();
    }

    private void announce() {
        step(application == null ? new FollowInput.TimePassed()
                : new FollowInput.ApplicationRuns(application.build(), buildConstraints));
    }

    /** The changes that arrive together share one step, and one notification. */
    private void fromSource(FollowInput input) {
        if (followerProtocol != null && !stopping && input instanceof FollowInput.Received received
                && received.frame() instanceof FeedFrame.Part) {
            followerProtocol.take(loop.nowMillis(), input);
            if (!isStepDue) {
                isStepDue = true;
                loop.execute(this::stepIfDue);
            }
        } else {
            step(input);
        }
    }

    private void stepIfDue() {
        if (isStepDue) {
            step(new FollowInput.TimePassed());
        }
    }

    private void step(FollowInput input) {
        FollowerProtocol current = followerProtocol;
        if (current == null || stopping) {
            return;
        }
        isStepDue = false;
        FollowEffects effects = current.step(loop.nowMillis(), input);
        sources.carryOut(effects);
        hasStandby = current.hasStandby();
        FeedStatus now = current.feedStatus();
        if (now != null) {
            show(now);
        }
        awaiter.checkConditions();
        log.update(loop.nowMillis(), now, current.hasSource());
        if (sources.isWithdrawn()) {
            firstState.completeExceptionally(new IllegalStateException(SourceConnections.WITHDRAWN));
            caughtUp.completeExceptionally(new IllegalStateException(SourceConnections.WITHDRAWN));
        }
        for (FollowEffects.Answered answer : effects.answers()) {
            if (!requests.answered(answer)) {
                server.answer(answer.returnAddress(), answer.response());
            }
        }
        wake.setTo(effects.wakeAtMillis());
        server.serveLinks();
    }

    /** Without a source, this node would not learn that a token is withdrawn. So it does not queue writes made with a token. */
    private void forward(FeedLink link, FollowInput.Ask ask) {
        boolean hasSource = followerProtocol != null && followerProtocol.hasSource();
        if (link.tokenKey() != null && !hasSource && ask.request() instanceof FeedRequest.Write write) {
            server.answer(ask.returnAddress(), new FeedResponse.Failed(
                    write.isCopy() ? FeedResponse.FailureCause.OUTCOME_UNKNOWN : FeedResponse.FailureCause.UNAVAILABLE,
                    "the node that this one follows has lost the store"));
        } else {
            step(ask);
        }
    }

    /** The source asks about new values, or has them tried, by this application and by those that follow this node. */
    private void asked(Consumer<FeedFrame> source, FeedFrame frame) {
        stepIfDue();
        if (frame instanceof FeedFrame.Try request) {
            step(new FollowInput.TrialInProgress());
            source.accept(participant.onTry(request, server));
        } else if (frame instanceof FeedFrame.Ask ask) {
            respond(source, ask);
        }
    }

    private void respond(Consumer<FeedFrame> source, FeedFrame.Ask ask) {
        switch (ask.request()) {
            case FeedRequest.Check check ->
                answer(source, ask, RunningApplications.answer(application, server, check, ask.timeoutMillis()));
            case FeedRequest.RollCall call ->
                answer(source, ask, RollCalls.ofNode(application, server, call, ask.timeoutMillis()));
            case FeedRequest.Await(long revision) -> {
                long timeoutMillis = FeedRequest.Await.shorter(ask.timeoutMillis());
                answer(source, ask, awaitHere(revision, timeoutMillis)
                        .thenCombine(server.await(revision, timeoutMillis), FeedResponse.Awaited::and));
            }
            case FeedRequest.Write _,FeedRequest.Read _ -> {
                // Only a follower asks these.
            }
        }
    }

    private void answer(Consumer<FeedFrame> source, FeedFrame.Ask ask, CompletionStage<? extends FeedResponse> response) {
        response.thenAcceptAsync(it -> source.accept(new FeedFrame.Answer(ask.id(), it)), loop::execute);
    }

    /** Completes when the application on this node uses {@code revision} or has failed to, or at the timeout. */
    private CompletionStage<FeedResponse.Awaited> awaitHere(long revision, long timeoutMillis) {
        QueryableApplication here = application;
        long deadlineMillis = loop.nowMillis() + timeoutMillis;
        CompletableFuture<FeedResponse.Awaited> result = awaiter
                .until(() -> followerProtocol != null && followerProtocol.isRevisionTrusted(), deadlineMillis)
                .thenCompose(reason -> reason != null ? CompletableFuture.failedFuture(new TimeoutException(reason))
                        : untilRevision(revision, deadlineMillis - loop.nowMillis()))
                .thenCompose(state -> here == null ? CompletableFuture.completedFuture(List.<StaleReader> of())
                        : staleReaders(here, revision))
                .handle((stale, failure) -> failure != null ? BEHIND
                        : new FeedResponse.Awaited(1, stale.isEmpty() ? 0 : 1, 0, stale))
                .toCompletableFuture();
        NodeEventLoop.Timer timer = loop.schedule(timeoutMillis, () -> result.complete(BEHIND));
        return result.whenComplete((awaited, failure) -> timer.cancel());
    }

    private CompletableFuture<List<StaleReader>> staleReaders(QueryableApplication here, long revision) {
        return here.catchUpWith(revision).thenApply(rejected -> rejected.stream()
                .map(it -> new StaleReader(unaffiliated.nodeId().value(), here.build().application(),
                        new FailedReader(it.place(), it.reason()), List.copyOf(it.names())))
                .toList());
    }

    @Override
    public void runs(QueryableApplication application) {
        participant.runs(application);
        loop.execute(() -> {
            this.application = application;
            announce();
        });
    }

    @Override
    public void reportConstraints(BuildConstraints own) {
        loop.execute(() -> {
            buildConstraints = own;
            announce();
        });
    }

    @Override
    public CompletionStage<Void> reportStart(InstanceStart start) {
        return CompletableFuture.runAsync(() -> step(new FollowInput.StartChanged(start)), loop::execute);
    }

    /** Reports to the members whether the application needs a restart, and which beans have failed. */
    public void reportCondition(BuildInstances condition) {
        loop.execute(() -> step(new FollowInput.ConditionChanged(condition)));
    }

    private void show(FeedStatus now) {
        boolean isFirst = feedStatus == null;
        PublishedState before = state();
        PublishedState state = now.state();
        feedStatus = now;
        awaiter.published(state.lastApplied(), state.revision());
        // The holder of a token also gets the numbers of revisions that have nothing for it.
        if (isFirst || !state.isUnchangedSince(before.revision()) || before.repairs() != state.repairs()) {
            notifier.stateChanged(before, state);
            if (followerProtocol != null) {
                ports.keeper().changed(now);
            }
        }
        // Before firstState, because the start continues as soon as that completes, and logs whether it is connected.
        if (followerProtocol != null && followerProtocol.hasSource() && isCurrent(now)) {
            connected.complete(null);
        }
        firstState.complete(null);
        if (isCurrent(now)) {
            caughtUp.complete(null);
        }
    }

    /** Whether a member has confirmed lately that this is the current state. */
    private boolean isCurrent(FeedStatus status) {
        return loop.nowMillis() - status.confirmedAtMillis() <= FeedTiming.AGE_MILLIS_MAX;
    }

    /** As {@link FollowerStatus#ageMillis}. */
    public long ageMillis() {
        FeedStatus now = feedStatus;
        return Math.max(0, loop.nowMillis() - (now == null ? startedAtMillis : now.confirmedAtMillis()));
    }

    /** As {@link FollowerProtocol#hasStandby}. */
    public boolean hasStandby() {
        return hasStandby;
    }

    /** Completes when this node first follows a source that has the current values. A kept state is not enough. */
    public CompletionStage<Void> connected() {
        return connected;
    }

    /** Completes when a source has accepted this node, or no address could be reached. Fails if the store lacks its token. */
    public CompletionStage<Void> firstAnswer() {
        return sources.firstAnswer;
    }

    /**
     * Whether something has answered at an address, but can't be followed. Then the settings are wrong.
     */
    public boolean isRejected() {
        return sources.isRejected();
    }

    /** Whether this node has looked for confirmed values for as long as a start should take, with the right credentials. */
    public boolean hasWaitedEnough() {
        return loop.nowMillis() - startedAtMillis >= FeedTiming.START_MILLIS && !isRejected();
    }

    @Override
    public ConnectedFollowers followers() {
        return server;
    }

    @Override
    public CompletionStage<FeedResponse.Awaited> awaitOnFollowers(long revision, long timeoutMillis) {
        return requests.ask(new FeedRequest.Await(revision), timeoutMillis, FeedResponse.Awaited.class)
                .exceptionallyCompose(failure -> server.await(revision, 0));
    }

    @Override
    public CompletionStage<Void> firstState() {
        return firstState;
    }

    @Override
    public CompletionStage<Void> caughtUp() {
        return caughtUp;
    }

    @Override
    public CompletionStage<Outcome> propose(Command command, long timeoutMillis) {
        return propose(command, false, FeedRequest.Write.NOT_CHECKED, timeoutMillis, checkResults -> {
        });
    }

    /**
     * @param isRehearsed as in {@link FeedRequest.Write}
     * @param checkedRevision as in {@link FeedRequest.Write}
     * @param checkResults gets those of the applications that the member has asked
     */
    public CompletionStage<Outcome> propose(Command command, boolean isRehearsed, long checkedRevision, long timeoutMillis,
            Consumer<CombinedCheckResults> checkResults) {
        FeedStatus now = feedStatus;
        if (!(command instanceof StampedCommand write)) {
            return CompletableFuture
                    .failedFuture(RejectedWrite.byMember("this node is a follower: send the request to a member"));
        } else if (now == null) {
            return CompletableFuture.failedFuture(
                    new RequestFailedException(RequestFailure.NO_LEADER, "this follower has not reached a member yet"));
        }
        Command named = write.named(unaffiliated.nodeId().value() + FeedRequest.Write.NAME_END + write.by());
        FeedRequest request = new FeedRequest.Write(now.cluster(), Bytes.wrap(CommandCodec.encode(named)), false, isRehearsed,
                checkedRevision);
        return ports.times()
                .write(span -> requests.ask(request, timeoutMillis, FeedResponse.Written.class).thenApply(written -> {
                    checkResults.accept(written.checkResults());
                    return OutcomeCodec.decode(written.outcome().toArray());
                }));
    }

    @Override
    public CompletionStage<PublishedState> readLinearizable(long timeoutMillis) {
        return read(new FeedRequest.Read(null), timeoutMillis, checkResults -> {
        });
    }

    /**
     * As {@link #readLinearizable}, for a dry run of {@code write}. Members accept only some writes of a follower, so this also
     * fails with the {@link RejectedWrite} that {@link #propose} would get.
     *
     * @param checkResults gets those of the applications that the member has asked
     */
    public CompletionStage<PublishedState> readForDryRun(StampedCommand write, boolean isRehearsed, long timeoutMillis,
            Consumer<CombinedCheckResults> checkResults) {
        // Members accept only writes that can be repeated.
        StampedCommand sent = write.idempotencyKey() == null ? new SessionCommand(0, 0, 0, write) : write;
        return read(new FeedRequest.Read(Bytes.wrap(CommandCodec.encode(sent)), isRehearsed), timeoutMillis, checkResults);
    }

    private CompletionStage<PublishedState> read(FeedRequest.Read request, long timeoutMillis,
            Consumer<CombinedCheckResults> checkResults) {
        return ports.times()
                .read(() -> requests.ask(request, timeoutMillis, FeedResponse.ReadAt.class)
                        .thenApply(read -> {
                            checkResults.accept(read.checkResults());
                            return state();
                        }));
    }

    @Override
    public CompletionStage<PublishedState> awaitRevision(long revision, long timeoutMillis) {
        if (scope != null && state().revision() < revision) {
            NodeEventLoop.unlessStopped(() -> loop.execute(() -> askForRevision(revision)));
        }
        return untilRevision(revision, timeoutMillis);
    }

    /** If the revision belongs to another application, a read returns its number sooner than the next sign of life. */
    private void askForRevision(long revision) {
        if (state().revision() < revision && requests.readsInProgress() == 0) {
            var _ = requests.ask(new FeedRequest.Read(null), FeedTiming.ALIVE_MILLIS, FeedResponse.ReadAt.class);
        }
    }

    private CompletionStage<PublishedState> untilRevision(long revision, long timeoutMillis) {
        return CompletableFuture.completedFuture(loop.nowMillis() + timeoutMillis)
                .thenComposeAsync(deadlineMillis -> awaiter.untilRevision(revision, deadlineMillis), loop::execute)
                .thenApply(reason -> {
                    if (reason != null) {
                        throw new RequestFailedException(RequestFailure.NO_LEADER,
                                "this follower did not receive revision " + revision + ": " + reason);
                    }
                    return state();
                });
    }

    @Override
    public @Nullable TokenScope scope() {
        return scope;
    }

    @Override
    public KnownApplications knownApplications() {
        return KnownApplications.NONE;
    }

    @Override
    public PastTrials pastTrials() {
        return PastTrials.NONE;
    }

    @Override
    public boolean isFollower() {
        return true;
    }

    @Override
    public PublishedState state() {
        FeedStatus now = feedStatus;
        return now == null ? EMPTY : now.state();
    }

    @Override
    public Node node() {
        return this;
    }

    @Override
    public NodeClock clock() {
        return new NodeClock(loop::nowMillis, loop::wallClockMillis,
                () -> Math.max(loop.wallClockMillis(), state().timeMillis()), () -> false);
    }

    @Override
    public Executor workers() {
        return loop.retrying(ports.executors().workers());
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
    public FollowerStatus status() {
        FeedStatus now = feedStatus;
        PublishedState state = state();
        ClusterId cluster = now == null ? null : now.cluster();
        NodeIdentity identity = new NodeIdentity(unaffiliated.nodeId(), unaffiliated.storageId(), cluster);
        FeedStatus confirmed = now != null && isCurrent(now) ? now : null;
        return new FollowerStatus(identity, confirmed == null ? Leadership.UNKNOWN : confirmed.leadership(),
                state.lastApplied(), state.revision(), now != null, confirmed != null, ageMillis(), isRejected(), stopping,
                now != null ? null : "the store" + sources.problem());
    }

    @Override
    public int writesInProgress() {
        return requests.writesInProgress();
    }

    @Override
    public int readsInProgress() {
        return requests.readsInProgress();
    }

    @Override
    public void addListener(NodeListener listener) {
        notifier.add(listener);
    }

    /**
     * Moves the followers of this node to other sources, unless it has none itself. Called before it stops, from any thread.
     *
     * @return completes after at most {@link FeedTiming#HAND_OVER_MILLIS_MAX}
     */
    public CompletionStage<Void> handOver() {
        if (stopping || server.links().isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.completedFuture(unaffiliated.nodeId().value())
                .thenComposeAsync(self -> followerProtocol != null && followerProtocol.hasSource()
                        ? server.handOver(self, ports.transport())
                                .thenRunAsync(() -> step(new FollowInput.HandedOver()), loop::execute)
                        : CompletableFuture.completedFuture(null), loop::execute);
    }

    @Override
    public CompletionStage<Void> stop(long timeoutMillis) {
        loop.execute(() -> {
            if (stopping) {
                return;
            }
            stopping = true;
            wake.cancel();
            server.stop();
            requests.stop(STOPPED);
            awaiter.endAll(STOPPED);
            FeedStatus last = feedStatus;
            if (last != null && followerProtocol != null) {
                ports.keeper().stop(last);
            }
            deadlines.cancel();
            firstState.completeExceptionally(new IllegalStateException(STOPPED));
            caughtUp.completeExceptionally(new IllegalStateException(STOPPED));
            ports.executors().close().run();
            ports.transport().close().whenComplete((done, failure) -> stopped.complete(null));
        });
        return stopped;
    }
}
