package io.quarkiverse.raftconfig.rest;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.rest.compat.HttpInternals;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.MemoryClaim;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.smallrye.mutiny.Uni;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;

/**
 * Reads a body that is large or has no {@code Content-Length}, and checks it while it arrives: its size, its beginning, and the
 * memory that it needs. Quarkus REST would first read all of it, and keep three copies.
 * <p>
 * Quarkus REST gets the request at once, with an empty body, and {@link OperationRunner} waits for the real one. It could not
 * get the request later, because it fails for one of HTTP/2 that has ended. Runs on the event loop of the request.
 */
final class RequestBodyReader {
    /** Quarkus REST reads a body up to this size, so the filters of the application can see it. */
    private static final int SMALL_BYTES_MAX = 32 << 10;
    /** A client must send this much in each interval, because others may be waiting for the memory of its request. */
    private static final int PROGRESS_BYTES_MIN = 64 << 10;
    private static final byte[] EMPTY = {};
    private static final String KEY = RequestBodyReader.class.getName();

    private final RoutingContext context;
    private final BodyLimit kind;
    private final long bytesMax;
    private final Supplier<Problem> tooLarge;
    private final MemoryClaim memory;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    /** The announced length; 0 if it is unknown. */
    private final long announced;
    private byte[] body = EMPTY;
    private int length;
    private int lengthAtLastCheck;
    private long timer;

    RequestBodyReader(RoutingContext context, BodyLimit kind, long bytesMax, Supplier<Problem> tooLarge, MemoryClaim memory) {
        this.context = context;
        this.kind = kind;
        this.bytesMax = bytesMax;
        this.tooLarge = tooLarge;
        this.memory = memory;
        this.announced = contentLength(context.request());
    }

    /** Whether {@code request} has a body that is not known to be small, and that no handler has read yet. */
    static boolean isNeededFor(HttpServerRequest request) {
        boolean takesBody = !request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD);
        boolean inChunks = request.version() == HttpVersion.HTTP_2 || request.headers().contains("Transfer-Encoding");
        boolean hasUnknownLength = takesBody && inChunks && !request.headers().contains("Content-Length");
        return (hasUnknownLength || contentLength(request) > SMALL_BYTES_MAX) && !request.isEnded();
    }

    /** 0 if it is unknown. */
    static long contentLength(HttpServerRequest request) {
        String length = request.getHeader("Content-Length");
        try {
            return length == null ? 0 : Long.parseLong(length);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** @param interval after which the connection is closed if too little has arrived */
    void takeOver(Duration interval) {
        HttpServerRequest request = context.request();
        if ("100-continue".equalsIgnoreCase(request.getHeader("Expect"))) {
            HttpInternals.writeContinue(request.response());
            // Otherwise Quarkus REST would send it again.
            request.headers().remove("Expect");
        }
        timer = context.vertx().setPeriodic(interval.toMillis(), id -> closeIfStuck());
        request.pause().handler(this::append).endHandler(ended -> finish()).exceptionHandler(lost -> fail(incomplete()));
        // A filter of the application may reject the request, so that no operation releases the memory.
        context.addEndHandler(responded -> {
            fail(incomplete());
            memory.releaseUnlessRunning();
        });
        if (request.response().closed()) {
            // The client has left during its login, before there was a handler for that.
            fail(incomplete());
        }
        HttpInternals.setBody(context, Buffer.buffer());
        context.put(KEY, this);
    }

    /** Begins {@code operation} when the body of the request is there. Fails with a {@link Problem} if the body is rejected. */
    static <T> Uni<T> afterBody(RoutingContext context, Supplier<Uni<? extends T>> operation) {
        RequestBodyReader reader = context.get(KEY);
        return reader == null ? Uni.createFrom().deferred(operation)
                : Uni.createFrom().completionStage(reader::read).chain(operation);
    }

    private CompletableFuture<Void> read() {
        if (!end.isDone()) {
            context.request().resume();
        }
        return end;
    }

    private void append(Buffer chunk) {
        if (end.isDone()) {
            return;
        }
        try {
            long needed = length + (long) chunk.length();
            if (needed > bytesMax) {
                throw tooLarge.get();
            }
            if (length == 0) {
                kind.begin(chunk.getBytes(), memory);
            }
            if (needed > body.length) {
                int capacity = (int) Math.max(needed, announced > 0 ? announced : Math.min(bytesMax, body.length * 5L / 4));
                memory.add(MemoryEstimates.ofBody(capacity - body.length));
                body = Arrays.copyOf(body, capacity);
            }
            chunk.getBytes(body, length);
            length += chunk.length();
        } catch (Problem | LimitExceeded e) {
            if (!context.response().headWritten()) {
                UnreadBody.skipAndClose(context, true);
            }
            fail(e);
        }
    }

    private void closeIfStuck() {
        if (length - lengthAtLastCheck < PROGRESS_BYTES_MIN) {
            HttpInternals.disconnect(context);
            fail(incomplete());
        }
        lengthAtLastCheck = length;
    }

    private static Problem incomplete() {
        return Problem.invalid("body", "is incomplete");
    }

    private void fail(RuntimeException failure) {
        body = EMPTY;
        context.vertx().cancelTimer(timer);
        end.completeExceptionally(failure);
    }

    private void finish() {
        if (!end.isDone()) {
            ApiCall.attachBody(context, length == body.length ? body : Arrays.copyOf(body, length));
            body = EMPTY;
            context.vertx().cancelTimer(timer);
            end.complete(null);
        }
    }
}
