package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.get;
import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** A member whose disk hangs holds no HTTP request while another member leads, so that the client can ask that one. */
class HungDiskTest {
    /** More than the leader sends to a member without an acknowledgement. */
    private static final int WRITES_TO_FALL_BEHIND = 70;
    private static final long ELECTION_TIMEOUT_MILLIS = 1_000;
    private static final long AT_ONCE_MILLIS = 20;

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode member = installation.member();

    static List<Exchange> requestsThatNeedTheLeader() {
        return List.of(put("shop.note", 1), put("shop.note", 1).query("dryRun", true),
                put("shop.note", 1).header("Idempotency-Key", "once"), put("shop.password", 1),
                new Exchange("DELETE", "properties/behind"),
                new Exchange("POST", "import").query("mode", "merge").body("text/plain", "shop.note=1"),
                post("webhooks/resume"),
                new Exchange("POST", "leader/transfer").body("application/json", "{\"to\":\"n3\"}"), post("secrets/encrypt"),
                get("properties"), get("properties/behind"), get("revisions"), get("export"), get("backup"), get("webhooks"),
                get("properties").query("consistency", "local").query("minRevision", WRITES_TO_FALL_BEHIND));
    }

    private static Exchange post(String path) {
        return new Exchange("POST", path).body("application/json", "{}");
    }

    @ParameterizedTest
    @MethodSource("requestsThatNeedTheLeader")
    void itRejectsAtOnceAndChangesNothing(Exchange request) {
        // given
        fallBehind();
        long revision = installation.revision();
        awaitDetection();

        // when
        long begunAt = installation.time().nowMillis();
        Answer answer = installation.send(member, request);

        // then
        assertThat(installation.time().nowMillis() - begunAt).isLessThan(AT_ONCE_MILLIS);
        assertThat(answer.status()).as("%s", answer).isEqualTo(503);
        assertThat(answer.json().get("detail").textValue()).contains("disk");
        assertThat(installation.revision()).isEqualTo(revision);
    }

    @Test
    void requestsInProgressEndWhenItNoticesTheDisk() {
        // given a write and a read that wait for this member to catch up
        fallBehind();
        CompletableFuture<Answer> write = begin(member, put("shop.note", 1));
        installation.time().passMillis(100);
        CompletableFuture<Answer> read = begin(member, get("properties"));
        installation.time().passMillis(100);
        assertThat(List.of(write, read)).noneMatch(CompletableFuture::isDone);

        // when
        awaitDetection();

        // then the write, which is committed, succeeds
        assertThat(write).isCompletedWithValueMatching(Answer::isSuccess);
        assertThat(read).isCompletedWithValueMatching(answer -> answer.status() == 503);
        assertThat(installation.leader().stored()).containsKey("shop.note");
    }

    @Test
    void localReadsAndTheStatusStillAnswer() {
        // given
        fallBehind();
        awaitDetection();

        // when, then
        assertThat(installation.send(member, get("properties/behind").query("consistency", "local")).status()).isEqualTo(200);
        assertThat(installation.json(member, get("status")).toString()).contains("the disk does not answer");
    }

    @Test
    void theJavaApiWaitsForTheDisk() {
        // given
        Runnable repair = fallBehind();
        awaitDetection();

        // when
        var write = member.store().put("shop.note", "1").subscribeAsCompletionStage();
        var read = member.client().read(ReadOptions.LINEARIZABLE).subscribeAsCompletionStage();
        installation.time().passMillis(2_000);

        // then both end when the disk answers, and the HTTP API serves again
        assertThat(write).isNotDone();
        assertThat(read).isNotDone();
        repair.run();
        installation.get(write);
        installation.get(read);
        assertThat(member.stored()).containsKey("shop.note");
        assertThat(installation.send(member, put("shop.note", 2)).status()).isEqualTo(200);
    }

    @Test
    void aStoreOfOneMemberWaitsForItsDisk() {
        // given
        Installation alone = new Installation(1, Safeguard.DIRECT, Instant.EPOCH.plusSeconds(1));
        alone.json(alone.leader(), put("shop.note", 0));
        Runnable repair = alone.hangDisk(alone.leader());
        var first = put("shop.note", 1).send(alone.leader().api(), alone.time()).answer().toCompletableFuture();
        alone.time().passMillis(2 * ELECTION_TIMEOUT_MILLIS);
        assertThat(alone.json(alone.leader(), get("status")).toString()).contains("the disk does not answer");

        // when
        var second = put("shop.note", 2).send(alone.leader().api(), alone.time()).answer().toCompletableFuture();
        alone.time().passMillis(ELECTION_TIMEOUT_MILLIS);
        repair.run();

        // then
        assertThat(List.of(alone.get(first), alone.get(second))).allMatch(Answer::isSuccess);
    }

    /** The disk of the member hangs, and it has not noticed that yet. Returns what repairs the disk. */
    private Runnable fallBehind() {
        Runnable repair = installation.hangDisk(member);
        for (int i = 0; i < WRITES_TO_FALL_BEHIND; i++) {
            installation.json(installation.leader(), put("behind", i));
        }
        return repair;
    }

    private void awaitDetection() {
        installation.time().passMillis(ELECTION_TIMEOUT_MILLIS + AT_ONCE_MILLIS);
    }

    private CompletableFuture<Answer> begin(WiredNode to, Exchange request) {
        return request.send(to.api(), installation.time()).answer().toCompletableFuture();
    }
}
