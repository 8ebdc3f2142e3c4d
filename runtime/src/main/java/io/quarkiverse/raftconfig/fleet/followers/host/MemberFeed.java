package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.node.host.ReschedulableTimer;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.ConnectedFollowers;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.followers.ClusterRevision;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.TokenAuthority;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowInput;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;
import io.quarkiverse.raftconfig.properties.command.OutcomeCodec;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Serves the followers of a member: shows them its state, and passes their requests to the cluster. It has a loop of its own,
 * so that followers delay no message of the algorithm.
 */
public final class MemberFeed {
    private final MemberFleet fleet;
    private final RaftNode node;
    private final NodeEventLoop loop;
    private final FeedTransport transport;
    private final FollowerWritePolicy writePolicy;
    private final FeedProtocol feedProtocol;
    private final FeedServer server;
    private final ReschedulableTimer tick;
    private final AtomicBoolean isPublishQueued = new AtomicBoolean();
    private long confirmedAtMillis;
    private volatile boolean closed;

    /**
     * @param loop which nothing else uses
     * @param followersMax how many followers are served directly
     * @param tokens null without {@code peer.secret}
     */
    public MemberFeed(MemberFleet fleet, NodeEventLoop loop, FeedTransport transport, FollowerWritePolicy writePolicy,
            int followersMax,
            @Nullable TokenAuthority tokens) {
        this.fleet = fleet;
        this.node = fleet.node();
        this.loop = loop;
        this.transport = transport;
        this.writePolicy = writePolicy;
        this.feedProtocol = new FeedProtocol(followersMax, tokens);
        this.server = new FeedServer(loop, feedProtocol, this::asked);
        this.tick = new ReschedulableTimer(loop, this::publish);
    }

