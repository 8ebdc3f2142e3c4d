package io.quarkiverse.raftconfig.fleet.followers.following;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.OwnPauses;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects.Reason;

/**
 * Chooses the source of a follower: which address it dials and when, which candidate it accepts, and when it leaves its source.
 * No other part of the {@link FollowerProtocol} opens or closes a link.
 *
 * <pre>
 *            dial                    Alive
 * no source ──────→ candidate ─────────────────→ source
 *     ↑                 │ refused, silent, ring    │ lost, too old, ring
 *     └─── after a ─────┴──────────────────────────┘
 *        random delay
 * </pre>
 *
 * A node that has a source looks for another one from time to time, and keeps the present one until a candidate accepts it.
 * Without a source, it keeps its state and its own followers. If it has a {@link StandbyLink}, that becomes the candidate as
 * soon as the source is lost, is about to stop, or hangs. A proxy may have dropped that link without a sign, so the node also
 * dials if it gets no quick answer there.
 * <p>
 * A source whose state nobody confirms is followed only until this node has that state: old values are better than older ones,
 * or none.
 */
final class SourceSelector {
    /** After this number of referrals, a follower pauses. */
    private static final int REFERRALS_MAX = 8;
    /**
     * The delay does not grow during this number of pauses after referrals. A follower picks a member at random, so it may
     * reach a full one several times in a row. Among a thousand followers, some would otherwise wait for 20 seconds.
     */
    private static final int SHORT_PAUSES_MAX = 10;

    private final FollowSettings settings;
    private final FollowedState state;
    private final RandomGenerator random;
    private final SourceLinks links;
    private final StandbyLink standby;
    private final OwnPauses pauses;

    private @Nullable FeedSource source;
    private @Nullable FeedSource candidate;
    /** A standby link that was the candidate, and has not answered soon. It may still win against the next candidate. */
    private @Nullable FeedSource overdue;
    /** When the candidate becomes {@link #overdue}; never unless it was a standby link. */
    private long overdueAtMillis = Long.MAX_VALUE;
    /** Whether the {@link StandbyLink} has found the candidate, as a better source than the present one. */
    private boolean isReturning;
    /** The addresses of the last referral that had any. */
    private List<String> referral = List.of();
    /** To be dialled before the addresses of the settings. */
    private List<String> referredTo = new ArrayList<>();
    /** The referred addresses that were not dialled. They are dialled when the source is lost. */
    private List<String> spare = List.of();
    /** Whether the source hangs, or has asked this node to move. Then neither a trial nor a later state keeps it there. */
    private boolean mustMove;
    private int referrals;
    private int pausesAfterReferrals;
    private int failures;
    /** When to dial the next candidate. */
    private long dialAtMillis;
    /** Until then, a trial keeps this node at its source. */
    private long staysUntilMillis = Long.MIN_VALUE;
    private @Nullable String lastDialled;
    /** From when a node without a state accepts unconfirmed values. The wait begins at the first candidate with them. */
    private long acceptsAgedAtMillis = Long.MAX_VALUE;

    SourceSelector(FollowSettings settings, FollowedState state, RandomGenerator random, SourceLinks links, OwnPauses pauses) {
        this.settings = settings;
        this.state = state;
        this.random = random;
        this.links = links;
        this.pauses = pauses;
        this.standby = new StandbyLink(links, settings.address(), random);
        this.dialAtMillis = settings.addresses().isEmpty() ? Long.MAX_VALUE : 0;
    }

    @Nullable
    FeedSource source() {
        return source;
    }

    boolean hasStandby() {
        return standby.isReady();
    }

    private boolean isCandidate(long link) {
        return candidate != null && candidate.link == link;
    }

    /** When {@link #checkTimes} has to dial, or to give up a candidate. */
    long wakeAtMillis() {
        return candidate == null ? dialAtMillis
                : Math.max(Math.min(overdueAtMillis, candidate.dialledAtMillis + FeedTiming.ACCEPT_MILLIS_MAX + 1),
                        pauses.readsUntilMillis());
    }

    void checkTimes(long now) {
        if (!pauses.isCatchingUp(now)) {
            giveUpSilentLinks(now);
        }
        search(now);
    }

    private void giveUpSilentLinks(long now) {
        if (source != null && now - source.confirmedAtMillis > FeedTiming.AGE_MILLIS_MAX && !isFetching(now, source)) {
            leave(now, Reason.AGED);
        }
        if (candidate != null && now >= overdueAtMillis) {
            closeOverdue();
            overdue = candidate;
            candidate = null;
            dialAtMillis = now;
        }
        if (overdue != null && now - overdue.dialledAtMillis > FeedTiming.ACCEPT_MILLIS_MAX) {
            closeOverdue();
        }
        if (candidate != null && now - candidate.dialledAtMillis > FeedTiming.ACCEPT_MILLIS_MAX) {
            // The delay does not grow. That node may hang, and after its restart it waits only a moment for its followers.
            int failuresBefore = failures;
            reject(now, candidate, Reason.SILENT);
            failures = failuresBefore;
        }
        if (source != null && standby.isReady() && now - source.receivedAtMillis > FeedTiming.SILENCE_MILLIS) {
            mustMove = true;
        }
    }

