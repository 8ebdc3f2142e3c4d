package io.quarkiverse.raftconfig.runtime.live;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.interceptor.InvocationContext;

import org.jspecify.annotations.Nullable;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;

/**
 * Counts the running calls of one bean instance, so that a replaced instance is destroyed only after they have ended.
 * Thread-safe.
 * <p>
 * The interceptor also sees the calls that an instance makes itself, for instance from a timer or a loop that only its
 * {@code @PreDestroy} method stops. So these delay its destruction for a limited time, unlike those through the scope.
 */
final class CallsInProgress {
    /** A caller may have got the instance just before it was replaced, and not have called it yet. */
    private static final int QUIET_SECONDS = 2;
    /** If calls are not counted, or their results may need the instance: a {@code Uni} that nobody has subscribed to yet. */
    private static final int QUIET_SECONDS_UNSURE = 60;
    /** While its own calls may come from a result that is still in use, such as an iterator, and not from a timer. */
    private static final int CALLED_BACK_SECONDS_MAX = 600;

    private static final AtomicLong IDS = new AtomicLong();
    /** The id of the instance that this thread has got from the scope, and is about to call. It keeps no class loader. */
    private static final ThreadLocal<long[]> HANDED_OUT = ThreadLocal.withInitial(() -> new long[1]);

    private static final ClassValue<Boolean> MAY_NEED_INSTANCE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            // A suspending function of Kotlin returns Object.
            return type == Object.class || AutoCloseable.class.isAssignableFrom(type)
                    || (type.isInterface() && Stream.of(Collection.class, Map.class, CompletionStage.class)
                            .noneMatch(it -> it.isAssignableFrom(type)));
        }
    };

    private final @Nullable Supplier<Object> currentClient;
    private final long id = IDS.incrementAndGet();
    private final Use callers = new Use();
    private final Use own = new Use();
    private volatile boolean areCounted;
    private volatile boolean isDestroyed;

    /** @param currentClient for a REST client, returns the instance that callers get now; null for any other bean */
    CallsInProgress(@Nullable Supplier<Object> currentClient) {
        this.currentClient = currentClient;
    }

    void markDestroyed() {
        isDestroyed = true;
    }

    boolean isDestroyed() {
        return isDestroyed;
    }

    void markCounted() {
        areCounted = true;
    }

    /** The scope gives the instance to this thread. */
    void handOut() {
        if (areCounted) {
            HANDED_OUT.get()[0] = id;
        }
    }

    @Nullable
    Object count(InvocationContext call) throws Exception {
        long[] handedOut = HANDED_OUT.get();
        Use use = handedOut[0] == id ? callers : own;
        handedOut[0] = 0;
        use.begin();
        try {
            Object result = call.proceed();
            return result == null ? null : watched(result, call, use);
        } finally {
            use.end();
        }
    }

    /** An asynchronous call is in progress until its result is complete. */
    private Object watched(Object result, InvocationContext call, Use use) {
        Class<?> declared = call.getMethod().getReturnType();
        if (declared == CompletionStage.class || declared == CompletableFuture.class) {
            use.begin();
            var _ = ((CompletionStage<?>) result).whenComplete((value, failure) -> use.end());
            return result;
        } else if (!MAY_NEED_INSTANCE.get(declared)) {
            return result;
        }
        use.isUnsure = true;
        if (declared == Uni.class) {
            return Uni.createFrom().deferred(() -> {
                if (repeated(call) instanceof Uni<?> repeated) {
                    return repeated;
                }
                use.begin();
                return ((Uni<?>) result).onTermination().invoke(use::end);
            });
        } else if (declared == Multi.class && !isOfQuarkusRest(result)) {
            return Multi.createFrom().deferred(() -> {
                if (repeated(call) instanceof Multi<?> repeated) {
                    return repeated;
                }
                use.begin();
                return ((Multi<?>) result).onTermination().invoke(use::end);
            });
        } else if (declared == InputStream.class) {
            return new Body((InputStream) result, use);
        }
        use.mayCallBack = true;
        return result;
    }

    /**
     * A caller may keep a {@code Uni} or {@code Multi} of a REST client, and each subscription sends a request. When that
     * client is closed, the current one sends it. A method of the application never runs again: it may have had an effect, or
     * have memoized its result.
     *
     * @return null if the first result stays in use
     */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable Object repeated(InvocationContext call) {
        Method method = call.getMethod();
        if (!isDestroyed || currentClient == null || hasDefault(method)) {
            return null;
        }
        Object client = currentClient.get();
        if (client == call.getTarget()) {
            // The application is stopping.
            return null;
        }
        try {
            method.setAccessible(true);
            return method.invoke(client, call.getParameters());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("calling " + method, e);
        }
    }

    /** Whether the interface of a client has the code of the method. */
    private static boolean hasDefault(Method method) {
        return method.isDefault() || Stream.of(method.getDeclaringClass().getInterfaces())
                .flatMap(it -> Stream.of(it.getMethods())).anyMatch(it -> it.isDefault()
                        && it.getName().equals(method.getName())
                        && Arrays.equals(it.getParameterTypes(), method.getParameterTypes()));
    }

    /** A {@code RestMulti} has the status and the headers of a response. Another {@code Multi} around it would hide them. */
    private static boolean isOfQuarkusRest(Object multi) {
        return multi.getClass().getName().startsWith("org.jboss.resteasy.reactive.RestMulti");
    }

    /**
     * Called once a second after the instance was replaced. It counts ticks instead of reading a clock: while the process is
     * paused, calls make no progress.
     *
     * @return whether the instance can be destroyed
     */
    synchronized boolean tick() {
        int quiet = callers.tick();
        int ownQuiet = own.tick();
        if (callers.mayCallBack && ownQuiet <= QUIET_SECONDS_UNSURE) {
            return quiet > CALLED_BACK_SECONDS_MAX;
        }
        return quiet > (areCounted && !callers.isUnsure && ownQuiet > 0 ? QUIET_SECONDS : QUIET_SECONDS_UNSURE);
    }

    /** The calls of one origin. */
    private static final class Use {
        private final AtomicInteger open = new AtomicInteger();
        private volatile int quietSeconds;
        /** Whether a result may need the instance. */
        volatile boolean isUnsure;
        /** Whether the use of such a result can't be watched. */
        volatile boolean mayCallBack;

        void begin() {
            open.incrementAndGet();
        }

        void end() {
            touch();
            open.decrementAndGet();
        }

        void touch() {
            // A read is cheaper than a write, and this is 0 until the instance is replaced.
            if (quietSeconds != 0) {
                quietSeconds = 0;
            }
        }

        /** Returns the seconds since the last use; 0 during a call. */
        int tick() {
            int quiet = open.get() > 0 ? 0 : quietSeconds + 1;
            quietSeconds = quiet;
            return quiet;
        }
    }

    /** Not every caller closes a stream, so each read counts as a use instead. */
    private static final class Body extends FilterInputStream {
        private final Use use;

        Body(InputStream in, Use use) {
            super(in);
            this.use = use;
        }

        @Override
        public int read() throws IOException {
            use.touch();
            return super.read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            use.touch();
            return super.read(bytes, offset, length);
        }
    }
}
