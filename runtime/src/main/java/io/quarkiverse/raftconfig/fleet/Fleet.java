package io.quarkiverse.raftconfig.fleet;

import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.fleet.checks.ConnectedFollowers;
import io.quarkiverse.raftconfig.fleet.checks.KnownApplications;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.trials.host.PastTrials;
import io.quarkiverse.raftconfig.properties.state.TokenScope;

/**
 * The running applications as one node sees them: its own, its followers, and what it knows of the others. It is a
 * {@link MemberFleet} or a {@code FollowerNode}. Its methods can be called from any thread and never block.
 */
public interface Fleet {
    Node node();

    /** Which properties this node gets, if it follows with a token for one application; null if it gets all. */
    @Nullable
    TokenScope scope();

    /** Sets the application on this node, which other nodes may ask from now on whether it can use new values. */
    void runs(QueryableApplication application);

    /** Announces what writes must know about the application on this node. Called before {@link #runs}, and after changes. */
    void reportConstraints(BuildConstraints buildConstraints);

    /**
     * Reports to the members the current outcome of the start of the application on this node.
     *
     * @return completes when the report is sent, or can't be sent now
     */
    CompletionStage<Void> reportStart(InstanceStart start);

    KnownApplications knownApplications();

    PastTrials pastTrials();

    /** The followers of this node, without those of other members. */
    ConnectedFollowers followers();

    /** As {@link ConnectedFollowers#await}, for the followers of all members that can be reached. */
    CompletionStage<FeedResponse.Awaited> awaitOnFollowers(long revision, long timeoutMillis);
}
