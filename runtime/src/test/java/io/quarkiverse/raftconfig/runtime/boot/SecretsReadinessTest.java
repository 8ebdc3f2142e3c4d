package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

/** Only a starting instance stays out of the load balancer for a secret that it can't read. */
class SecretsReadinessTest {
    private Set<String> unreadable = Set.of();
    private boolean hasSettled;
    private int exits;
    private final CompletableFuture<Boolean> usesStoredValues = new CompletableFuture<>();

    private SecretsReadiness started(boolean hasLacked) {
        var readiness = new SecretsReadiness(hasLacked, () -> unreadable, () -> hasSettled, () -> usesStoredValues,
                () -> exits++);
        readiness.update();
        return readiness;
    }

    @Test
    void aSecretThatArrivesWhileTheNodeCatchesUpKeepsItFromBecomingReady() {
        SecretsReadiness readiness = started(false);

        unreadable = Set.of("db.password");
        hasSettled = true;

        assertThat(readiness.admit()).contains("db.password");
    }

    @Test
    void anInstanceThatHasCaughtUpStaysReadyAndNeverExits() {
        // given an instance that no probe has asked yet
        hasSettled = true;
        SecretsReadiness readiness = started(false);

        // when it can't read a new secret, then it is ready
        unreadable = Set.of("db.password");
        readiness.update();
        assertThat(readiness.admit()).isNull();

        // and the repair does not end it
        unreadable = Set.of();
        usesStoredValues.complete(false);
        readiness.update();
        assertThat(exits).isZero();
    }

    @Test
    void soDoesOneThatWasReportedAsReadyBeforeItHadCaughtUp() {
        SecretsReadiness readiness = started(false);
        assertThat(readiness.admit()).isNull();

        unreadable = Set.of("db.password");

        assertThat(readiness.admit()).isNull();
    }

    @Test
    void aRepairDuringTheStartCountsOnlyWhenTheApplicationUsesTheValue() {
        SecretsReadiness readiness = started(true);
        assertThat(readiness.admit()).isNotNull();

        usesStoredValues.complete(true);

        assertThat(readiness.admit()).isNull();
    }

    @Test
    void exitsOnceIfItIsNotKnownWhichValuesItUses() {
        SecretsReadiness readiness = started(true);

        usesStoredValues.completeExceptionally(new IllegalStateException());
        readiness.update();

        assertThat(readiness.admit()).contains("must restart");
        assertThat(exits).isEqualTo(1);
    }
}
