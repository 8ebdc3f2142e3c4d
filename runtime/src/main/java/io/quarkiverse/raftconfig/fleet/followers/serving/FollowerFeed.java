package io.quarkiverse.raftconfig.fleet.followers.serving;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.followers.ClusterRevision;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.followers.ResumePoint;
import io.quarkiverse.raftconfig.properties.state.DeltaEncoder;
import io.quarkiverse.raftconfig.properties.state.History;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.SharedSteps;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Leadership;

/**
 * Produces the frames for one connected follower. Only requests and responses are queued: deltas are computed from the current
 * state when the connection has room. So a follower that is slow or far behind needs no memory, and skips what it has missed.
 * <p>
 * The holder of a token for one application gets the states of its projection. A revision that has nothing for it sends no
 * frame. It learns the number with the next sign of life, or as soon as another frame names that revision.
 */
public final class FollowerFeed {
    /** A part of a step, so that a sign of life never waits long. */
    static final int PART_BYTES_MAX = 64 * 1024;

    final long link;
    final FeedFrame.Follow follower;
    final FollowerIdentity identity;
    /** Null unless this is the holder of a token that the store has. */
    @Nullable
    ApplicationFilter filter;
    /**
     * The result of the linearizable read for an unknown token, which is looked up again at this place. Null until then.
     */
    @Nullable
    ClusterRevision decisive;
    private final Deque<FeedFrame> queued = new ArrayDeque<>();
    /** The cluster in the last sign of life; null before the first. */
    private @Nullable ClusterId cluster;
    /** Null until the follower wants the steps of this cluster. */
    private @Nullable DeltaEncoder encoder;
    /** What the follower has, as long as this node is behind it. */
    private @Nullable ResumePoint resumePoint;
    private long confirmedAtMillis;
    private long aliveAtMillis;
    /** What the follower has been sent. */
    private Leadership leadership = Leadership.UNKNOWN;

    long receivedAtMillis;
    /** Whether its link was a standby link before. */
    boolean wasStandby;
    /** Null unless this node will never serve the follower. */
    private @Nullable Long refusedAtMillis;
    /** Waits for the first sign of life, because the follower would take an earlier referral for a refusal. */
    private FeedFrame.@Nullable Refer referral;
    /** The latest revision that a frame to the follower has named. */
    private long namedRevision;
    private boolean hasEnded;

    public FollowerFeed(long now, long link, FeedFrame.Follow follower, FollowerIdentity identity) {
        this.link = link;
        this.receivedAtMillis = now;
        this.follower = follower;
        this.identity = identity;
    }

    /** The next frame; null if the follower has all that there is. */
    @Nullable
    FeedFrame next(long now, @Nullable FeedStatus status) {
        FeedFrame first = queued.poll();
        if (first != null || status == null || !isServed()) {
            return first;
        }
        if (referral != null && cluster != null) {
            FeedFrame refer = referral;
            referral = null;
            return refer;
        }
        PublishedState state = filter == null ? status.state() : filter.projection.state();
        DeltaEncoder current = encoder;
        boolean isAliveDue = isAliveDue(now, status);
        if (isAliveDue) {
            namedRevision = Math.max(namedRevision, state.revision());
            // An empty step goes first, so that the follower can compare the hash.
            if (filter == null || current == null || !current.lacksOnlyRevisionOf(state)) {
                return alive(now, status, state);
            }
        }
        if (current == null || (!current.isInStep() && !begin(current, state))) {
            return null;
        }
        byte[] part = current.next(PART_BYTES_MAX);
        if (isAliveDue && !current.isInStep() && !hasNews(status)) {
            return new FeedFrame.Skip(Bytes.wrap(part), alive(now, status, state));
        }
        return new FeedFrame.Part(!current.isInStep(), Bytes.wrap(part));
    }

    /**
     * Signs of life run down the tree in one wave, so that the age does not grow at each node. A member begins one in each
     * period of its clock, however many writes there are. A follower passes on each wave, even if that comes a little early.
     */
    private boolean isAliveDue(long now, FeedStatus status) {
        boolean isWave = status.path().isEmpty() ? status.confirmedAtMillis() >= FeedTiming.nextWaveMillis(confirmedAtMillis)
                : status.confirmedAtMillis() - confirmedAtMillis >= FeedTiming.ALIVE_MILLIS - FeedTiming.TICK_MILLIS;
        return isWave || hasNews(status) || now - aliveAtMillis >= FeedTiming.ALIVE_MILLIS + FeedTiming.TICK_MILLIS / 2;
    }

    /** The time of the confirmation goes back when a serving follower takes the state of a restored store. */
    private boolean hasNews(FeedStatus status) {
        return !status.cluster().equals(cluster) || !status.leadership().equals(leadership)
                || status.confirmedAtMillis() < confirmedAtMillis;
    }

