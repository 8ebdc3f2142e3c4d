package io.quarkiverse.raftconfig.runtime.boot;

import io.quarkiverse.raftconfig.cluster.node.NodeThreads;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;

/** The threads and the data directory that a node holds until it stops. Tests replace them with one loop in virtual time. */
interface NodeResources {
    NodeEventLoop loop();

    NodeExecutors executors();

    /** Whether the current thread is that of the loop. */
    boolean isOnLoop();

    /** Whether a thread has died, or has lost a task. */
    default boolean isBroken() {
        return false;
    }

    /** Sets the context class loader of the workers. */
    default void useClassLoader(ClassLoader application) {
        // A test has only one class loader.
    }

    /** Waits, after the node has stopped, until its executors have ended; returns false after the timeout. */
    boolean awaitEnd(long timeoutMillis) throws InterruptedException;

    /** Ends the loop, and frees the data directory. */
    void close();

    /** @param release frees the data directory */
    record OwnThreads(VertxLoop loop, NodeThreads threads, Runnable release) implements NodeResources {
        @Override
        public NodeExecutors executors() {
            return threads.executors();
        }

        @Override
        public boolean isOnLoop() {
            return loop.isCurrent();
        }

        @Override
        public boolean isBroken() {
            return loop.isBroken() || threads.hasLostTask();
        }

        @Override
        public void useClassLoader(ClassLoader application) {
            threads.useClassLoader(application);
        }

        @Override
        public boolean awaitEnd(long timeoutMillis) throws InterruptedException {
            return threads.awaitEnd(timeoutMillis);
        }

        @Override
        public void close() {
            try {
                loop.close();
            } finally {
                release.run();
            }
        }
    }
}
