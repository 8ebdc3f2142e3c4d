package io.quarkiverse.raftconfig.cluster.wire;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.jboss.logging.Logger;

import io.netty.channel.EventLoop;
import io.netty.resolver.AddressResolver;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.compat.DedicatedVertx;
import io.quarkiverse.raftconfig.compat.NamedThreadFactory;
import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;

/**
 * The loop of a node, on a small Vert.x of its own: the node starts before the application's Vert.x exists, and shares its
 * thread with nothing else. One event loop, {@value #THREAD_NAME}, also reads from and writes to the network, so that
 * messages reach the algorithm without a change of thread. The one worker thread computes TLS handshakes.
 * <p>
 * All threads are daemons, and {@link #close} waits for their end, at most 10 seconds for each. A later task is rejected with a
 * {@link RejectedExecutionException}.
 */
public final class VertxLoop implements NodeEventLoop, AutoCloseable {
    public static final String THREAD_NAME = "raft-config-loop";

    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".wire.VertxLoop");
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);
    private static final int DNS_TIMEOUT_MILLIS = 500;
    /** Vert.x documents milliseconds, but counts nanoseconds (4.5.31). */
    private static final int HOSTS_FILE_REFRESH_NANOS = 1_000_000_000;

    private static final ThreadLocal<Boolean> IS_LOOP = new ThreadLocal<>();

    private final NamedThreadFactory threads;
    private final DedicatedVertx dedicated;
    private final Vertx vertx;
    private final Context context;
    private final Thread thread;
    private final TimeLimits limits;
    private volatile boolean hasLostTask;

    public VertxLoop() {
        this(THREAD_NAME);
    }

    public VertxLoop(String threadName) {
        this(threadName, TimeLimits.PRODUCTION);
    }

    /** @param threadName of the event loop */
    public VertxLoop(String threadName, TimeLimits limits) {
        this.limits = limits;
        threads = new NamedThreadFactory(threadName);
        dedicated = QuarkusCompat.CURRENT.startVertx(options(), threads);
        vertx = dedicated.vertx();
        // A failed task must not end the loop.
        vertx.exceptionHandler(failure -> {
            if (failure instanceof Error) {
                hasLostTask = true;
            }
            LOG.error("A task on the loop failed", failure);
        });
        context = vertx.getOrCreateContext();
        CompletableFuture<Thread> running = new CompletableFuture<>();
        context.runOnContext(ignored -> {
            IS_LOOP.set(true);
            running.complete(Thread.currentThread());
        });
        thread = running.join();
    }

    static VertxOptions options() {
        return new VertxOptions()
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(1)
                .setUseDaemonThread(true)
                .setFileSystemOptions(new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false))
                // Names are resolved at every connect, without blocking, and answers are not cached: a peer with a new
                // address is found at once. Vert.x waits for the IPv4 and the IPv6 answer, so the loss of either one delays a
                // connection by the whole timeout. By default that is 5 seconds, longer than an election.
                .setAddressResolverOptions(new AddressResolverOptions().setCacheMaxTimeToLive(0).setCacheNegativeTimeToLive(0)
                        .setQueryTimeout(DNS_TIMEOUT_MILLIS).setHostsRefreshPeriod(HOSTS_FILE_REFRESH_NANOS));
    }

    public Vertx vertx() {
        return vertx;
    }

    public EventLoop netty() {
        return dedicated.eventLoop();
    }

    /** A client for one connection. */
    public HttpClient client(HttpClientOptions options) {
        return dedicated.client(options, HttpOptions.oneConnection());
    }

    /** See {@link DedicatedVertx#requestTo}. */
    public RequestOptions requestTo(SocketAddress server) {
        return dedicated.requestTo(server);
    }

    public AddressResolver<InetSocketAddress> names() {
        return dedicated.names().getResolver(netty());
    }

    /** Completes on the loop, with no address if the name does not resolve. */
    public CompletionStage<List<InetAddress>> addressesOf(String host) {
        CompletableFuture<List<InetAddress>> found = new CompletableFuture<>();
        var answer = names().resolveAll(InetSocketAddress.createUnresolved(host, 0));
        answer.addListener(done -> found.complete(
                done.isSuccess() ? answer.getNow().stream().map(InetSocketAddress::getAddress).distinct().toList()
                        : List.of()));
        return found;
    }

    /** Lets {@code door} decide when a connection to a port of this loop begins to speak its protocol. */
    void guard(DedicatedVertx.Door door) {
        dedicated.guard(door);
    }

    /** For TLS handshakes. */
    public Executor worker() {
        return dedicated.worker();
    }

    /** Whether the current thread is that of any loop of this class. */
    public static boolean isAnyCurrent() {
        return IS_LOOP.get() != null;
    }

    /** Whether one of its threads has died, or a task has ended with an {@link Error}, usually because the heap was full. */
    public boolean isBroken() {
        return hasLostTask || threads.hasLostLoop();
    }

    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    @Override
    public void execute(Runnable task) {
        context.runOnContext(ignored -> task.run());
    }

    @Override
    public Timer schedule(long delayMillis, Runnable task) {
        Runnable onLoop = () -> dedicated.dispatch(task);
        // Netty's own timers, which any thread can cancel. With those of Vert.x, no task may get timer 0: an HTTP client without
        // a pool cleaner cancels that when it is closed (4.5.25).
        Future<?> scheduled = delayMillis <= 0 ? netty().submit(onLoop)
                : netty().schedule(onLoop, delayMillis, TimeUnit.MILLISECONDS);
        return () -> scheduled.cancel(false);
    }

    @Override
    public long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public long wallClockMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public TimeLimits limits() {
        return limits;
    }

    /**
     * Ends the loop and waits until its threads are gone.
     *
     * @throws IllegalStateException if called on the loop, which can't wait for itself
     */
    @Override
    public void close() {
        if (isCurrent()) {
            throw new IllegalStateException("the loop can't be closed on the loop");
        }
        try {
            vertx.close().toCompletionStage().toCompletableFuture().get(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            threads.join(CLOSE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the loop did not end", e);
        }
    }
}
