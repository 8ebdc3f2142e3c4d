package io.quarkiverse.raftconfig.cluster.follow;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.cluster.ask.model.BuildConstraints;
import io.quarkiverse.raftconfig.cluster.ask.model.BuildInstances;
import io.quarkiverse.raftconfig.cluster.ask.model.InstanceStart;
import io.quarkiverse.raftconfig.cluster.ask.model.OutdatedInstances;
import io.quarkiverse.raftconfig.cluster.follow.FollowEffects.Reason;
import io.quarkiverse.raftconfig.properties.state.MalformedStateException;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.ClusterId;

/**
 * The follower's side of the feed protocol, as a state machine: it chooses a source, applies its deltas, and sends requests to
 * it. {@link FeedProtocol} is the other side. Not thread-safe: the host calls {@link #step} from one thread.
 *
 * <pre>
 *            dial                    Alive
 * no source ──────→ candidate ─────────────────→ source
 *     ↑                 │ refused, silent, ring    │ lost, too old, ring
 *     └─── after a ─────┴──────────────────────────┘
 *        random delay
 * </pre>
 *
 * A node that has a source looks for another one from time to time, and keeps the present one until it is accepted. Without a
 * source, it keeps its state and its own followers.
 * <p>
 * A source whose state nobody confirms is followed only until this node has that state: old values are better than older ones,
 * or none.
 */
public final class FollowerProtocol {
    /** A tree is never so deep: a source with a longer path is in a ring. */
    static final int PATH_MAX = 32;
    /** After so many referrals, a follower pauses. */
    private static final int REFERRALS_MAX = 8;
    /**
     * The delay does not grow for so many pauses after referrals. A follower picks a member at random, so it may reach a full
     * one, such as the leader, several times in a row. Among a thousand followers, some would otherwise wait for 20 seconds.
     */
    private static final int SHORT_PAUSES_MAX = 10;

    private final FollowSettings settings;
    private final FeedProtocol feedProtocol;
    private final RandomGenerator random;
    private final long self;
    private final PendingRequests requests = new PendingRequests();
    /** Its own, and those that its sources know: a process that has just started could choose the wrong one of two clusters. */
    private final Set<ClusterId> formerClusters = new LinkedHashSet<>();

    private @Nullable FeedSource source;
    private @Nullable FeedSource candidate;
    /** To be dialled before the addresses of the settings. */
    private List<String> referredTo = new ArrayList<>();
    /** Other sources beside the present one, for when it is lost. */
    private List<String> spare = List.of();
    private int referrals;
    private int pausesAfterReferrals;
    private int failures;
    /** When to look for a source, or for another one. */
    private long dialAtMillis;
    private long lastLink;
    private @Nullable String lastDialled;
    /** From when a node without a state accepts one that nobody confirms. The wait begins when it first meets such a source. */
    private long acceptsAgedAtMillis = Long.MAX_VALUE;

    private FeedFrame.Report reported = FeedFrame.Report.NONE;
    private long reportedAtMillis;
    private ApplicationBuild own = ApplicationBuild.UNKNOWN;
    private @Nullable BuildConstraints ownConstraints;
    /** What the source knows of the builds on this node and below it; null for nothing. */
    private FeedFrame.@Nullable Builds announced;
    private long announcedAtMillis;
    private BuildInstances ownCondition = BuildInstances.of(1, 0);
    /** What the source knows of old values on this node and below it. */
    private OutdatedInstances reportedOutdated = OutdatedInstances.NONE;
    private KnownCensus knownCensus = KnownCensus.NONE;
    private long countedAtMillis;
    /** The revision of this node at {@link #countedAtMillis}. */
    private long countedRevision;
    private @Nullable InstanceStart ownStart;
    /** The cluster whose revision {@link #ownStart} has. */
    private @Nullable ClusterId clusterAtStart;
    private boolean isStartReported;
    /** The version of the starts below this node that the source knows. */
    private long reportedStarts;

    private final List<FollowEffects.Close> close = new ArrayList<>();
    private final List<FollowEffects.Dial> dial = new ArrayList<>();
    private final List<FollowEffects.Send> send = new ArrayList<>();

    /**
     * @param feedProtocol the followers of this node, which get each state. It begins with the state that the node has kept, if
     *        any
     * @param random draws the id of this node, addresses and delays
     */
    public FollowerProtocol(FollowSettings settings, FeedProtocol feedProtocol, RandomGenerator random) {
        this.settings = settings;
        this.feedProtocol = feedProtocol;
        this.random = random;
        this.self = random.nextLong();
        this.dialAtMillis = settings.addresses().isEmpty() ? Long.MAX_VALUE : 0;
        FeedStatus kept = feedProtocol.feedStatus();
        if (kept != null) {
            formerClusters.addAll(kept.formerClusters());
        }
    }

