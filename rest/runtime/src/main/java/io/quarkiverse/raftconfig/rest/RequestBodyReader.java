package io.quarkiverse.raftconfig.rest;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.rest.compat.HttpInternals;
import io.quarkiverse.raftconfig.rest.http.MemoryClaim;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;

/**
 * Reads the body of a request, and checks a large one while it arrives: its size, its beginning, and the memory that it needs.
 * Quarkus REST would first read all of it, and keep three copies. {@link FirstRestFilter} passes it on. Runs on the event loop
 * of the request.
 */
final class RequestBodyReader {
    /** A body up to this size needs no claim of memory, and its connection stays open after a rejection. */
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
    private final CompletableFuture<InputStream> end = new CompletableFuture<>();
    private final boolean mayBeLarge;
    /** The announced length; 0 if it is unknown. */
    private final long announced;
    private byte[] body = EMPTY;
    private int length;
    private int lengthAtLastCheck;
    private long timer;
    private volatile @Nullable RuntimeException rejection;

    private RequestBodyReader(RoutingContext context, BodyLimit kind, long bytesMax, Supplier<Problem> tooLarge,
            MemoryClaim memory) {
        this.context = context;
        this.kind = kind;
        this.bytesMax = bytesMax;
        this.tooLarge = tooLarge;
        this.memory = memory;
        this.announced = contentLength(context.request());
        this.mayBeLarge = mayBeLarge(context.request());
    }

    /** Asks the client for the body, if it waits for that. Nothing is read before {@link #read}. */
    static RequestBodyReader attach(RoutingContext context, BodyLimit kind, long bytesMax, Supplier<Problem> tooLarge,
            MemoryClaim memory) {
        HttpServerRequest request = context.request();
        if ("100-continue".equalsIgnoreCase(request.getHeader("Expect")) && !request.isEnded()) {
            HttpInternals.writeContinue(request.response());
            // Otherwise Quarkus REST would send it again.
            request.headers().remove("Expect");
        }
        RequestBodyReader reader = new RequestBodyReader(context, kind, bytesMax, tooLarge, memory);
        context.put(KEY, reader);
        return reader;
    }

    /** Whether {@code request} has a body that is not known to be small, and that no handler has read yet. */
    static boolean mayBeLarge(HttpServerRequest request) {
        boolean takesBody = !Route.isRead(request);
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

    /**
     * Returns null if there is no body, or another handler has read it. The body is empty if it was rejected.
     *
     * @param interval after which the connection is closed if too little has arrived
     */
    @Nullable
    CompletionStage<InputStream> read(Duration interval) {
        HttpServerRequest request = context.request();
        if (request.isEnded() || (announced == 0 && !mayBeLarge)) {
            return null;
        }
        timer = context.vertx().setPeriodic(interval.toMillis(), id -> closeIfStuck());
        request.handler(this::append).endHandler(ended -> finish()).exceptionHandler(lost -> fail(incomplete())).resume();
        if (request.response().closed()) {
            // The client has left during its login, before there was a handler for that.
            fail(incomplete());
        }
        // Otherwise the handler for forms would try to read it again.
        HttpInternals.setBody(context, Buffer.buffer());
        return end;
    }

    /** @throws Problem or {@link LimitExceeded} if the body of the request was rejected */
    static void throwIfRejected(RoutingContext context) {
        RequestBodyReader reader = context.get(KEY);
        RuntimeException rejection = reader == null ? null : reader.rejection;
        if (rejection != null) {
            throw rejection;
        }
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
            if (length == 0 && mayBeLarge) {
                kind.begin(chunk.getBytes(), memory);
            }
            if (needed > body.length) {
                int capacity = (int) Math.max(needed, announced > 0 ? announced : Math.min(bytesMax, body.length * 5L / 4));
                memory.add(mayBeLarge ? MemoryEstimates.ofBody(capacity - body.length) : 0);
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
        if (!end.isDone()) {
            rejection = failure;
            complete(EMPTY);
        }
    }

    private void finish() {
        complete(length == body.length || end.isDone() ? body : Arrays.copyOf(body, length));
    }

    private void complete(byte[] bytes) {
        body = EMPTY;
        context.vertx().cancelTimer(timer);
        end.complete(new UncopiedBytes(bytes));
    }

    /** Hands its array over to a reader that wants all of it, and keeps no reference. */
    private static final class UncopiedBytes extends ByteArrayInputStream {
        UncopiedBytes(byte[] bytes) {
            super(bytes);
        }

        /** A filter that wants to read it twice must then set a new stream, as for any body in Quarkus REST. */
        @Override
        public boolean markSupported() {
            return false;
        }

        @Override
        public synchronized byte[] readAllBytes() {
            byte[] rest = pos == 0 ? buf : super.readAllBytes();
            buf = EMPTY;
            pos = 0;
            count = 0;
            return rest;
        }
    }
}
