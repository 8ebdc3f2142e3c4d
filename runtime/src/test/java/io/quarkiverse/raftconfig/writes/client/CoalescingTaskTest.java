package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

/** The task that notifies the application's observers must keep running. */
class CoalescingTaskTest {
    @Test
    void oneThatHasFailedIsRunAgainWhenItIsAskedFor() {
        // given a task that fails the first time
        AtomicInteger runs = new AtomicInteger();
        CoalescingTask task = new CoalescingTask(() -> {
            if (runs.incrementAndGet() == 1) {
                throw new IllegalStateException("told by the test");
            }
        }, Runnable::run);
        assertThatThrownBy(task::request).isInstanceOf(IllegalStateException.class);

        // when it is asked for again, then it runs
        task.request();
        assertThat(runs).hasValue(2);
    }
}