    private void closeOverdue() {
        if (overdue != null) {
            links.close(overdue.link, Reason.SILENT);
            overdue = null;
        }
    }

    private void search(long now) {
        if (candidate == null && needsSource() && standby.isReady()) {
            ask(Objects.requireNonNull(standby.take(now)), false);
            overdueAtMillis = now + random.nextLong(FeedTiming.STANDBY_ANSWER_MILLIS, 2 * FeedTiming.STANDBY_ANSWER_MILLIS);
        } else if (candidate == null && now >= dialAtMillis) {
            List<String> group = referredTo.isEmpty() ? settings.addresses() : referral;
            String address = another(referredTo.isEmpty() ? group : referredTo);
            lastDialled = address;
            referredTo.remove(address);
            candidate = new FeedSource(links.dial(address, false), now, address, group);
            overdueAtMillis = Long.MAX_VALUE;
            isReturning = false;
        } else if (candidate == null && source != null && !mustMove && !pauses.isCatchingUp(now)) {
            standby.search(now);
        }
    }

    private boolean needsSource() {
        return source == null || mustMove;
    }

    /** Makes a link that is open the candidate. */
    private void ask(FeedSource upstream, boolean isReturn) {
        candidate = upstream;
        overdueAtMillis = Long.MAX_VALUE;
        isReturning = isReturn;
        lastDialled = upstream.address;
        links.askToFollow(upstream.link);
    }

    void onConnected(long now, FollowInput.Connected connected) {
        if (candidate != null && candidate.link == connected.link()) {
            candidate.address = connected.address();
            links.askToFollow(candidate.link);
            return;
        }
        FeedSource better = standby.onConnected(now, connected.link(), mayReturn(now));
        if (better != null) {
            ask(better, true);
        }
    }

    void onResolved(long now, FollowInput.Resolved resolved) {
        standby.onResolved(resolved, mayReturn(now));
    }

    private boolean mayReturn(long now) {
        return candidate == null && now >= staysUntilMillis;
    }

    /** Whether the node can stay at its source if the candidate fails. */
    private boolean isCandidateOptional() {
        return isReturning && !needsSource();
    }

    /** Whether a later state is on its way from this source. */
    private boolean isFetching(long now, FeedSource upstream) {
        return now - upstream.receivedAtMillis <= FeedTiming.AGE_MILLIS_MAX
                && state.lacks(Objects.requireNonNull(upstream.cluster), upstream.revision);
    }

    /** A random address other than the last one, which has just failed or belongs to the present source. */
    private String another(List<String> addresses) {
        List<String> others = addresses.stream().filter(it -> !it.equals(lastDialled)).toList();
        List<String> choice = others.isEmpty() ? addresses : others;
        return choice.get(random.nextInt(choice.size()));
    }

    /** Handles a frame that is not from the source. Returns the candidate if it has become the source; otherwise null. */
    @Nullable
    FeedSource onFirstFrame(long now, long link, FeedFrame frame) {
        if (overdue != null && overdue.link == link) {
            if (candidate != null) {
                links.close(candidate.link, Reason.REPLACED);
            }
            candidate = overdue;
            overdue = null;
        }
        FeedSource upstream = candidate;
        if (upstream == null || upstream.link != link) {
            return null;
        }
        switch (frame) {
            case FeedFrame.Refer refer -> onFullCandidate(now, upstream, refer.addresses());
            case FeedFrame.Rejected _ -> reject(now, upstream, Reason.REJECTED);
            case FeedFrame.Alive alive -> {
                Reason objection = objectionToCandidate(now, alive);
                if (objection == null) {
                    follow(now, upstream);
                    return upstream;
                }
                reject(now, upstream, objection);
            }
            default -> {
            }
        }
        return null;
    }

    private void onFullCandidate(long now, FeedSource upstream, List<String> others) {
        int failuresBefore = failures;
        reject(now, upstream, Reason.REFERRED);
        if (isCandidateOptional()) {
            return;
        } else if (!others.isEmpty()) {
            referTo(others);
        }
        if (!referredTo.isEmpty() && ++referrals % REFERRALS_MAX != 0) {
            failures = failuresBefore;
            dialAtMillis = now;
        } else if (++pausesAfterReferrals <= SHORT_PAUSES_MAX) {
            failures = failuresBefore;
        }
    }

