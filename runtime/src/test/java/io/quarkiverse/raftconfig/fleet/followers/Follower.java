package io.quarkiverse.raftconfig.fleet.followers;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects.Reason;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowInput;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowSettings;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowerProtocol;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.TokenScope;

/** The host of a {@link FollowerProtocol}: what a follower does with its effects. */
final class Follower extends Node {
    /** In {@link Tree#counts}. */
    static final String SOURCE_LOST = "sources lost";

    private final FollowSettings settings;
    private final int followersMax;
    private final ApplicationBuild build;
    /** Null unless it has a token for one application. */
    final @Nullable TokenScope scope;
    private final Map<Long, Link> sources = new HashMap<>();
    private final Set<Long> dialling = new HashSet<>();
    /** Whether it can't resolve names for a standby link. */
    boolean lacksStandby;
    private FollowerProtocol followerProtocol;
    private long wakeAt = Long.MAX_VALUE;
    private boolean isStepDue;
    private @Nullable Link source;
    private final Map<Long, Consumer<FeedResponse>> open = new HashMap<>();
    private long lastId;
    /** What the application has seen since the process started. */
    final Map<Object, Long> seen = new HashMap<>();

    Follower(Tree tree, FollowSettings settings, int followersMax, ApplicationBuild build, @Nullable TokenScope scope) {
        super(tree, settings.address() == null ? "" : settings.address(), followersMax);
        this.settings = settings;
        this.followersMax = followersMax;
        this.build = build;
        this.scope = scope;
        this.followerProtocol = new FollowerProtocol(settings, feedProtocol, tree.generator);
    }

    FollowerIdentity identity() {
        return scope == null ? FollowerIdentity.PEER : FollowerIdentity.ofToken(tree.holders().tokenKeyOf(scope));
    }

    void start() {
        isUp = true;
        seen.clear();
        feedProtocol = tree.newFeedProtocol(address, followersMax);
        followerProtocol = new FollowerProtocol(settings, feedProtocol, tree.generator);
        step(new FollowInput.ApplicationRuns(build, null));
    }

    void reportStart(InstanceStart start) {
        step(new FollowInput.StartChanged(start));
    }

    /** As a proxy that restarts: both ends see the connection close. */
    void resetLinks() {
        List.copyOf(sources.values()).forEach(Link::close);
    }

    @Override
    void kill() {
        super.kill();
        Map.copyOf(sources).values().forEach(Link::close);
        sources.clear();
        dialling.clear();
        source = null;
        open.clear();
    }

    @Nullable
    FeedStatus feedStatus() {
        return feedProtocol.feedStatus();
    }

    boolean hasSource() {
        return followerProtocol.hasSource();
    }

    boolean hasStandby() {
        return followerProtocol.hasStandby();
    }

    void step(FollowInput input) {
        if (!isUp) {
            return;
        }
        FeedStatus before = feedStatus();
        boolean hadSource = hasSource();
        FollowEffects effects = followerProtocol.step(tree.now(), input);
        if (hadSource && !hasSource()) {
            tree.count(SOURCE_LOST);
        }
        for (FollowEffects.Send send : effects.send()) {
            Link link = sources.get(send.link());
            if (link != null) {
                link.sendUp(send.frame());
            }
        }
        for (FollowEffects.Close close : effects.close()) {
            tree.count(close.reason() == Reason.RING ? "rings broken" : close.reason().name());
            dialling.remove(close.link());
            Link link = sources.remove(close.link());
            if (link != null) {
                link.close();
            }
        }
        effects.dial().forEach(this::dial);
        if (!effects.resolve().isEmpty() && !lacksStandby) {
            tree.time.schedule(1_000, () -> step(new FollowInput.Resolved(effects.resolve(),
                    effects.resolve().stream().flatMap(tree::resolveAll).toList())));
        }
        FeedStatus after = feedStatus();
        if (after != null && !after.equals(before)) {
            shown(before, after);
            drain();
        }
        for (FollowEffects.Answered answered : effects.answers()) {
            if (answered.returnAddress().link() == ReturnAddress.OWN) {
                Optional.ofNullable(open.remove(answered.returnAddress().id())).ifPresent(it -> it.accept(answered.response()));
            } else {
                answer(answered.returnAddress(), answered.response());
            }
        }
        wakeAt(effects.wakeAtMillis());
    }

