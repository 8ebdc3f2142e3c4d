package io.quarkiverse.raftconfig.fleet.followers.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletionException;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse.Failed;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse.FailureCause;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;

class FeedFailuresTest {
    @Test
    void aRejectionKeepsItsCodeOnTheWayToAFollower() {
        // given
        CodedViolation reserved = ReasonCode.NAME_RESERVED.of("a").at("b");

        // when
        Failed response = FeedFailures.toResponse(new CompletionException(RejectedWrite.refused(List.of(reserved))));

        // then the response has no hint, and the follower adds that of the Java API once
        assertThat(response).isEqualTo(new Failed(FailureCause.REFUSED, reserved.sentence(), List.of(reserved)));
        RejectedWrite received = (RejectedWrite) FeedFailures.toException(response);
        assertThat(received.violations()).singleElement().satisfies(it -> {
            assertThat(it.reason().is(ReasonCode.NAME_RESERVED)).isTrue();
            assertThat(it.reason().arguments()).containsEntry("forwarded", "true").containsEntry("property", "b");
        });
        assertThat(received.forJavaApi()).isInstanceOf(Refused.class).hasMessage(
                "write is rejected: " + reserved.sentence() + ". To plan its change, use WriteOptions.withAt or withUntil");
        assertThat(WorkTimeMetrics.reason(received)).isEqualTo("conflict");
    }

    @Test
    void aRejectionWithoutACodeIsSentAsText() {
        Failed response = FeedFailures.toResponse(RejectedWrite.byMember("no"));

        assertThat(response).isEqualTo(new Failed(FailureCause.REFUSED, "no"));
        assertThat(((RejectedWrite) FeedFailures.toException(response)).violations())
                .containsExactly(ReasonCode.REJECTED_BY_MEMBER.of("no").with("forwarded", true).at("write"));
    }

    @Test
    void anUncheckedWriteCanBeRepeatedLater() {
        CodedReason unchecked = ReasonCode.UNCHECKED.of("orders");

        Failed response = FeedFailures.toResponse(RejectedWrite.unchecked(List.of("orders"), unchecked));

        assertThat(response).isEqualTo(new Failed(FailureCause.UNAVAILABLE, unchecked.message(), List.of(unchecked.at(""))));
        RejectedWrite received = (RejectedWrite) FeedFailures.toException(response);
        assertThat(received.forJavaApi()).isInstanceOf(NoLeader.class).hasMessageStartingWith(unchecked.message());
        assertThat(WorkTimeMetrics.reason(received)).isEqualTo("no_leader");
    }

    @Test
    void otherFailuresSayWhetherTheWriteMayStillBeMade() {
        assertThat(List.of(new NoLeader("why"), new OutcomeUnknown("why"),
                new LimitExceeded(LimitExceeded.Kind.TOO_MANY_REQUESTS, "why"),
                new RequestFailedException(RequestFailure.STORE_FULL, "why"), new IllegalStateException("a secret value")))
                .map(FeedFailures::toResponse).containsExactly(new Failed(FailureCause.UNAVAILABLE, "why"),
                        new Failed(FailureCause.OUTCOME_UNKNOWN, "why"), new Failed(FailureCause.TOO_MANY_REQUESTS, "why"),
                        new Failed(FailureCause.STORE_FULL, "why"),
                        new Failed(FailureCause.OUTCOME_UNKNOWN, "IllegalStateException"));
    }
}
