package io.quarkiverse.raftconfig.sim;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;

/**
 * The loop of one process of a node. After a kill it does nothing any more. After a pause, as by SIGSTOP, it runs the tasks
 * that it has missed.
 */
public final class SimLoop implements NodeEventLoop {
    /** Longer than a timer of one millisecond takes on the slowest clock. */
    private static final long CATCH_UP_MICROS = 5_000;

    private final VirtualTime time;
    private final SimClock clock;
    private final Runnable afterTask;
    private final Queue<Runnable> missed = new ArrayDeque<>();
    private boolean killed;
    private boolean paused;
    private boolean ofAnotherBuild;
    private int pauses;
    private long caughtUpAtMicros;
    private @Nullable Lane laneAtWork;
    private final Set<SimTimer> armed = new HashSet<>();

    /** A thread beside the loop: its results reach the loop when its task has ended. */
    interface Lane {
        void runWhenDone(Runnable news);
    }

    /** With a correct clock that stands still while the node works. */
    public SimLoop(VirtualTime time) {
        this(time, () -> false);
    }

    /** @param clockMoves called whenever the node reads its clock: whether a millisecond has ended since the last read */
    public SimLoop(VirtualTime time, BooleanSupplier clockMoves) {
        this(time, new SimClock(time, clockMoves), () -> {
        });
    }

    /** @param afterTask runs after every task of this loop */
    SimLoop(VirtualTime time, SimClock clock, Runnable afterTask) {
        this.time = time;
        this.clock = clock;
        this.afterTask = afterTask;
    }

    /** Sets the wall clock to another time. */
    public void jumpWall(long millis) {
        clock.jumpWall(millis);
    }

    /** See {@link AnotherBuild}. */
    public void ofAnotherBuild(boolean is) {
        ofAnotherBuild = is;
    }

    public void kill() {
        killed = true;
        missed.clear();
    }

    boolean isKilled() {
        return killed;
    }

    public void pause() {
        paused = true;
        pauses++;
    }

    /** How many times it was paused. */
    int pauses() {
        return pauses;
    }

    boolean isPaused() {
        return paused;
    }

    /** Whether a request that expired during a pause may still be waiting for its timer. */
    boolean hasJustResumed() {
        return time.nowMicros() < caughtUpAtMicros;
    }

    public void resume() {
        paused = false;
        caughtUpAtMicros = time.nowMicros() + CATCH_UP_MICROS;
        for (Runnable task = missed.poll(); task != null; task = missed.poll()) {
            Runnable next = task;
            time.schedule(0, () -> run(next));
        }
    }

    /** How many timers are armed. */
    public int timers() {
        return armed.size();
    }

    /**
     * Whether a timer is overdue. A timer that was set by a slow clock is late when the clock becomes fast, because nothing
     * sets it again.
     */
    boolean ringsLate() {
        return armed.stream().anyMatch(timer -> timer.dueMillis < clock.nowMillis());
    }

    void laneAtWork(@Nullable Lane lane) {
        laneAtWork = lane;
    }

    /** Runs the task of another thread now. What it gives to this loop arrives after {@code micros}. */
    public void reportLate(Runnable task, long micros) {
        laneAtWork = news -> time.schedule(micros, () -> run(news));
        try {
            task.run();
        } finally {
            laneAtWork = null;
        }
    }

    @Override
    public void execute(Runnable task) {
        if (laneAtWork != null) {
            laneAtWork.runWhenDone(task);
        } else {
            time.schedule(0, () -> run(task));
        }
    }

    /** Runs the task now, like an event from outside the process. */
    void run(Runnable task) {
        if (killed) {
            return;
        }
        if (paused) {
            missed.add(task);
            return;
        }
        AnotherBuild.runs(ofAnotherBuild, task);
        afterTask.run();
    }

    @Override
    public Timer schedule(long delayMillis, Runnable task) {
        SimTimer timer = new SimTimer(nowMillis() + Math.max(0, delayMillis), task);
        armed.add(timer);
        timer.arm();
        return timer;
    }

    @Override
    public long nowMillis() {
        return clock.read();
    }

    @Override
    public long wallClockMillis() {
        return clock.wallMillis();
    }

    private final class SimTimer implements Timer {
        private final long dueMillis;
        private final Runnable task;
        private boolean over;

        SimTimer(long dueMillis, Runnable task) {
            this.dueMillis = dueMillis;
            this.task = task;
        }

        void arm() {
            time.schedule(clock.microsUntil(dueMillis), this::ring);
        }

        private void ring() {
            if (over || killed) {
                return;
            }
            if (clock.nowMillis() < dueMillis) {
                // The clock was slowed down meanwhile.
                arm();
                return;
            }
            run(() -> {
                if (!over) {
                    end();
                    task.run();
                }
            });
        }

        @Override
        public void cancel() {
            if (!over) {
                end();
            }
        }

        private void end() {
            over = true;
            armed.remove(this);
        }
    }
}
