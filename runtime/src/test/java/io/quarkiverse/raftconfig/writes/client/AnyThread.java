package io.quarkiverse.raftconfig.writes.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;

import io.quarkiverse.raftconfig.writes.call.CallingThread;

/** The thread of a test: it may block, and all is told on it at once, unless the test says otherwise. */
public final class AnyThread implements CallingThread {
    boolean isEventLoop;
    String caller = "orders";
    Executor tellsBy = Runnable::run;
    private final Executor others;

    AnyThread() {
        this(ForkJoinPool.commonPool());
    }

    private AnyThread(Executor others) {
        this.others = others;
    }

    /** The only thread of a test on virtual time, which would pass while another thread works. */
    public static AnyThread alone() {
        return new AnyThread(Runnable::run);
    }

    @Override
    public boolean mayBlock() {
        return !isEventLoop;
    }

    @Override
    public CompletionStage<String> caller() {
        return CompletableFuture.completedFuture(caller);
    }

    @Override
    public Executor answers() {
        return tellsBy;
    }

    @Override
    public Executor others() {
        return others;
    }
}
