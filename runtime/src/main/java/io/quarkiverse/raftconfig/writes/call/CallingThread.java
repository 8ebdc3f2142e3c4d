package io.quarkiverse.raftconfig.writes.call;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Information about the thread that calls the client. Each method is called on that thread. */
public interface CallingThread {
    /** False on an event loop. */
    boolean mayBlock();

    /**
     * The author of changes by this thread: the user of the current request, otherwise the name of the application. May
     * complete later, on any thread; never fails.
     */
    CompletionStage<String> caller();

    /** Where this thread gets its results: on its Vert.x context or, if there is none, on a thread of {@link #others}. */
    Executor answers();

    /**
     * Threads that may block. Their number is not limited, so they may wait for each other. They continue the trace of this
     * thread.
     */
    Executor others();
}
