package io.quarkiverse.raftconfig.fleet.followers.following;

import java.util.ArrayList;
import java.util.List;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects.Reason;

/** Numbers the links of a follower, and collects what its host has to do with them after the present step. */
final class SourceLinks {
    private final FeedFrame.Follow follow;
    private final List<FollowEffects.Close> close = new ArrayList<>();
    private final List<FollowEffects.Dial> dial = new ArrayList<>();
    private final List<FollowEffects.Send> send = new ArrayList<>();
    private List<String> resolve = List.of();
    private long lastLink;

    SourceLinks(FeedFrame.Follow follow) {
        this.follow = follow;
    }

    /** Returns the number of the new link. */
    long dial(String address, boolean isStandby) {
        dial.add(new FollowEffects.Dial(++lastLink, address, isStandby));
        return lastLink;
    }

    void resolve(List<String> addresses) {
        resolve = addresses;
    }

    /** Asks the node at the other end to become the source. */
    void askToFollow(long link) {
        send(link, List.of(follow));
    }

    void send(long link, List<FeedFrame> frames) {
        frames.forEach(frame -> send.add(new FollowEffects.Send(link, frame)));
    }

    void close(long link, Reason reason) {
        close.add(new FollowEffects.Close(link, reason));
    }

    FollowEffects endStep(List<FollowEffects.Answered> answers, long wakeAtMillis) {
        FollowEffects effects = new FollowEffects(close, dial, send, resolve, answers, wakeAtMillis);
        close.clear();
        dial.clear();
        send.clear();
        resolve = List.of();
        return effects;
    }
}
