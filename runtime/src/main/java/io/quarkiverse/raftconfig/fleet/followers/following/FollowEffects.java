package io.quarkiverse.raftconfig.fleet.followers.following;

import java.util.List;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.ReturnAddress;

/**
 * What the host of a {@link FollowerProtocol} has to do after a step, in this order.
 *
 * @param send frames to sources. They are small, and their number is limited by that of the open requests
 * @param resolve addresses whose names are to be resolved, for one {@link FollowInput.Resolved}; mostly empty
 * @param wakeAtMillis when to call {@link FollowerProtocol#step} again at the latest
 */
public record FollowEffects(List<Close> close, List<Dial> dial, List<Send> send, List<String> resolve, List<Answered> answers,
        long wakeAtMillis) {
    public FollowEffects {
        close = List.copyOf(close);
        dial = List.copyOf(dial);
        send = List.copyOf(send);
        resolve = List.copyOf(resolve);
        answers = List.copyOf(answers);
    }

    /** Close a connection, or give up opening it. */
    public record Close(long link, Reason reason) {
    }

    /** Why a follower leaves a source, or does not follow it. */
    public enum Reason {
        /** It follows this node, maybe through others. */
        RING,
        /** Nobody has confirmed its state for too long. */
        AGED,
        /** It is of another cluster, while that of this node is alive. */
        OTHER_CLUSTER,
        /** It is of a cluster that this node has left. */
        FORMER_CLUSTER,
        /** It has an earlier state than the present source. */
        BEHIND,
        /** The store has gone back to an earlier state, so this node asks for a whole one. */
        RESTORED,
        /** Its link is too slow for each revision, so this node asks for a merged step. */
        SLOW,
        /** It has the same revision with other properties, although it has sent them. */
        DIFFERENT,
        /** It has sent a step that can't be read or applied. */
        MALFORMED,
        /** It has not accepted this node in time. */
        SILENT,
        /** It has referred this node to others. */
        REFERRED,
        /** The store does not know the token of this node. */
        REJECTED,
        /** Another link has taken its place. */
        REPLACED
    }

    /**
     * Open a connection. If {@code address} is a name with several addresses, use a random one of them.
     *
     * @param link names the connection from now on
     * @param isStandby whether the node has a source, and keeps it. Then a failure says nothing about its settings
     */
    public record Dial(long link, String address, boolean isStandby) {
    }

    public record Send(long link, FeedFrame frame) {
    }

    /** The answer to an {@link FollowInput.Ask}. The node shows a state that fits it. */
    public record Answered(ReturnAddress returnAddress, FeedResponse response) {
    }
}
