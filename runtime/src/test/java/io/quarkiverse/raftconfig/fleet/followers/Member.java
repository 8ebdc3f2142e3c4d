package io.quarkiverse.raftconfig.fleet.followers;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowInput;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.OutcomeCodec;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.Leadership;
import io.quarkiverse.raftconfig.raft.NodeId;

/** A simple model of a member: it applies what the cluster commits, sooner or later, and knows whether that is all. */
final class Member extends Node {
    /** Followers only show it, so it need not change. */
    private static final Leadership LEADERSHIP = new Leadership(new NodeId("a"), 1, 3, 3);

    Truth.Cluster cluster;
    PublishedState state;
    private long confirmedAtMillis;
    /** Whether the other members can't reach it, though followers can. */
    boolean isLost;
    /** How long it takes to apply. */
    long lagMillis = 2;
    private int starts;

    Member(Tree tree, String address) {
        super(tree, address, tree.options.followersOfMember());
        this.cluster = tree.truth.living();
        this.state = cluster.newest();
    }

    boolean isLeader() {
        return tree.leader == this;
    }

    /** Whether a majority is within reach. */
    boolean hearsLeader() {
        return isUp && !isCut && !isLost && cluster == tree.truth.living();
    }

    void committed() {
        Truth.Cluster current = cluster;
        PublishedState newest = current.newest();
        if (hearsLeader()) {
            tree.time.schedule(isLeader() ? 0 : lagMillis * 1000, () -> apply(current, newest));
        }
    }

    private void apply(Truth.Cluster current, PublishedState next) {
        if (isUp && cluster == current && next.lastApplied() > state.lastApplied()) {
            state = next;
            publish();
        }
    }

    void join(Truth.Cluster other) {
        cluster = other;
        state = other.newest();
        publish();
    }

    /** Once a second, and when the state has changed. */
    void publish() {
        if (isUp) {
            boolean isFormer = cluster != tree.truth.living();
            if (isFormer ? tree.isFormerClusterAlive && !isCut : hearsLeader() && state == cluster.newest()) {
                confirmedAtMillis = tree.now();
            }
            feedProtocol.publish(new FeedStatus(cluster.id, state, confirmedAtMillis, List.of(), tree.truth.before(cluster),
                    LEADERSHIP));
            drain();
        }
    }

    @Override
    String numericAddress() {
        return tree.areMembersPods ? address + "-" + starts : address;
    }

    void restart() {
        starts++;
        isUp = true;
        feedProtocol = tree.newFeedProtocol(address, tree.options.followersOfMember());
        publish();
    }

    @Override
    void asked(FollowInput.Ask ask) {
        tree.time.schedule(5_000, () -> {
            if (!hearsLeader()) {
                return;
            }
            Truth.Cluster current = cluster;
            FeedRequest request = ask.request();
            switch (request) {
                case FeedRequest.Write write when !write.cluster().equals(current.id) -> answer(ask.returnAddress(),
                        new FeedResponse.Failed(FeedResponse.FailureCause.OUTCOME_UNKNOWN, "it began in another cluster"));
                case FeedRequest.Write write -> {
                    SessionCommand command = (SessionCommand) CommandCodec.decode(write.command().toArray());
                    Outcome outcome = tree.truth.apply(command, tree.now());
                    tree.committed();
                    ClusterRevision clusterRevision = new ClusterRevision(current.id, current.newest().revision());
                    answer(ask.returnAddress(),
                            new FeedResponse.Written(clusterRevision, Bytes.wrap(OutcomeCodec.encode(outcome)),
                                    CombinedCheckResults.NOT_ASKED));
                }
                case FeedRequest.Read read -> {
                    if (read.command() != null) {
                        tree.count("dry runs");
                    }
                    answer(ask.returnAddress(), new FeedResponse.ReadAt(
                            new ClusterRevision(current.id, current.newest().revision()), CombinedCheckResults.NOT_ASKED));
                }
                default -> {
                }
            }
        });
    }

    @Override
    void receivedFromAbove(Link link, FeedFrame frame) {
        throw new AssertionError("a member follows nobody");
    }

    @Override
    void closedAbove(Link link) {
    }

    @Override
    @Nullable
    Node source() {
        return null;
    }
}
