package io.quarkiverse.raftconfig.fleet.followers;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.CheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.checks.model.SchemaDescription;
import io.quarkiverse.raftconfig.fleet.checks.model.StaleReader;
import io.quarkiverse.raftconfig.fleet.checks.model.StandaloneValues;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.rejection.CodedViolation;

/** The response to a {@link FeedRequest}. */
public sealed interface FeedResponse {

    /** Where a state must be to show what this response is about; null if any state will do. */
    default @Nullable ClusterRevision shownAt() {
        return this instanceof Written written ? written.clusterRevision()
                : this instanceof ReadAt read ? read.clusterRevision() : null;
    }

    /**
     * The write was applied.
     *
     * @param clusterRevision of a state that shows it
     * @param outcome an encoded {@code Outcome}
     * @param checkResults of the applications that the member has asked
     */
    record Written(ClusterRevision clusterRevision, Bytes outcome, CombinedCheckResults checkResults) implements FeedResponse {
    }

    /**
     * A state at {@code clusterRevision} or later shows all that was written before the request.
     *
     * @param checkResults as in {@link Written}, for a dry run
     */
    record ReadAt(ClusterRevision clusterRevision, CombinedCheckResults checkResults) implements FeedResponse {
    }

    /**
     * The answer of an application.
     *
     * @param problems why it rejects the write; empty if it does not
     * @param description null unless it was asked for its schema
     * @param standalone null unless it was asked for the file that replaces the store, and has the revision of the request
     */
    record Checked(List<CodedViolation> problems, CheckResult checkResult,
            @Nullable SchemaDescription description, @Nullable StandaloneValues standalone) implements FeedResponse {
        public Checked {
            problems = List.copyOf(problems);
        }

        public Checked(List<CodedViolation> problems, CheckResult checkResult, @Nullable SchemaDescription description) {
            this(problems, checkResult, description, null);
        }

        public Checked(List<CodedViolation> problems) {
            this(problems, CheckResult.NONE, null);
        }
    }

    /**
     * How many followers use the revision, of those that were connected at the time of the request.
     *
     * @param followers all of them
     * @param behind how many of them may lack it, or have a place that does not use its values
     * @param lost how many of them have disconnected since, or have lately lost their source: they may follow another node
     * @param stale the first {@link #STALE_MAX} of these places
     */
    record Awaited(long followers, long behind, long lost, List<StaleReader> stale) implements FeedResponse {

        private static final int STALE_MAX = 20;

        /** Of a node without followers. */
        public static final Awaited NOBODY = new Awaited(0, 0, 0);

        public Awaited {
            stale = stale.stream().limit(STALE_MAX).toList();
        }

        public Awaited(long followers, long behind, long lost) {
            this(followers, behind, lost, List.of());
        }

        public Awaited and(Awaited other) {
            return new Awaited(followers + other.followers, behind + other.behind, lost + other.lost,
                    Stream.concat(stale.stream(), other.stale.stream()).toList());
        }

        /** For a follower, which does not learn what other applications have. */
        public Awaited withoutPlaces() {
            return new Awaited(followers, behind, lost);
        }
    }

    /** The instances on a node and below it that a {@link FeedRequest.RollCall} has asked for. */
    record Present(List<Instance> instances) implements FeedResponse {

        public Present {
            instances = List.copyOf(instances);
        }

        public Present and(Present other) {
            return new Present(Stream.concat(instances.stream(), other.instances.stream()).toList());
        }
    }

    /**
     * @param reason for the caller; contains no value of a property
     * @param violations the same with codes, as in {@code RejectedWrite.violations}; empty if the sender has none
     */
    record Failed(FailureCause kind, String reason, List<CodedViolation> violations) implements FeedResponse {
        public Failed {
            violations = List.copyOf(violations);
        }

        public Failed(FailureCause kind, String reason) {
            this(kind, reason, List.of());
        }
    }

    /** What is known of a failed request. */
    enum FailureCause {
        /** Certainly not done: nobody who could do it was reached, such as a leader or an instance of a build. */
        UNAVAILABLE,
        /** It may have been done, or may yet be. */
        OUTCOME_UNKNOWN,
        /** Certainly not done: the store is full. */
        STORE_FULL,
        /** Certainly not done: too many requests are in progress. */
        TOO_MANY_REQUESTS,
        /** Certainly not done: a follower may not write this, or the value is invalid. */
        REFUSED
    }
}