    private @Nullable Reason objectionToCandidate(long now, FeedFrame.Alive alive) {
        Reason objection = state.objection(now, alive);
        if (objection != null) {
            return objection;
        } else if (source != null && !mustMove && state.isAheadOf(alive)) {
            return Reason.BEHIND;
        }
        return FollowedState.isAged(alive) && !acceptsAged(now) ? Reason.AGED : null;
    }

    /** A node that starts first looks for a source with confirmed values, because this candidate may only be cut off. */
    private boolean acceptsAged(long now) {
        acceptsAgedAtMillis = Math.min(acceptsAgedAtMillis, now + FeedTiming.START_MILLIS);
        return source == null && (state.status() != null || now >= acceptsAgedAtMillis);
    }

    private void follow(long now, FeedSource upstream) {
        if (source != null) {
            links.close(source.link, Reason.REPLACED);
        }
        closeOverdue();
        standby.onSource(now, upstream, !needsSource() && !isReturning);
        source = upstream;
        candidate = null;
        mustMove = false;
        failures = 0;
        referrals = 0;
        pausesAfterReferrals = 0;
        spare = referredTo;
        referredTo = new ArrayList<>();
        dialAtMillis = now + random.nextLong(settings.moveMillisMin(), settings.moveMillisMax() + 1);
    }

    /** The source asks this node to move to one of these addresses. The node stays until a candidate accepts it. */
    void onReferral(long now, List<String> addresses) {
        mustMove = true;
        if (addresses.isEmpty()) {
            referredTo = new ArrayList<>(spare);
        } else {
            // The node of the standby link is probably full too.
            standby.close();
            referTo(addresses);
        }
        dialSoon(now);
    }

    private void referTo(List<String> addresses) {
        referral = addresses;
        referredTo = new ArrayList<>(addresses);
        referredTo.remove(settings.address());
    }

    private void dialSoon(long now) {
        dialAtMillis = Math.min(dialAtMillis, now + random.nextLong(FeedTiming.REDIAL_MILLIS));
    }

    /** Postpones the move to another source. */
    void stay(long now) {
        staysUntilMillis = now + FeedTiming.ACCEPT_MILLIS_MAX;
        if (candidate == null && !needsSource()) {
            dialAtMillis = Math.max(dialAtMillis, staysUntilMillis);
        }
    }

    void onClosed(long now, long link) {
        if (source != null && source.link == link) {
            lost(now);
        } else if (candidate != null && candidate.link == link) {
            failed(now, now - candidate.dialledAtMillis);
        } else if (overdue != null && overdue.link == link) {
            overdue = null;
        } else {
            standby.onClosed(now, link);
        }
    }

    /** Only failed handshakes lengthen the delay, because thousands of those could overload a member. */
    void onUnreachable(long now, long link) {
        if (source != null) {
            onClosed(now, link);
        } else if (isCandidate(link)) {
            candidate = null;
            dialAtMillis = now + 1 + random.nextLong(FeedTiming.QUICK_REDIAL_MILLIS_MAX);
        }
    }

    /** Closes the link to the source, which must exist. */
    void leave(long now, Reason reason) {
        links.close(Objects.requireNonNull(source).link, reason);
        lost(now);
    }

    private void lost(long now) {
        source = null;
        // The attempts to leave a source that stops say nothing about those after its restart.
        failures = 0;
        standby.onSourceLost();
        referredTo.addAll(spare);
        spare = List.of();
        dialSoon(now);
        state.onSourceLost();
    }

    private void reject(long now, FeedSource upstream, Reason reason) {
        links.close(upstream.link, reason);
        failed(now, 0);
        if (reason == Reason.AGED && source == null) {
            // The members may have a majority soon, and then they expect their followers.
            dialAtMillis = Math.min(dialAtMillis,
                    now + FeedTiming.QUICK_REDIAL_MILLIS_MAX + random.nextLong(FeedTiming.QUICK_REDIAL_MILLIS_MAX));
        }
    }

    /** @param handshakeMillis how long the attempt has taken if its connection has ended; otherwise 0 */
    private void failed(long now, long handshakeMillis) {
        candidate = null;
        if (isCandidateOptional()) {
            return;
        }
        long doubledMillis = FeedTiming.REDIAL_MILLIS << Math.min(failures, 10);
        // A slow failure may mean that the CPU is overloaded. To lower the load, the delay grows by the time of an attempt.
        long delayMillisMax = Math.min(settings.redialMillisMax(), Math.max(doubledMillis, failures * handshakeMillis));
        failures++;
        if (state.status() == null) {
            delayMillisMax = Math.min(delayMillisMax, FeedTiming.QUICK_REDIAL_MILLIS_MAX);
        }
        dialAtMillis = now + 1 + random.nextLong(delayMillisMax);
    }
}
