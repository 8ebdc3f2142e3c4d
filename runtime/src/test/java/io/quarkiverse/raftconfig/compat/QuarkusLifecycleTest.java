package io.quarkiverse.raftconfig.compat;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import io.quarkus.runtime.ApplicationLifecycleManager;

/** Which stacks of the main thread show a replica. */
class QuarkusLifecycleTest {

    private static final StackTraceElement AWAIT = frame("java.util.concurrent.locks.Condition", "awaitUninterruptibly");
    private static final StackTraceElement OWN_RUN = frame("org.acme.Main", "run");
    private static final StackTraceElement RUN = frame(ApplicationLifecycleManager.class.getName(), "run");

    @Test
    void aRunMethodThatWaitsForSomethingElseDoesNotWaitForTheExit() {
        assertThat(QuarkusLifecycle.waitsForExit(AWAIT, OWN_RUN, RUN)).isFalse();
    }

    @Test
    void quarkusWaitsForTheExitWithOrWithoutARunMethod() {
        StackTraceElement waitForExit = frame(ApplicationLifecycleManager.class.getName(), "waitForExit");

        assertThat(QuarkusLifecycle.waitsForExit(AWAIT, waitForExit, OWN_RUN, RUN)).isTrue();
        assertThat(QuarkusLifecycle.waitsForExit(AWAIT, RUN)).isTrue();
    }

    private static StackTraceElement frame(String type, String method) {
        return new StackTraceElement(type, method, null, -1);
    }
}