    private FeedFrame.Alive alive(long now, FeedStatus status, PublishedState state) {
        long intervalMillis = cluster == null ? 0 : Math.max(1, now - aliveAtMillis);
        if (!status.cluster().equals(cluster)) {
            encoder = null;
            cluster = status.cluster();
        }
        confirmedAtMillis = status.confirmedAtMillis();
        aliveAtMillis = now;
        Leadership changed = status.leadership().equals(leadership) ? null : status.leadership();
        leadership = status.leadership();
        return new FeedFrame.Alive(status.cluster(), state.revision(), state.propertiesHash(), state.lastApplied(),
                Math.max(0, now - confirmedAtMillis), status.path(), status.formerClusters(), changed, intervalMillis);
    }

    private boolean begin(DeltaEncoder current, PublishedState state) {
        ResumePoint old = resumePoint;
        if (old != null && old.revision() > state.revision()) {
            return false;
        } else if (old != null && state.had(old.revision(), old.hash())) {
            current.resume(state, old.revision(), old.newestKey());
        }
        resumePoint = null;
        return current.begin(state, namedRevision);
    }

    /** Ignored if it is about a cluster that this node has left meanwhile. */
    void resume(FeedFrame.Resume resume, SharedSteps steps) {
        if (resume.cluster().equals(cluster)) {
            encoder = new DeltaEncoder(filter != null, true);
            encoder.share(steps);
            resumePoint = resume.known();
            if (resume.skipsAhead()) {
                encoder.mergeNextStep();
            }
        }
    }

    /** @param frame an answer, a request, or of a trial */
    void send(FeedFrame frame) {
        if (!hasEnded) {
            queued.add(frame);
            namedRevision = Math.max(namedRevision, revisionIn(frame));
        }
    }

    /** The revision that the follower needs for this frame; 0 for none. */
    private static long revisionIn(FeedFrame frame) {
        return switch (frame) {
            case FeedFrame.Try request -> request.revision();
            case FeedFrame.Answer(_, FeedResponse response) -> {
                ClusterRevision clusterRevision = response.shownAt();
                yield clusterRevision == null ? 0 : clusterRevision.revision();
            }
            case FeedFrame.Ask(_, _, FeedRequest.Check check) ->
                check.checkRequest() == null ? 0 : check.checkRequest().revision();
            case FeedFrame.Ask(_, _, FeedRequest.RollCall call) -> call.revision();
            case FeedFrame.Ask(_, _, FeedRequest.Await(long revision)) -> revision;
            default -> 0;
        };
    }

    /** The frame as this node may use it; null if it may not. */
    @Nullable
    FeedFrame filtered(FeedFrame frame) {
        if (filter == null || hasEnded) {
            return identity.tokenKey() == null ? frame : null;
        }
        return switch (filter.up(frame)) {
            case ApplicationFilter.Passed(FeedFrame passed) -> passed;
            case ApplicationFilter.Ignored _ -> null;
            case ApplicationFilter.Refused(var answer) -> {
                send(answer);
                yield null;
            }
            case ApplicationFilter.Forged _ -> {
                end();
                yield null;
            }
        };
    }

    /** A holder that lacks no change of its scope is as good as at the newest revision. */
    long effectiveRevision(long reportedRevision) {
        PublishedState state = filter == null ? null : filter.projection.state();
        if (state == null || reportedRevision == 0 || !state.history().reaches(reportedRevision)) {
            return reportedRevision;
        }
        Long lacking = state.history().firstAfter(reportedRevision);
        return lacking != null ? lacking - 1 : Math.max(reportedRevision, state.revision());
    }

    /** False if {@code revision}, which this node has, is known to have nothing for the follower. */
    boolean isConcernedBy(long revision) {
        History history = filter == null ? null : filter.projection.state().history();
        return history == null || !history.reaches(revision - 1) || history.find(revision) != null;
    }

    /** Adds what this node knows about the credentials of instances that the follower has reported. */
    BuildInstances withCredentials(BuildInstances reported) {
        if (filter != null) {
            return reported.using(filter.token.id());
        } else if (identity.kind() != FollowerIdentity.Kind.PEER) {
            return reported.withCredentials(Map.of());
        }
        return follower.address() == null ? reported.using(BuildInstances.PEER) : reported;
    }

    /** Asks a follower that is served to move. */
    void refer(List<String> addresses) {
        referral = new FeedFrame.Refer(addresses);
    }

    /** The follower is not accepted, and should try these addresses. */
    void refuse(long now, List<String> addresses) {
        queued.add(new FeedFrame.Refer(addresses));
        refusedAtMillis = now;
    }

    /** The store lacks its token. */
    void reject(long now) {
        queued.add(new FeedFrame.Rejected());
        refusedAtMillis = now;
    }

    /** The follower gets nothing more, and its link is closed. */
    void end() {
        hasEnded = true;
        queued.clear();
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Whether it has a token of which this node does not know yet whether the store has it. */
    boolean isUndecided() {
        return identity.tokenKey() != null && filter == null && refusedAtMillis == null;
    }

    boolean isServed() {
        return !hasEnded && refusedAtMillis == null && !isUndecided();
    }

    /** Whether the connection is to be closed: it has ended, or the follower is silent, or stays after a refusal. */
    boolean isOver(long now) {
        return hasEnded || now - receivedAtMillis > FeedTiming.AGE_MILLIS_MAX
                || (refusedAtMillis != null && now - refusedAtMillis > FeedTiming.LEAVE_MILLIS_MAX);
    }
}