    /** As a real node, this one makes one step for the parts that arrive together. But each state is checked. */
    private void take(FollowInput part) {
        FeedStatus before = feedStatus();
        boolean hadSource = hasSource();
        followerProtocol.take(tree.now(), part);
        if (hadSource && !hasSource()) {
            tree.count(SOURCE_LOST);
        }
        Optional.ofNullable(feedStatus()).ifPresent(after -> shown(before, after));
        if (!isStepDue) {
            isStepDue = true;
            tree.time.schedule(0, () -> {
                isStepDue = false;
                step(new FollowInput.TimePassed());
                drain();
            });
        }
    }

    private void wakeAt(long millis) {
        if (millis < wakeAt || wakeAt <= tree.now()) {
            wakeAt = millis;
            tree.time.schedule(Math.max(1, millis - tree.now()) * 1000, () -> {
                if (wakeAt == millis) {
                    wakeAt = Long.MAX_VALUE;
                    step(new FollowInput.TimePassed());
                }
            });
        }
    }

    private void shown(@Nullable FeedStatus before, FeedStatus after) {
        PublishedState state = after.state();
        if (before != null && before.state() == state) {
            return;
        }
        tree.checks.shown(this, before, after);
        if (before != null && !before.cluster().equals(after.cluster())) {
            tree.count("clusters changed");
        } else if (before != null && state.revision() > before.state().revision() + 1) {
            tree.count(state.repairs() == before.state().repairs() ? "merged steps" : "whole states again");
        }
    }

    private void dial(FollowEffects.Dial dial) {
        Node above = tree.resolve(dial.address());
        long latencyMicros = tree.latencyMicros();
        FollowerProtocol process = followerProtocol;
        Consumer<FollowInput> report = input -> tree.time.schedule(latencyMicros, () -> {
            if (followerProtocol == process) {
                step(input);
            }
        });
        dialling.add(dial.link());
        if (above == null || !above.isUp || above.isStopping || above == this) {
            report.accept(new FollowInput.Closed(dial.link()));
        } else if (above.isCut == isCut) {
            tree.time.schedule(latencyMicros, () -> above.processor.run(tree.costs.handshakeMicros(), () -> {
                tree.count("handshakes");
                if (!above.isUp || above.isStopping) {
                    report.accept(new FollowInput.Closed(dial.link()));
                } else if (followerProtocol == process && dialling.remove(dial.link())) {
                    Link link = above.accept(this, dial.link(), latencyMicros);
                    sources.put(dial.link(), link);
                    tree.slowDown(link);
                    report.accept(new FollowInput.Connected(dial.link(), above.numericAddress()));
                }
            }));
        }
    }

    @Override
    void receivedFromAbove(Link link, FeedFrame frame) {
        FeedStatus ownStatus = feedStatus();
        switch (frame) {
            case FeedFrame.Ask ask when ask.request() instanceof FeedRequest.Check check -> {
                Consumer<FeedResponse> asker = response -> link.sendUp(new FeedFrame.Answer(ask.id(), response));
                if (check.build().equals(build)) {
                    asker.accept(Checks.answerOf(build));
                } else {
                    check(check.build(), asker);
                }
                return;
            }
            case FeedFrame.Try request -> {
                if (scope != null && request.changes() != null) {
                    tree.count("trials of holders");
                }
                return;
            }
            case FeedFrame.Alive alive -> {
                boolean isBehind = ownStatus != null && ownStatus.cluster().equals(alive.cluster())
                        && alive.revision() < ownStatus.state().revision();
                if (isBehind) {
                    tree.count("sources behind");
                }
            }
            case FeedFrame.Part part when !link.hasBegun -> {
                link.hasBegun = true;
                if (ownStatus != null && part.bytes().toArray()[1] != 1) {
                    tree.count("resumes");
                }
            }
            default -> {
            }
        }
        if (frame instanceof FeedFrame.Part && isUp) {
            take(new FollowInput.Received(link.belowId, frame));
        } else {
            step(new FollowInput.Received(link.belowId, frame));
        }
        if (frame instanceof FeedFrame.Alive && sources.containsKey(link.belowId)) {
            source = link;
        }
    }

    @Override
    void closedAbove(Link link) {
        if (sources.remove(link.belowId) != null) {
            step(new FollowInput.Closed(link.belowId));
        }
    }

    @Override
    void asked(FollowInput.Ask ask) {
        step(ask);
    }

    @Override
    @Nullable
    Node source() {
        return source == null || !sources.containsKey(source.belowId) ? null : source.above;
    }

    /** Whether the connection to the source works, and is not slow. */
    boolean hearsSource() {
        return isUp && source != null && source.isFast();
    }

    /** The application asks. */
    void ask(FeedRequest request, Consumer<FeedResponse> caller) {
        open.put(++lastId, caller);
        step(new FollowInput.Ask(new ReturnAddress(ReturnAddress.OWN, lastId), 10_000, request));
    }
}
