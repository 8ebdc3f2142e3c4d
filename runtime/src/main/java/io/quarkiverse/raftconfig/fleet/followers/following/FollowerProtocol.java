package io.quarkiverse.raftconfig.fleet.followers.following;

import java.util.List;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.OwnPauses;
import io.quarkiverse.raftconfig.fleet.followers.ReturnAddress;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects.Reason;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;

/**
 * The follower's side of the feed protocol, as a state machine. {@link FeedProtocol} is the other side. Only {@link #step}
 * and {@link #take} change it, and the host calls these from one thread. It passes each input to one of its parts:
 * <ul>
 * <li>{@link SourceSelector} chooses the source, and keeps a {@link StandbyLink}.
 * <li>{@link FollowedState} applies what the source sends.
 * <li>{@link SourceReporter} reports to the source about this node and its followers.
 * <li>{@link PendingRequests} sends requests to the source, and waits for the answers.
 * </ul>
 */
public final class FollowerProtocol {
    /** Of the read that decides whether the store has gone back. The application's requests have positive ids. */
    private static final ReturnAddress OWN_READ = new ReturnAddress(ReturnAddress.OWN, -1);

    private final SourceLinks links;
    private final FollowedState state;
    private final SourceSelector selector;
    private final SourceReporter reporter;
    private final PendingRequests requests = new PendingRequests();
    private final OwnPauses pauses = new OwnPauses();
    /** What this node has shown when {@link #OWN_READ} began; null unless that is in progress. */
    private @Nullable FeedStatus shownBeforeRead;
    /** Whether the next source should merge the revisions that this node lacks. */
    private boolean skipsAhead;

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

    /** False while the revision of this node may mean other values than the same revision in the store. */
    public boolean isRevisionTrusted() {
        return state.isTrusted();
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
     * Handles {@code input}, and leaves its effects to the next {@link #step}, which must follow soon. So a node that is behind
     * makes one step for all changes that have arrived.
     */
    public void take(long now, FollowInput input) {
        pauses.onRun(now);
        handle(now, input);
    }

    /**
     * Handles {@code input}, and returns what the host has to do.
     *
     * @param now monotonic milliseconds
     */
    public FollowEffects step(long now, FollowInput input) {
        take(now, input);
        endOwnRead(now);
        selector.checkTimes(now);
        long wakeAtMillis = selector.wakeAtMillis();
        FeedSource source = selector.source();
        if (source != null) {
            links.send(source.link, reporter.dueReports(now, source, state.isTrusted()));
            links.send(source.link, requests.toSend(now, false));
            wakeAtMillis = Math.min(wakeAtMillis, reporter.wakeAtMillis());
        }
        List<FollowEffects.Answered> answers = requests.answers(now, state.isTrusted() ? feedStatus() : null);
        wakeAtMillis = Math.min(wakeAtMillis, requests.deadlineMillis());
        pauses.expectAt(Math.max(now, wakeAtMillis));
        return links.endStep(answers, wakeAtMillis);
    }

    private void endOwnRead(long now) {
        FeedStatus shown = shownBeforeRead;
        FeedResponse response = shown == null ? null : requests.take(now, OWN_READ);
        if (shown != null && response != null) {
            shownBeforeRead = null;
            if (response instanceof FeedResponse.ReadAt read && hasSource()) {
                leaveIf(now, state.onRead(shown, read.clusterRevision()));
            }
        }
    }

    private void handle(long now, FollowInput input) {
        switch (input) {
            case FollowInput.Connected connected -> selector.onConnected(now, connected);
            case FollowInput.Resolved resolved -> selector.onResolved(now, resolved);
            case FollowInput.Received received -> onReceived(now, received.link(), received.frame());
            case FollowInput.Closed closed -> selector.onClosed(now, closed.link());
            case FollowInput.Unreachable unreachable -> selector.onUnreachable(now, unreachable.link());
            case FollowInput.TrialInProgress _ -> selector.stay(now);
            case FollowInput.HandedOver _ -> reporter.reportAtOnce(now);
            case FollowInput.Ask ask -> requests.add(now, ask);
            case FollowInput.ApplicationRuns runs -> reporter.setApplication(runs.build(), runs.constraints());
            case FollowInput.ConditionChanged changed -> reporter.setCondition(changed.condition());
            case FollowInput.StartChanged changed -> reporter.setStart(changed.start());
            case FollowInput.TimePassed _ -> {
            }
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
        switch (frame) {
            case FeedFrame.Alive alive -> {
                Reason objection = state.objection(now, alive);
                if (objection == null) {
                    onAlive(now, source, alive);
                } else {
                    selector.leave(now, objection);
                }
            }
            case FeedFrame.Part part -> onPart(now, source, part);
            case FeedFrame.Skip skip -> {
                onReceived(now, source.link, new FeedFrame.Part(true, skip.step()));
                onReceived(now, source.link, skip.alive());
            }
            case FeedFrame.Answer answer -> requests.received(answer);
            case FeedFrame.Refer refer -> selector.onReferral(now, refer.addresses());
            default -> {
            }
        }
    }

    private void onPart(long now, FeedSource source, FeedFrame.Part part) {
        Reason objection = state.onPart(source, part);
        if (objection == null && part.last()) {
            noteIfInLine(now, source);
            // A new link drops what waits in the buffers. Leaving only after a whole step ensures progress.
            skipsAhead = source.hasBacklog(now) && !pauses.isCatchingUp(now);
            objection = skipsAhead ? Reason.SLOW : null;
        }
        leaveIf(now, objection);
    }

    private void noteIfInLine(long now, FeedSource source) {
        if (source.cluster == null || !state.lacks(source.cluster, source.revision)) {
            source.inLineAtMillis = now;
        }
    }

    private void onAlive(long now, FeedSource source, FeedFrame.Alive alive) {
        noteIfInLine(now, source);
        if (source.take(now, alive, state.isAheadOf(alive))) {
            links.send(source.link,
                    List.of(new FeedFrame.Resume(alive.cluster(), state.resumePoint(alive.cluster()), skipsAhead)));
        }
        leaveIf(now, state.onAlive(source, alive));
        if (shownBeforeRead == null && state.needsRead(alive)) {
            shownBeforeRead = feedStatus();
            requests.add(now, new FollowInput.Ask(OWN_READ, FeedTiming.ALIVE_MILLIS, new FeedRequest.Read(null)));
        }
    }

    private void leaveIf(long now, @Nullable Reason reason) {
        if (reason != null) {
            selector.leave(now, reason);
        }
    }
}
