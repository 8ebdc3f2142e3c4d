package io.quarkiverse.raftconfig.live;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.interceptor.InvocationContext;

import org.jspecify.annotations.Nullable;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;

/** The calls of one instance that are in progress. Thread-safe. */
final class Calls {
    /** A caller may have got the instance just before it was replaced, and not have called it yet. */
    private static final int QUIET_SECONDS = 2;
    /** If calls are not counted, or their results may need the instance: a {@code Uni} that nobody has subscribed to yet. */
    private static final int QUIET_SECONDS_UNSURE = 60;

    private static final ClassValue<Boolean> MAY_NEED_INSTANCE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            // A suspending function of Kotlin returns Object.
            return type == Object.class || AutoCloseable.class.isAssignableFrom(type)
                    || (type.isInterface() && Stream.of(Collection.class, Map.class, CompletionStage.class)
                            .noneMatch(it -> it.isAssignableFrom(type)));
        }
    };

    private final Supplier<@Nullable Object> current;
    private final AtomicInteger open = new AtomicInteger();
    private volatile boolean areCounted;
    private volatile boolean isUnsure;
    private volatile int quietSeconds;
    private volatile boolean isDestroyed;

    /** @param current returns the instance that callers get now */
    Calls(Supplier<@Nullable Object> current) {
        this.current = current;
    }

    void markDestroyed() {
        isDestroyed = true;
    }

    void markCounted() {
        areCounted = true;
    }

    @Nullable
    Object count(InvocationContext call) throws Exception {
        open.incrementAndGet();
        try {
            Object result = call.proceed();
            return result == null ? null : watched(result, call);
        } finally {
            end();
        }
    }

    /** An asynchronous call is in progress until its result is complete. */
    private Object watched(Object result, InvocationContext call) {
        Class<?> declared = call.getMethod().getReturnType();
        if (declared == CompletionStage.class || declared == CompletableFuture.class) {
            open.incrementAndGet();
            var unused = ((CompletionStage<?>) result).whenComplete((value, failure) -> end());
            return result;
        } else if (!MAY_NEED_INSTANCE.get(declared)) {
            return result;
        }
        isUnsure = true;
        if (declared == Uni.class) {
            return Uni.createFrom().deferred(() -> {
                if (isDestroyed) {
                    return (Uni<?>) repeated(call);
                }
                open.incrementAndGet();
                return ((Uni<?>) result).onTermination().invoke(this::end);
            });
        } else if (declared == Multi.class && !isOfQuarkusRest(result)) {
            return Multi.createFrom().deferred(() -> {
                if (isDestroyed) {
                    return (Multi<?>) repeated(call);
                }
                open.incrementAndGet();
                return ((Multi<?>) result).onTermination().invoke(this::end);
            });
        }
        return declared == InputStream.class ? new Body((InputStream) result) : result;
    }

    /**
     * A caller may keep a {@code Uni} or {@code Multi}, and subscribe to it at any time. Then the current instance serves it.
     */
    private Object repeated(InvocationContext call) {
        Object instance = current.get();
        if (instance == null || instance == call.getTarget()) {
            throw new IllegalStateException("the application has stopped");
        }
        try {
            call.getMethod().setAccessible(true);
            return call.getMethod().invoke(instance, call.getParameters());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("calling " + call.getMethod(), e);
        }
    }

    /** A {@code RestMulti} has the status and the headers of a response. Another {@code Multi} around it would hide them. */
    private static boolean isOfQuarkusRest(Object multi) {
        return multi.getClass().getName().startsWith("org.jboss.resteasy.reactive.RestMulti");
    }

    private void end() {
        inUse();
        open.decrementAndGet();
    }

    private void inUse() {
        // A read is cheaper than a write, and this is 0 until the instance is replaced.
        if (quietSeconds != 0) {
            quietSeconds = 0;
        }
    }

    /**
     * Called once a second after the instance was replaced. It counts ticks instead of reading a clock: while the process is
     * paused, calls make no progress.
     *
     * @return whether the instance can be destroyed
     */
    synchronized boolean tick() {
        int quiet = open.get() > 0 ? 0 : quietSeconds + 1;
        quietSeconds = quiet;
        return quiet > (areCounted && !isUnsure ? QUIET_SECONDS : QUIET_SECONDS_UNSURE);
    }

    /** Not every caller closes a stream, so each read counts as a use instead. */
    private final class Body extends FilterInputStream {
        Body(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            inUse();
            return super.read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            inUse();
            return super.read(bytes, offset, length);
        }
    }
}
