package io.quarkiverse.raftconfig.fleet;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.ports.MessageReceiver;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.fleet.checks.ConnectedFollowers;
import io.quarkiverse.raftconfig.fleet.checks.KnownApplications;
import io.quarkiverse.raftconfig.fleet.checks.MemberMessenger;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.RunningApplications;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.codec.FeedFrameCodec;
import io.quarkiverse.raftconfig.fleet.previous.AnyReleaseTransport;
import io.quarkiverse.raftconfig.fleet.restarts.host.RestartCoordinator;
import io.quarkiverse.raftconfig.fleet.restarts.host.RollCalls;
import io.quarkiverse.raftconfig.fleet.trials.host.CoordinatedTrial;
import io.quarkiverse.raftconfig.fleet.trials.host.DownstreamNodes;
import io.quarkiverse.raftconfig.fleet.trials.host.PastTrials;
import io.quarkiverse.raftconfig.fleet.trials.host.TrialParticipantHost;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.NodeId;

/** The fleet of a member. It exchanges {@link FeedFrame}s with the other members, as messages that their nodes don't know. */
public final class MemberFleet implements Fleet, MessageReceiver {
    private final RaftNode node;
    private final NodeEventLoop loop;
    private final MemberMessenger messenger;
    private final RunningApplications applications;
    private final TrialParticipantHost participant;
    private final DownstreamNodes below;
    private final RollCalls rollCalls;
    private final BackupOffers backupOffers;
    private volatile ConnectedFollowers followers = ConnectedFollowers.NONE;
    private volatile @Nullable QueryableApplication own;

    private MemberFleet(RaftNode node, NodeEventLoop loop, NodeSettings settings) {
        this.node = node;
        this.loop = loop;
        this.messenger = (members, message, timeoutMillis) -> node.send(members, message, false, timeoutMillis);
        MemberMessenger forChecks = (members, message, timeoutMillis) -> node.send(members, message, true, timeoutMillis);
        this.below = new DownstreamNodes(messenger, this::followers, () -> node.status().leader(), loop.limits());
        this.applications = new RunningApplications(messenger, forChecks, this::followers, loop, settings.ownerCheckMillis());
        NodeIdentity self = node.status().identity();
        this.participant = new TrialParticipantHost(self.nodeId().value(), self.storageId().low(), loop);
        this.rollCalls = new RollCalls(messenger, () -> own, this::followers, self.nodeId().value());
        this.backupOffers = new BackupOffers(node);
    }

    /** Starts a member with its fleet. {@link RaftNode#open} has the parameters and the exceptions. */
    public static MemberFleet start(NodeSettings settings, RaftNode.Ports ports, RandomGenerator random) {
        RaftNode node = RaftNode.open(settings, AnyReleaseTransport.around(ports), random);
        MemberFleet fleet = new MemberFleet(node, ports.loop(), settings);
        node.start(fleet);
        return fleet;
    }

    @Override
    public RaftNode node() {
        return node;
    }

    @Override
    public @Nullable TokenScope scope() {
        return null;
    }

    @Override
    public void connected(Set<NodeId> members) {
        applications.connected(members);
        below.connected(members);
    }

    @Override
    public CompletableFuture<List<RejectedValues>> catchUpWith(long revision) {
        QueryableApplication application = own;
        return application == null ? CompletableFuture.completedFuture(List.of()) : application.catchUpWith(revision);
    }

    @Override
    public CompletionStage<Bytes> answer(NodeId from, Bytes message) {
        return switch (FeedFrameCodec.decode(message)) {
            case FeedFrame.Builds report -> {
                applications.announced(from, report);
                yield CompletableFuture.completedFuture(message);
            }
            case FeedFrame.Starts starts -> {
                var _ = applications.starts().add(starts.others());
                yield CompletableFuture.completedFuture(FeedFrameCodec.encode(FeedFrame.Starts.EMPTY));
            }
            case FeedFrame.Logins logins -> {
                applications.logins().add(logins);
                yield CompletableFuture.completedFuture(Bytes.EMPTY);
            }
            case FeedFrame.BackupOffer offer -> CompletableFuture.completedFuture(backupOffers.answer(from, offer));
            case FeedFrame.Census _ -> applications.census().thenApply(FeedFrameCodec::encode);
            case FeedFrame.Try request ->
                CompletableFuture.completedFuture(FeedFrameCodec.encode(participant.onTry(request, followers)));
            case FeedFrame.Ask(_, long timeoutMillis, FeedRequest request) ->
                respond(request, timeoutMillis).thenApply(it -> FeedFrameCodec.encode(new FeedFrame.Answer(0, it)));
            case null, default -> unknownQuestion();
        };
    }

    private CompletionStage<? extends FeedResponse> respond(FeedRequest request, long timeoutMillis) {
        return switch (request) {
            case FeedRequest.Await(long revision) -> followers.await(revision, FeedRequest.Await.shorter(timeoutMillis));
            case FeedRequest.Check check -> applications.answer(check, timeoutMillis);
            case FeedRequest.RollCall call -> rollCalls.ofThisMember(call, timeoutMillis);
            case FeedRequest.Write _,FeedRequest.Read _ -> unknownQuestion();
        };
    }

    private static <T> CompletionStage<T> unknownQuestion() {
        return CompletableFuture
                .failedFuture(new RequestFailedException(RequestFailure.CONFLICT, "this version does not know the question"));
    }

    @Override
    public ConnectedFollowers followers() {
        return followers;
    }

    @Override
    public CompletionStage<FeedResponse.Awaited> awaitOnFollowers(long revision, long timeoutMillis) {
        return messenger.gather(followers.await(revision, timeoutMillis), member -> true, new FeedRequest.Await(revision),
                timeoutMillis, FeedResponse.Awaited.class, FeedResponse.Awaited::and);
    }

    @Override
    public KnownApplications knownApplications() {
        return applications;
    }

    /** The applications on all members and followers. */
    public RunningApplications applications() {
        return applications;
    }

    public BackupOffers backupOffers() {
        return backupOffers;
    }

    public RollCalls rollCalls() {
        return rollCalls;
    }

    public RestartCoordinator restarts() {
        return new RestartCoordinator(node, rollCalls, applications.starts());
    }

    @Override
    public void runs(QueryableApplication application) {
        participant.runs(application);
        applications.runs(application);
        own = application;
    }

    @Override
    public void reportConstraints(BuildConstraints buildConstraints) {
        applications.reportConstraints(buildConstraints);
    }

    @Override
    public CompletionStage<Void> reportStart(InstanceStart start) {
        return applications.starts().add(List.of(start));
    }

    /** Lets instances on all nodes try values before they are written. This member coordinates the trial. */
    public CoordinatedTrial startTrial(CoordinatedTrial.Values values) {
        return new CoordinatedTrial(loop, participant, below, ThreadLocalRandom.current().nextLong(),
                applications::expectedBuilds, values);
    }

    @Override
    public PastTrials pastTrials() {
        return participant;
    }

    /** @param direct the followers of this member only */
    public void serves(ConnectedFollowers direct) {
        applications.expectFollowers(node.caughtUp().thenApply(done -> node.state().visible().profiles()));
        followers = direct;
        direct.onNewBuilds(applications::announce);
        direct.onStarts(starts -> {
            var _ = applications.starts().add(starts);
        });
    }
}
