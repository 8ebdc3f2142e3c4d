package io.quarkiverse.raftconfig.rest.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.writes.client.SharedPermits;
import io.smallrye.mutiny.Uni;

/** Which requests a node with a heap of 400 MiB admits. Its budget is 100 MiB. */
class MemoryBudgetTest {
    private static final long MIB = 1 << 20;

    private final MemoryBudget budget = new MemoryBudget(400 * MIB, Runnable::run);

    @Test
    void aTeamThatHasUsedUpTheBudgetLeavesAReserveForOthers() {
        // given a team with requests of 100 MiB
        claim("orders").add(60 * MIB);
        claim("orders").add(40 * MIB);

        // then it gets no more, except for small requests
        assertRejected(claim("orders"), MIB, LimitExceeded.Kind.TOO_MANY_REQUESTS);
        claim("orders").add(200_000);

        // and another team gets two thirds of the reserve
        assertRejected(claim("billing"), 17 * MIB, LimitExceeded.Kind.TOO_MANY_REQUESTS);
        claim("billing").add(16 * MIB);
    }

    @Test
    void aRequestMayNeedHalfOfTheHeapButNotBesideAnotherOne() {
        claim("orders").add(200 * MIB);
        claim("orders").add(25 * MIB);

        assertRejected(claim("billing"), 200 * MIB, LimitExceeded.Kind.TOO_MANY_REQUESTS);
        assertRejected(claim("billing"), 201 * MIB, LimitExceeded.Kind.TOO_LARGE);
    }

    @Test
    void ofTwoRequestsThatOutgrowTheBudgetOneGoesOn() {
        MemoryClaim first = claim("orders");
        MemoryClaim second = claim("orders");
        first.add(45 * MIB);
        second.add(45 * MIB);

        assertRejected(first, 25 * MIB, LimitExceeded.Kind.TOO_MANY_REQUESTS);
        second.add(25 * MIB);
    }

    @Test
    void oneBackupAlwaysHasRoom() {
        // given a budget and a reserve that are used up
        claim("orders").add(60 * MIB);
        claim("orders").add(40 * MIB);
        claim("billing").add(16 * MIB);

        // then a backup is admitted, and a second one when the first has ended
        MemoryClaim first = backup();
        first.add(300 * MIB);
        assertRejected(backup(), 100 * MIB, LimitExceeded.Kind.TOO_MANY_REQUESTS);
        first.releaseUnlessRunning();
        backup().add(300 * MIB);
    }

    @Test
    void aRequestKeepsItsMemoryUntilItsWorkHasEndedEvenIfItsClientLeaves() {
        // given a large request whose client has left
        MemoryClaim left = claim("orders");
        left.add(75 * MIB);
        CompletableFuture<String> work = new CompletableFuture<>();
        left.keptDuring(Uni.createFrom().completionStage(work)).subscribe().with(result -> {
        }).cancel();
        left.releaseUnlessRunning();

        // then its memory still counts, and it gets no more
        assertRejected(claim("orders"), 75 * MIB, LimitExceeded.Kind.TOO_MANY_REQUESTS);
        assertRejected(left, 1, LimitExceeded.Kind.TOO_MANY_REQUESTS);

        // when its work ends, then the whole budget is free
        assertThat(work.complete("done")).isTrue();
        claim("orders").add(75 * MIB);
        claim("orders").add(25 * MIB);
    }

    private MemoryClaim claim(String login) {
        return budget.newClaim(() -> new SharedPermits.Account(Set.of(login), login.equals("admin")));
    }

    private MemoryClaim backup() {
        MemoryClaim claim = claim("admin");
        claim.markAsBackup();
        return claim;
    }

    private static void assertRejected(MemoryClaim claim, long bytes, LimitExceeded.Kind kind) {
        assertThatExceptionOfType(LimitExceeded.class).isThrownBy(() -> claim.add(bytes)).matches(it -> it.kind() == kind);
    }
}
