package io.quarkiverse.raftconfig.cluster.follow;

import java.util.List;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.follow.FollowEffects.Reason;

/**
 * The follower's side of the feed protocol, as a state machine. {@link FeedProtocol} is the other side. Only {@link #step}
 * changes it, and the host calls that from one thread. It passes each input to one of its parts:
 * <ul>
 * <li>{@link SourceSelector} chooses the source, and keeps a {@link StandbyLink}.
 * <li>{@link FollowedState} applies what the source sends.
 * <li>{@link SourceReporter} reports to the source about this node and its followers.
 * <li>{@link PendingRequests} sends requests to the source, and waits for the answers.
 * </ul>
 */
public final class FollowerProtocol {
    private final SourceLinks links;
    private final FollowedState state;
    private final SourceSelector selector;
    private final SourceReporter reporter;
    private final PendingRequests requests = new PendingRequests();
    private final OwnPauses pauses = new OwnPauses();

    /**
     * @param feedProtocol the followers of this node, which get each state. It begins with the state that the node has kept, if
     *        any
     * @param random draws the id of this node, addresses and delays
     */
    public FollowerProtocol(FollowSettings settings, FeedProtocol feedProtocol, RandomGenerator random) {
        long self = random.nextLong();
        boolean serves = settings.address() != null;
        this.links = new SourceLinks(new FeedFrame.Follow(self, settings.address(), serves && feedProtocol.tokens() != null));
        this.state = new FollowedState(self, feedProtocol);
        this.selector = new SourceSelector(settings, state, random, links, pauses);
        this.reporter = new SourceReporter(feedProtocol, serves);
    }

    /** The state that this node shows; null before the first. */
    public @Nullable FeedStatus feedStatus() {
        return state.status();
    }

    /** Whether a source has accepted this node, and is still connected. */
    public boolean hasSource() {
        return selector.source() != null;
    }

    /** Whether this node can move to another source without a handshake. */
    public boolean hasStandby() {
        return selector.hasStandby();
    }

    /**
     * Handles {@code input}, and returns what the host has to do.
     *
     * @param now monotonic milliseconds
     */
    public FollowEffects step(long now, FollowInput input) {
        pauses.onRun(now);
        handle(now, input);
        selector.checkTimes(now);
        long wakeAtMillis = selector.wakeAtMillis();
        FeedSource source = selector.source();
        if (source != null) {
            links.send(source.link, reporter.dueReports(now, source));
            links.send(source.link, requests.toSend(now, false));
            wakeAtMillis = Math.min(wakeAtMillis, reporter.wakeAtMillis());
        }
        List<FollowEffects.Answered> answers = requests.answers(now, feedStatus());
        wakeAtMillis = Math.min(wakeAtMillis, requests.deadlineMillis());
        pauses.expectAt(Math.max(now, wakeAtMillis));
        return links.endStep(answers, wakeAtMillis);
    }

    private void handle(long now, FollowInput input) {
        if (input instanceof FollowInput.Connected connected) {
            selector.onConnected(now, connected);
        } else if (input instanceof FollowInput.Resolved resolved) {
            selector.onResolved(now, resolved);
        } else if (input instanceof FollowInput.Received received) {
            onReceived(now, received.link(), received.frame());
        } else if (input instanceof FollowInput.Closed closed) {
            selector.onClosed(now, closed.link());
        } else if (input instanceof FollowInput.Unreachable unreachable) {
            selector.onUnreachable(now, unreachable.link());
        } else if (input instanceof FollowInput.TrialInProgress) {
            selector.stay(now);
        } else if (input instanceof FollowInput.HandedOver) {
            reporter.reportAtOnce(now);
        } else if (input instanceof FollowInput.Ask ask) {
            requests.add(now, ask);
        } else if (input instanceof FollowInput.ApplicationRuns runs) {
            reporter.setApplication(runs.build(), runs.constraints());
        } else if (input instanceof FollowInput.ConditionChanged changed) {
            reporter.setCondition(changed.condition());
        } else if (input instanceof FollowInput.StartChanged changed) {
            reporter.setStart(changed.start());
        } else if (!(input instanceof FollowInput.TimePassed)) {
            throw new AssertionError("unhandled input: " + input);
        }
    }

    private void onReceived(long now, long link, FeedFrame frame) {
        FeedSource source = selector.source();
        if (source != null && source.link == link) {
            onFrame(now, source, frame);
            return;
        }
        FeedSource chosen = selector.onFirstFrame(now, link, frame);
        if (chosen != null && frame instanceof FeedFrame.Alive alive) {
            if (source != null) {
                links.send(source.link, reporter.lastReport());
            }
            onAlive(now, chosen, alive);
            links.send(link, requests.toSend(now, true));
        }
    }

    private void onFrame(long now, FeedSource source, FeedFrame frame) {
        source.receivedAtMillis = now;
        if (frame instanceof FeedFrame.Alive alive) {
            Reason objection = state.objection(now, alive);
            if (objection == null) {
                onAlive(now, source, alive);
            } else {
                selector.leave(now, objection);
            }
        } else if (frame instanceof FeedFrame.Part part) {
            leaveIf(now, state.onPart(source, part));
        } else if (frame instanceof FeedFrame.Skip skip) {
            onReceived(now, source.link, new FeedFrame.Part(true, skip.step()));
            onReceived(now, source.link, skip.alive());
        } else if (frame instanceof FeedFrame.Answer answer) {
            requests.received(answer);
        } else if (frame instanceof FeedFrame.Refer refer) {
            selector.onReferral(now, refer.addresses());
        }
    }

    private void onAlive(long now, FeedSource source, FeedFrame.Alive alive) {
        if (source.take(now, alive, state.isAheadOf(alive))) {
            links.send(source.link, List.of(new FeedFrame.Resume(alive.cluster(), state.resumePoint(alive.cluster()))));
        }
        leaveIf(now, state.onAlive(source, alive));
    }

    private void leaveIf(long now, @Nullable Reason reason) {
        if (reason != null) {
            selector.leave(now, reason);
        }
    }
}