    /**
     * Opens the port. Called once, from any thread.
     *
     * @return the port; fails with an exception whose message is for the operator
     */
    public CompletionStage<Integer> open() {
        node.addListener(new NodeListener() {
            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                publishSoon();
            }

            @Override
            public void leaderChanged(@Nullable NodeId leader, long term) {
                publishSoon();
            }
        });
        // Followers that wait for this member accept it only with a confirmed state.
        var _ = node.caughtUp().thenRun(() -> NodeEventLoop.unlessStopped(() -> loop.execute(() -> {
            if (!closed) {
                publish();
            }
        })));
        return CompletableFuture.runAsync(this::publish, loop::execute)
                .thenCompose(published -> transport.open(server::accept));
    }

    public ConnectedFollowers followers() {
        return server;
    }

    /** From any thread. One round over all followers covers all changes so far. */
    private void publishSoon() {
        if (!closed && !isPublishQueued.getAndSet(true)) {
            loop.execute(() -> {
                isPublishQueued.set(false);
                publishState(loop.nowMillis());
                server.serveLinks();
            });
        }
    }

    private void publish() {
        long now = loop.nowMillis();
        publishState(now);
        server.serveAll();
        tick.setTo(Math.min(now + FeedTiming.TICK_MILLIS, FeedTiming.nextWaveMillis(now)));
    }

    private void publishState(long now) {
        MemberStatus status = node.status();
        ClusterId cluster = status.identity().clusterId();
        if (status.caughtUp() && status.leader() != null && status.degraded() == null) {
            confirmedAtMillis = now;
        }
        if (cluster != null && status.hasState()) {
            PublishedState state = node.state();
            feedProtocol.publish(new FeedStatus(cluster, state, confirmedAtMillis, List.of(), formerClusters(state, cluster),
                    status.leadership()));
        }
    }

    /** Without the own one: a backup may have been restored into the cluster that it comes from. */
    private static List<ClusterId> formerClusters(PublishedState state, ClusterId own) {
        return state.formerClusters().ids().stream().map(ClusterId::parse).filter(it -> !it.equals(own)).toList();
    }

    private void asked(FeedLink link, FollowInput.Ask ask) {
        var _ = CompletableFuture.completedFuture(ask.request()).thenCompose(it -> response(link, it, ask.timeoutMillis()))
                .exceptionally(FeedFailures::toResponse).thenAcceptAsync(response -> {
                    server.answer(ask.returnAddress(), response);
                }, loop::execute);
    }

    private CompletionStage<FeedResponse> response(FeedLink link, FeedRequest request, long timeoutMillis) {
        return switch (request) {
            case FeedRequest.Write write -> write(link, write, timeoutMillis);
            case FeedRequest.Read read -> read(link, read, timeoutMillis);
            case FeedRequest.Await await -> fleet.awaitOnFollowers(await.revision(), FeedRequest.Await.shorter(timeoutMillis))
                    .thenApply(FeedResponse.Awaited::withoutPlaces);
            case FeedRequest.Check _,FeedRequest.RollCall _ ->
                throw new AssertionError("only a source asks this: " + request);
        };
    }

    private CompletionStage<FeedResponse> write(FeedLink link, FeedRequest.Write write, long timeoutMillis) {
        if (!write.cluster().equals(node.status().identity().clusterId())) {
            return CompletableFuture.completedFuture(new FeedResponse.Failed(FeedResponse.FailureCause.OUTCOME_UNKNOWN,
                    "the cluster was recovered or restored since this write began"));
        }
        FollowerWritePolicy.Purpose purpose = write.isCopy() ? FollowerWritePolicy.Purpose.COPY
                : FollowerWritePolicy.Purpose.WRITE;
        long deadlineMillis = loop.nowMillis() + timeoutMillis;
        long seen = node.state().revision();
        return writePolicy.accepted(link.name(), write.command().toArray(), purpose, write.isRehearsed(),
                write.checkedRevision(), timeoutMillis)
                .thenCompose(accepted -> node.propose(accepted.command(), accepted.inputs().at(seen),
                        Math.max(1, deadlineMillis - loop.nowMillis()), OnHungDisk.WAIT)
                        .thenApply(
                                outcome -> new FeedResponse.Written(clusterRevision(), Bytes.wrap(OutcomeCodec.encode(outcome)),
                                        accepted.checkResults())))
                .<FeedResponse> thenApply(written -> written).exceptionallyCompose(failure -> {
                    long leftMillis = deadlineMillis - loop.nowMillis();
                    // Another write has come first, so this one is checked again.
                    return RequestFailedException.is(failure, RequestFailure.CHECKS_OUTDATED) && leftMillis > 0
                            ? node.afterNextWrite(seen).thenComposeAsync(
                                    applied -> write(link, write, Math.max(1, deadlineMillis - loop.nowMillis())),
                                    loop::execute)
                            : CompletableFuture.failedFuture(failure);
                });
    }

    private CompletionStage<FeedResponse> read(FeedLink link, FeedRequest.Read read, long timeoutMillis) {
        CompletionStage<CombinedCheckResults> checked = read.command() == null
                ? CompletableFuture.completedFuture(CombinedCheckResults.NOT_ASKED)
                : writePolicy
                        .accepted(link.name(), read.command().toArray(), FollowerWritePolicy.Purpose.DRY_RUN,
                                read.isRehearsed(), FeedRequest.Write.NOT_CHECKED, timeoutMillis)
                        .thenApply(FollowerWritePolicy.Accepted::checkResults);
        return checked.thenCompose(checkResults -> node.readLinearizable(timeoutMillis)
                .thenApply(state -> new FeedResponse.ReadAt(clusterRevision(), checkResults)));
    }

    /** Where the state of this member is now: it shows what was written or read through it. */
    private ClusterRevision clusterRevision() {
        ClusterId cluster = node.status().identity().clusterId();
        if (cluster == null) {
            throw new IllegalStateException("a node without a cluster has answered");
        }
        return new ClusterRevision(cluster, node.state().revision());
    }

    /**
     * Moves the followers to other members, unless none is connected. Called before the member stops, from any thread.
     *
     * @return completes on the loop, after at most {@link FeedTiming#HAND_OVER_MILLIS_MAX}
     */
    public CompletionStage<Void> handOver() {
        MemberStatus status = node.status();
        if (closed || status.connected().isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.completedFuture(status.identity().nodeId().value())
                .thenComposeAsync(self -> server.handOver(self, transport), loop::execute);
    }

    /** Closes the port and all links. From any thread; completes on the loop. */
    public CompletionStage<Void> close() {
        closed = true;
        return CompletableFuture.supplyAsync(() -> {
            tick.cancel();
            server.stop();
            return transport.close();
        }, loop::execute).thenCompose(closing -> closing);
    }
}
