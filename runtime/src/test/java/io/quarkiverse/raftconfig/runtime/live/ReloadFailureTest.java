package io.quarkiverse.raftconfig.runtime.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.junit.jupiter.api.Test;

/** The reason of a failure reaches logs and responses, so it has no message of an exception. */
class ReloadFailureTest {
    @Test
    void theReasonIsTheFirstCauseAndItsPlaceOutsideOfTheJdk() {
        Throwable cause = catchThrowable(() -> Integer.valueOf("canary"));

        String reason = ReloadFailure.reason(new IllegalStateException("canary", cause));

        assertThat(reason).startsWith("java.lang.NumberFormatException at " + ReloadFailureTest.class.getName())
                .doesNotContain("canary");
    }

    @Test
    void causesMayFormACycle() {
        RuntimeException one = new IllegalStateException("canary");
        one.initCause(new IllegalArgumentException("canary", one));

        assertThat(ReloadFailure.reason(one)).startsWith("java.lang.Illegal").doesNotContain("canary");
    }
}
