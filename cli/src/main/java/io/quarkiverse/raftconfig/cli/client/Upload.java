package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends the body of a request. Java has no timeout for that, so another thread writes while the caller watches its progress.
 */
final class Upload {
    private static final int PART_BYTES = 16 << 10;
    private static final int ABANDONED = -1;

    private final byte[] body;
    /** The bytes that the writing thread has begun to send. */
    private final AtomicInteger begun = new AtomicInteger();

    /** The receiver has stopped reading. The connection must not be closed, because that would wait for the writing thread. */
    static final class Stalled extends IOException {
        private final boolean mayArrive;

        private Stalled(boolean mayArrive) {
            super("it has stopped reading the request");
            this.mayArrive = mayArrive;
        }

        /** Whether the receiver gets the whole request if it goes on. */
        boolean mayArrive() {
            return mayArrive;
        }
    }

    Upload(byte[] body) {
        this.body = body;
    }

    /** @param patience how long the upload may make no progress */
    void send(OutputStream out, Duration patience) throws IOException {
        if (body.length <= PART_BYTES) {
            // The buffer of the socket has room for it.
            write(out);
            return;
        }
        FutureTask<Boolean> writing = new FutureTask<>(() -> write(out));
        Thread writer = new Thread(writing, "upload");
        writer.setDaemon(true);
        writer.start();
        int seen = 0;
        while (!isDone(writing, patience)) {
            if (begun.compareAndSet(seen, ABANDONED)) {
                throw new Stalled(seen == body.length);
            }
            seen = begun.get();
        }
    }

    /** Returns whether it has written all. */
    private boolean write(OutputStream out) throws IOException {
        for (int start = 0; start < body.length; start += PART_BYTES) {
            int end = Math.min(body.length, start + PART_BYTES);
            if (!begun.compareAndSet(start, end)) {
                return false;
            }
            out.write(body, start, end - start);
        }
        out.close();
        return true;
    }

    private static boolean isDone(FutureTask<Boolean> writing, Duration patience) throws IOException {
        try {
            return writing.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException | InterruptedException e) {
            throw new IOException("writing the request", e);
        }
    }
}