    /** The state that this node shows; null before the first. It changes in {@link #step} only. */
    public @Nullable FeedStatus feedStatus() {
        return feedProtocol.feedStatus();
    }

    /** The application of this node has started. Announced at the next step. */
    public void runs(ApplicationBuild build) {
        own = build;
    }

    /** Sets the constraints of the application on this node. Announced at the next step. */
    public void reportConstraints(BuildConstraints buildConstraints) {
        ownConstraints = buildConstraints;
    }

    /** Whether a source has accepted this node, and is still connected. */
    public boolean hasSource() {
        return source != null;
    }

    /** Sets what the next reports say about the application on this node. */
    public void reportCondition(BuildInstances condition) {
        ownCondition = condition;
    }

    /** Sets the current outcome of this application's start. It is reported at the next step, and to each later source. */
    public void reportStart(InstanceStart start) {
        FeedStatus status = feedStatus();
        if (ownStart == null && status != null) {
            clusterAtStart = status.cluster();
        }
        ownStart = start;
        isStartReported = false;
    }

    /** There is a trial: this node stays with its source for now, because it would seem to be lost. */
    public void stay(long now) {
        if (source != null && candidate == null) {
            dialAtMillis = Math.max(dialAtMillis, now + FeedTiming.ACCEPT_MILLIS_MAX);
        }
    }

    /**
     * Handles {@code input}, and returns what the host has to do.
     *
     * @param now monotonic milliseconds
     */
    public FollowEffects step(long now, FollowInput input) {
        handle(now, input);
        checkTimes(now);
        if (source != null) {
            report(now, source);
            announce(now, source);
            reportStarts(source);
            sendUp(source, requests.toSend(now, false));
        }
        FollowEffects effects = new FollowEffects(close, dial, send, requests.answers(now, feedStatus()), wakeAtMillis());
        close.clear();
        dial.clear();
        send.clear();
        return effects;
    }

    private void handle(long now, FollowInput input) {
        if (input instanceof FollowInput.Connected connected) {
            if (candidate != null && candidate.link == connected.link()) {
                sendUp(candidate, List
                        .of(new FeedFrame.Follow(self, settings.address(),
                                settings.address() != null && feedProtocol.tokens() != null)));
            }
        } else if (input instanceof FollowInput.Received received) {
            if (source != null && source.link == received.link()) {
                onFrame(now, source, received.frame());
            } else if (candidate != null && candidate.link == received.link()) {
                onFirstFrame(now, candidate, received.frame());
            }
        } else if (input instanceof FollowInput.Closed closed) {
            onClosed(now, closed.link());
        } else if (input instanceof FollowInput.Unreachable unreachable) {
            onUnreachable(now, unreachable.link());
        } else if (input instanceof FollowInput.Ask ask) {
            requests.add(now, ask);
        } else if (!(input instanceof FollowInput.TimePassed)) {
            throw new AssertionError("unhandled input: " + input);
        }
    }

    private void checkTimes(long now) {
        if (source != null && now - source.confirmedAtMillis > FeedTiming.AGE_MILLIS_MAX && !isFetching(now, source)) {
            leave(now, source, Reason.AGED);
        }
        if (candidate != null && now - candidate.dialledAtMillis > FeedTiming.ACCEPT_MILLIS_MAX) {
            reject(now, candidate, Reason.SILENT);
        }
        if (candidate == null && now >= dialAtMillis) {
            List<String> addresses = referredTo.isEmpty() ? settings.addresses() : referredTo;
            String address = another(addresses);
            lastDialled = address;
            referredTo.remove(address);
            candidate = new FeedSource(++lastLink, now);
            dial.add(new FollowEffects.Dial(lastLink, address));
        }
    }

    /** Whether a later state is on its way from this source. */
    private boolean isFetching(long now, FeedSource upstream) {
        return now - upstream.receivedAtMillis <= FeedTiming.AGE_MILLIS_MAX
                && lacks(Objects.requireNonNull(upstream.cluster), upstream.revision);
    }

    /** Whether this node has no state, or an earlier one of this cluster. */
    private boolean lacks(ClusterId cluster, long revision) {
        FeedStatus status = feedStatus();
        return status == null || (status.cluster().equals(cluster) && status.state().revision() < revision);
    }

