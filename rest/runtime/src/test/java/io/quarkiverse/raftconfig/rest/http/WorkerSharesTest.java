package io.quarkiverse.raftconfig.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

import org.junit.jupiter.api.Test;

/** One login can't take all worker threads. */
class WorkerSharesTest {
    private final Queue<Runnable> started = new ArrayDeque<>();
    private final WorkerShares shares = new WorkerShares(started::add, 2, 4);
    private final List<String> done = new ArrayList<>();

    @Test
    void theTasksOfOneLoginDoNotDelayThoseOfAnother() {
        // given four tasks of one login, and then one of another
        for (String task : List.of("a1", "a2", "a3", "a4", "b1")) {
            shares.execute(task.substring(0, 1), () -> done.add(task));
        }

        // then three start at once, and the others when these end
        assertThat(started).hasSize(3);
        while (!started.isEmpty()) {
            started.remove().run();
        }
        assertThat(done).containsExactly("a1", "a2", "b1", "a3", "a4");

        // and the login has its whole share again
        shares.execute("a", () -> done.add("a5"));
        shares.execute("a", () -> done.add("a6"));
        assertThat(started).hasSize(2);
    }

    @Test
    void manyLoginsLeaveThreadsForOtherWorkAndTakeTurns() {
        // given two logins that use all threads for logins, and have more tasks
        for (String task : List.of("a1", "a2", "a3", "a4", "b1", "b2", "b3", "b4", "c1")) {
            shares.execute(task.substring(0, 1), () -> done.add(task));
        }
        assertThat(started).hasSize(4);

        // when their tasks end, then a third login gets its turn before they get their second
        while (!started.isEmpty()) {
            started.remove().run();
            assertThat(started).hasSizeLessThanOrEqualTo(4);
        }
        assertThat(done).hasSize(9).containsSubsequence("c1", "a4").containsSubsequence("c1", "b4");
    }
}
