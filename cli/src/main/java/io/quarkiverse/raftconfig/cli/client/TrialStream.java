package io.quarkiverse.raftconfig.cli.client;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.time.Duration;

import io.quarkiverse.raftconfig.api.writes.TrialResult;
import io.quarkiverse.raftconfig.api.writes.TrialView;

/** Reads the events of a write with a trial. The last one is its response. */
final class TrialStream {
    /** A store ends a trial whose connection is closed. It sends an event each second, and so notices that within this time. */
    private static final Duration CLOSE_DETECTION = Duration.ofSeconds(5);

    /** The trial has ended without a verdict, and nothing was written. */
    static final class Interrupted extends HttpTransport.NotDelivered {
        /** True if the connection was closed; false if the store has reported the end. */
        final boolean isClosed;

        Interrupted(String reason, boolean isClosed) {
            super(reason);
            this.isClosed = isClosed;
        }
    }

    /** The connection was closed so late in the trial that the values may have been written. */
    static final class CutOff extends IOException {
        CutOff(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private TrialStream() {
    }

    /** @param sentNanos a time before the request was sent. The time of an event says nothing, because a proxy may delay it */
    static Response read(BufferedReader stream, Request request, long sentNanos) throws IOException {
        long seconds = 0;
        boolean hasBegun = false;
        try {
            for (ServerSentEvent event = ServerSentEvent.read(stream); event != null; event = ServerSentEvent.read(stream)) {
                if (event.name().equals("result")) {
                    var _ = request.listener().test(event);
                    return result(event.data().as(TrialResult.class));
                }
                TrialView step = event.data().as(TrialView.class);
                seconds = Math.max(seconds, step.secondsLeft());
                // In the first step, a value that no application declares is written at once.
                hasBegun |= step.comparison() != null;
                if (!request.listener().test(event)) {
                    break;
                }
            }
            throw new EOFException("the connection was closed during the trial");
        } catch (Interrupted | SocketTimeoutException e) {
            // Behind a silent connection, the trial may go on.
            throw e;
        } catch (IOException e) {
            if (hasBegun && Duration.ofNanos(System.nanoTime() - sentNanos).plus(CLOSE_DETECTION).toSeconds() < seconds) {
                throw new Interrupted("its member has stopped, or the connection was closed. Nothing was written", true);
            }
            throw hasBegun ? new CutOff(e) : e;
        }
    }

    private static Response result(TrialResult event) throws Interrupted {
        Response response = Response.of(event.status() == 0 ? HttpURLConnection.HTTP_INTERNAL_ERROR : event.status(),
                new Json(event.body()));
        if (response.is("no-leader")) {
            // The message of the store asks to send the write again, which the command does by itself.
            throw new Interrupted("its member stops, or knows no leader. Nothing was written", false);
        }
        return response;
    }
}
