package io.quarkiverse.raftconfig.fleet.followers;

import java.util.ArrayDeque;
import java.util.Deque;

import io.quarkiverse.raftconfig.sim.VirtualTime;

/** The one core of a source in a {@link Tree}. As on a real port, the newest handshake goes first. */
final class Processor {
    private final VirtualTime time;
    private final Deque<Job> jobs = new ArrayDeque<>();
    private boolean isBusy;

    private record Job(long micros, Runnable then) {
    }

    Processor(VirtualTime time) {
        this.time = time;
    }

    void run(long micros, Runnable then) {
        if (micros == 0) {
            then.run();
            return;
        }
        jobs.push(new Job(micros, then));
        if (!isBusy) {
            next();
        }
    }

    private void next() {
        Job job = jobs.poll();
        isBusy = job != null;
        if (job != null) {
            time.schedule(job.micros, () -> {
                job.then.run();
                next();
            });
        }
    }
}