    /** A random one, but not the last one again: that has just failed, or is the present source. */
    private String another(List<String> addresses) {
        List<String> others = addresses.stream().filter(it -> !it.equals(lastDialled)).toList();
        List<String> choice = others.isEmpty() ? addresses : others;
        return choice.get(random.nextInt(choice.size()));
    }

    private void onFirstFrame(long now, FeedSource upstream, FeedFrame frame) {
        if (frame instanceof FeedFrame.Refer refer) {
            if (!refer.addresses().isEmpty()) {
                referredTo = new ArrayList<>(refer.addresses());
                referredTo.remove(settings.address());
            }
            reject(now, upstream, Reason.REFERRED);
            if (!referredTo.isEmpty() && ++referrals % REFERRALS_MAX != 0) {
                failures--;
                dialAtMillis = now;
            } else if (++pausesAfterReferrals <= SHORT_PAUSES_MAX) {
                failures--;
            }
        } else if (frame instanceof FeedFrame.Rejected) {
            reject(now, upstream, Reason.REJECTED);
        } else if (frame instanceof FeedFrame.Alive alive) {
            Reason objection = objection(now, alive);
            if (objection == null && source != null && isBehind(alive)) {
                objection = Reason.BEHIND;
            } else if (objection == null && isAged(alive) && !acceptsAged(now)) {
                objection = Reason.AGED;
            }
            if (objection != null) {
                reject(now, upstream, objection);
            } else {
                follow(now, upstream, alive);
            }
        }
    }

    /** A node that starts first looks for a source with confirmed values: this one may only be cut off from the others. */
    private boolean acceptsAged(long now) {
        acceptsAgedAtMillis = Math.min(acceptsAgedAtMillis, now + FeedTiming.START_MILLIS);
        return source == null && (feedStatus() != null || now >= acceptsAgedAtMillis);
    }

    private static boolean isAged(FeedFrame.Alive alive) {
        return alive.ageMillis() > FeedTiming.AGE_MILLIS_MAX;
    }

    private void follow(long now, FeedSource upstream, FeedFrame.Alive alive) {
        if (source != null) {
            close.add(new FollowEffects.Close(source.link, Reason.REPLACED));
        }
        source = upstream;
        candidate = null;
        failures = 0;
        referrals = 0;
        pausesAfterReferrals = 0;
        spare = referredTo;
        referredTo = new ArrayList<>();
        dialAtMillis = now + random.nextLong(settings.moveMillisMin(), settings.moveMillisMax() + 1);
        reportedAtMillis = now - FeedTiming.ALIVE_MILLIS;
        announced = null;
        reportedOutdated = OutdatedInstances.NONE;
        knownCensus = KnownCensus.NONE;
        isStartReported = false;
        reportedStarts = 0;
        onAlive(now, upstream, alive);
        sendUp(upstream, requests.toSend(now, true));
    }

    private void onFrame(long now, FeedSource upstream, FeedFrame frame) {
        upstream.receivedAtMillis = now;
        if (frame instanceof FeedFrame.Alive alive) {
            Reason objection = objection(now, alive);
            if (objection != null) {
                leave(now, upstream, objection);
            } else {
                onAlive(now, upstream, alive);
            }
        } else if (frame instanceof FeedFrame.Part part) {
            onPart(now, upstream, part);
        } else if (frame instanceof FeedFrame.Answer answer) {
            requests.received(answer);
        } else if (frame instanceof FeedFrame.Refer refer) {
            referredTo = new ArrayList<>(refer.addresses());
            referredTo.remove(settings.address());
            dialAtMillis = Math.min(dialAtMillis, now + random.nextLong(FeedTiming.REDIAL_MILLIS));
        }
    }

    /** Why this node must not follow a source; null if it may. */
    private @Nullable Reason objection(long now, FeedFrame.Alive alive) {
        FeedStatus status = feedStatus();
        if (alive.path().contains(self) || alive.path().size() >= PATH_MAX) {
            return Reason.RING;
        } else if (isAged(alive) && !lacks(alive.cluster(), alive.revision())) {
            return Reason.AGED;
        } else if (status == null || status.cluster().equals(alive.cluster())) {
            return null;
        } else if (formerClusters.contains(alive.cluster())) {
            return Reason.FORMER_CLUSTER;
        } else if (alive.revision() == 0 && status.state().revision() > 0) {
            // It is new, and a restore may follow: the applications must not lose their values until then.
            return Reason.OTHER_CLUSTER;
        }
        boolean isReplaced = alive.formerClusters().contains(status.cluster());
        return isReplaced || now - status.confirmedAtMillis() > FeedTiming.AGE_MILLIS_MAX ? null : Reason.OTHER_CLUSTER;
    }

