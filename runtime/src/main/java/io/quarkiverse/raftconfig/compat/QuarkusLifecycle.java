package io.quarkiverse.raftconfig.compat;

import java.lang.reflect.Field;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.quarkus.runtime.Application;
import io.quarkus.runtime.ApplicationLifecycleManager;

/** How far Quarkus is with the application. It has no events for these facts. */
public final class QuarkusLifecycle {

    /** Null if this version of Quarkus lacks it. */
    private static final @Nullable Field EXIT_CODE = exitCodeField();

    private QuarkusLifecycle() {
    }

    private static @Nullable Field exitCodeField() {
        try {
            Field field = ApplicationLifecycleManager.class.getDeclaredField("exitCode");
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            return null;
        }
    }

    /** Whether the start is still in progress. Quarkus opens the ports after the observers of the start have run. */
    public static boolean isStarting() {
        Application application = Application.currentApplication();
        return application != null && !application.isStarted();
    }

    /** Whether {@code main} is in {@code Quarkus.waitForExit}, or waits in the same way for want of a main method. */
    public static boolean waitsForExit(Thread main) {
        return waitsForExit(main.getStackTrace());
    }

    static boolean waitsForExit(StackTraceElement... stack) {
        return IntStream.range(1, stack.length)
                .filter(i -> stack[i].getClassName().equals(ApplicationLifecycleManager.class.getName()))
                .anyMatch(i -> stack[i].getMethodName().equals("waitForExit")
                        || stack[i - 1].getMethodName().equals("awaitUninterruptibly"));
    }

    /**
     * Whether the {@code run} method of a command has returned 0. The public exit code does not show that, because it is also 0
     * after an exception, until the application has stopped.
     */
    public static boolean hasCommandSucceeded() {
        try {
            return (EXIT_CODE == null ? ApplicationLifecycleManager.getExitCode() : EXIT_CODE.getInt(null)) == 0;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("could not read the exit code of Quarkus", e);
        }
    }
}
