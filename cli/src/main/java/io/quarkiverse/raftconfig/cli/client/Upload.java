package io.quarkiverse.raftconfig.cli.client;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends the body of a request. Java has no timeout for that, so another thread writes while the caller watches its progress.
 */
final class Upload {
    private static final int PART_BYTES = 16 << 10;
    private static final long ABANDONED = -1;

    private final Body body;
    /** The bytes that the writing thread has begun to send. */
    private final AtomicLong begun = new AtomicLong();

    /** The receiver has got only a part of the request. Java does not read a response after that. */
    static final class CutOff extends HttpTransport.NotDelivered {
        private CutOff(String event, Body body) {
            super(event + " during the upload of " + body.title() + " (" + body.length() + " bytes)"
                    + (body.isLarge() ? ". The store or a proxy may have rejected it for its size, or for the login" : ""));
        }
    }

    Upload(Body body) {
        this.body = body;
    }

    /**
     * If this fails, don't close the connection, because that would wait for the writing thread.
     *
     * @param patience how long the upload may make no progress
     * @throws IOException if the whole request may still arrive, unless it is {@link CutOff}
     * @throws CommandFailure if the file of the body can't be read
     */
    void send(HttpURLConnection connection, Duration patience) throws IOException {
        if (!body.isLarge()) {
            // The buffer of the socket has room for it.
            write(connection);
            return;
        }
        FutureTask<Boolean> writing = new FutureTask<>(() -> write(connection));
        Thread writer = new Thread(writing, "upload");
        writer.setDaemon(true);
        writer.start();
        for (long seen = 0; !isDone(writing, patience); seen = begun.get()) {
            if (begun.compareAndSet(seen, ABANDONED)) {
                throw seen == body.length() ? new IOException("it stopped reading the request")
                        : new CutOff("it stopped reading", body);
            }
        }
    }

    /** Returns whether it has written all. */
    private boolean write(HttpURLConnection connection) throws CutOff {
        try (InputStream content = open(); OutputStream out = connection.getOutputStream()) {
            for (long start = 0; start < body.length(); start += PART_BYTES) {
                byte[] part = read(content, (int) Math.min(PART_BYTES, body.length() - start));
                if (!begun.compareAndSet(start, start + part.length)) {
                    return false;
                }
                out.write(part);
            }
            return true;
        } catch (IOException e) {
            throw new CutOff("it closed the connection", body);
        }
    }

    private InputStream open() {
        try {
            return body.content().open();
        } catch (IOException e) {
            throw CommandFailure.ofFile("read", body.title(), e);
        }
    }

    private byte[] read(InputStream content, int length) {
        try {
            byte[] part = content.readNBytes(length);
            if (part.length < length) {
                throw new EOFException("it became shorter while it was sent");
            }
            return part;
        } catch (IOException e) {
            throw CommandFailure.ofFile("read", body.title(), e);
        }
    }

    private static boolean isDone(FutureTask<Boolean> writing, Duration patience) throws IOException {
        try {
            return writing.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException | InterruptedException e) {
            if (e.getCause() instanceof CommandFailure ofFile) {
                throw ofFile;
            }
            throw e.getCause() instanceof CutOff cutOff ? cutOff : new IOException("writing the request", e);
        }
    }
}