    private boolean isBehind(FeedFrame.Alive alive) {
        FeedStatus status = feedStatus();
        return status != null && status.cluster().equals(alive.cluster()) && alive.revision() < status.state().revision();
    }

    private void onAlive(long now, FeedSource upstream, FeedFrame.Alive alive) {
        formerClusters.addAll(alive.formerClusters());
        FeedStatus status = feedStatus();
        PublishedState state = status != null && status.cluster().equals(alive.cluster()) ? status.state() : null;
        if (upstream.take(now, alive, isBehind(alive))) {
            sendUp(upstream, List.of(new FeedFrame.Resume(alive.cluster(), state == null ? null : ResumePoint.of(state))));
        }
        if (status == null || state == null) {
            return;
        }
        if (state.revision() != alive.revision()) {
            show(upstream, state, status.confirmedAtMillis());
        } else if (state.propertiesHash() != alive.hash()) {
            leave(now, upstream, Reason.DIFFERENT);
        } else {
            show(upstream, alive.lastApplied() > state.lastApplied() ? state.appliedUpTo(alive.lastApplied()) : state,
                    Math.max(status.confirmedAtMillis(), upstream.confirmedAtMillis));
        }
    }

    private void onPart(long now, FeedSource upstream, FeedFrame.Part part) {
        FeedStatus status = feedStatus();
        try {
            upstream.decoder.add(part.bytes().toArray());
            if (part.last()) {
                apply(now, upstream, upstream.decoder.apply(status == null ? null : status.state()), status);
            }
        } catch (MalformedStateException e) {
            leave(now, upstream, Reason.MALFORMED);
        }
    }

    private void apply(long now, FeedSource upstream, PublishedState next, @Nullable FeedStatus status) {
        boolean isSameCluster = status != null && status.cluster().equals(upstream.cluster);
        if (status != null && !isSameCluster) {
            formerClusters.add(status.cluster());
        }
        if (status == null || !isSameCluster) {
            show(upstream, next, upstream.confirmedAtMillis);
        } else if (next.revision() < status.state().revision()) {
            leave(now, upstream, Reason.BEHIND);
        } else {
            // The sign of life was about this state, or an earlier one.
            boolean isConfirmed = next.revision() >= upstream.revision;
            show(upstream, next, isConfirmed ? Math.max(status.confirmedAtMillis(), upstream.confirmedAtMillis)
                    : status.confirmedAtMillis());
        }
    }

    private void show(FeedSource upstream, PublishedState state, long confirmedAtMillis) {
        feedProtocol
                .publish(new FeedStatus(Objects.requireNonNull(upstream.cluster), state, confirmedAtMillis, path(upstream.path),
                        List.copyOf(formerClusters), upstream.leadership));
    }

    private List<Long> path(List<Long> above) {
        return Stream.concat(Stream.of(self), above.stream()).toList();
    }

    private void onClosed(long now, long link) {
        if (source != null && source.link == link) {
            lost(now);
        } else if (candidate != null && candidate.link == link) {
            failed(now);
        }
    }

    /** Only failed handshakes lengthen the delay, because thousands of those could overload a member. */
    private void onUnreachable(long now, long link) {
        if (source != null) {
            onClosed(now, link);
        } else if (candidate != null && candidate.link == link) {
            candidate = null;
            dialAtMillis = now + 1 + random.nextLong(FeedTiming.QUICK_REDIAL_MILLIS_MAX);
        }
    }

    private void leave(long now, FeedSource upstream, Reason reason) {
        close.add(new FollowEffects.Close(upstream.link, reason));
        lost(now);
    }

    /** The followers of this node stay: most often it has another source before they notice. */
    private void lost(long now) {
        source = null;
        reported = FeedFrame.Report.NONE;
        referredTo.addAll(spare);
        spare = List.of();
        dialAtMillis = Math.min(dialAtMillis, now + random.nextLong(FeedTiming.REDIAL_MILLIS));
        FeedStatus status = feedStatus();
        if (status != null) {
            feedProtocol.publish(new FeedStatus(status.cluster(), status.state(), status.confirmedAtMillis(), path(List.of()),
                    List.copyOf(formerClusters)));
        }
    }

