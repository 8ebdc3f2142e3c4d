package io.quarkiverse.raftconfig.cluster.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.sim.VirtualTime;

/** A disk that never answers is distinguished from a slow one, and from a paused process. */
class FileThreadTest {
    private final VirtualTime time = new VirtualTime();
    private final SimLoop loop = new SimLoop(time);
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<Throwable> hangs = new ArrayList<>();
    private final FileThread files = new FileThread(tasks::add, loop, hangs::add);

    private void pass(int minutes) {
        time.passMillis(Duration.ofMinutes(minutes).toMillis());
    }

    @Test
    void taskThatNeverEndsIsAHang() {
        // given a task that begins when others have ended
        files.run(() -> null, hangs::add);
        tasks.remove().run();
        pass(60);
        files.run(() -> null, hangs::add);

        // when it does not end
        pass(10);
        assertThat(hangs).isEmpty();
        pass(2);

        // then that is reported
        assertThat(hangs).singleElement().asString()
                .contains("has not responded to the writing or reading of a snapshot for 10 minutes");
    }

    @Test
    void longTaskThatGoesOnIsNone() {
        files.run(() -> null, hangs::add);
        for (int i = 0; i < 10; i++) {
            pass(9);
            files.progressed();
        }
        assertThat(hangs).isEmpty();
    }

    @Test
    void neitherIsAProcessThatStoodStill() {
        // given a task that has begun
        files.run(() -> null, hangs::add);

        // when all stands still, for an hour each time
        for (int i = 0; i < 3; i++) {
            loop.pause();
            pass(60);
            loop.resume();
            time.passMillis(1);
        }

        // then the disk is not blamed
        assertThat(hangs).isEmpty();
        tasks.remove().run();
        pass(60);
        assertThat(hangs).isEmpty();
    }
}