    private void reject(long now, FeedSource upstream, Reason reason) {
        close.add(new FollowEffects.Close(upstream.link, reason));
        failed(now);
        if (reason == Reason.AGED && source == null) {
            // The members may have a majority soon, and then they expect their followers.
            dialAtMillis = Math.min(dialAtMillis,
                    now + FeedTiming.QUICK_REDIAL_MILLIS_MAX + random.nextLong(FeedTiming.QUICK_REDIAL_MILLIS_MAX));
        }
    }

    private void failed(long now) {
        candidate = null;
        long delayMillisMax = Math.min(settings.redialMillisMax(), FeedTiming.REDIAL_MILLIS << Math.min(failures++, 10));
        if (feedStatus() == null) {
            delayMillisMax = Math.min(delayMillisMax, FeedTiming.QUICK_REDIAL_MILLIS_MAX);
        }
        dialAtMillis = now + 1 + random.nextLong(delayMillisMax);
    }

    private void report(long now, FeedSource upstream) {
        FeedStatus status = feedStatus();
        long revision = status != null && status.cluster().equals(upstream.cluster) ? status.state().revision() : 0;
        FeedFrame.Report below = feedProtocol.census().total().and(new FeedFrame.Report(1, revision));
        long pauseMillis = below.equals(reported) ? FeedTiming.ALIVE_MILLIS : FeedTiming.REPORT_MILLIS_MIN;
        if (now - reportedAtMillis >= pauseMillis) {
            reported = below;
            reportedAtMillis = now;
            sendUp(upstream, List.of(below));
            if (upstream.updatesCensus) {
                knownCensus = knownCensus.after(below);
            }
            OutdatedInstances outdated = feedProtocol.census().outdated().and(ownCondition.outdated());
            if (!outdated.equals(reportedOutdated)) {
                reportedOutdated = outdated;
                sendUp(upstream, List.of(new FeedFrame.Pending(outdated)));
            }
            count(now, upstream, revision);
        }
    }

    private void count(long now, FeedSource to, long revision) {
        boolean isDue = knownCensus.last().builds().isEmpty() ? !own.equals(ApplicationBuild.UNKNOWN)
                : now - countedAtMillis >= FeedTiming.ALIVE_MILLIS;
        if (isDue) {
            // What this node had a second ago should have reached all its followers.
            long settled = to.updatesCensus ? countedRevision : Long.MAX_VALUE;
            countedAtMillis = now;
            countedRevision = revision;
            // The source knows the credentials of a node that does not serve.
            BuildInstances single = ownCondition.single(revision);
            FeedFrame.Census census = FeedFrame.Census.sum(Stream.of(
                    FeedFrame.Census.of(own, settings.address() == null ? single : single.using(BuildInstances.PEER)),
                    feedProtocol.census().instances()));
            if (!knownCensus.isCloseTo(census, settled)) {
                knownCensus = KnownCensus.of(census);
                sendUp(to, List.of(census));
            }
        }
    }

    private void announce(long now, FeedSource upstream) {
        if (announced != null && now - announcedAtMillis < FeedTiming.REPORT_MILLIS_MIN) {
            return;
        }
        FeedFrame.Builds builds = FeedFrame.Builds.of(own, ownConstraints, feedProtocol.census().builds(),
                feedProtocol.census().buildConstraints());
        if (!builds.equals(announced)) {
            announced = builds;
            announcedAtMillis = now;
            sendUp(upstream, List.of(builds));
        }
    }

    private void reportStarts(FeedSource upstream) {
        FeedStatus status = feedStatus();
        if (status == null || !status.cluster().equals(upstream.cluster)) {
            return;
        }
        InstanceStart start = ownStart == null || isStartReported || !status.cluster().equals(clusterAtStart) ? null
                : ownStart.withLink(upstream.link);
        StartTable below = feedProtocol.census().starts();
        List<InstanceStart> others = below.since(reportedStarts);
        isStartReported = true;
        reportedStarts = below.version();
        if (start != null || !others.isEmpty()) {
            sendUp(upstream, List.of(new FeedFrame.Starts(start, others)));
        }
    }

    private void sendUp(FeedSource to, List<FeedFrame> frames) {
        frames.forEach(frame -> send.add(new FollowEffects.Send(to.link, frame)));
    }

    private long wakeAtMillis() {
        long lookAtMillis = candidate != null ? candidate.dialledAtMillis + FeedTiming.ACCEPT_MILLIS_MAX + 1 : dialAtMillis;
        long reportAtMillis = source == null ? Long.MAX_VALUE : reportedAtMillis + FeedTiming.ALIVE_MILLIS;
        return LongStream.of(lookAtMillis, reportAtMillis, requests.deadlineMillis()).min().orElseThrow();
    }
}
