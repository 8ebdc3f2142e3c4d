package io.quarkiverse.raftconfig.cli.client;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

import javax.net.ssl.SSLHandshakeException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.CallerView;

/**
 * Sends one request to one address, once. It uses {@link HttpURLConnection}, because {@code HttpClient} starts slowly, and has
 * no timeout for a stream that falls silent.
 */
record HttpTransport(Connections connections) {
    /** The store answers by itself after the timeout. Trials send an event at least every 5 seconds. */
    private static final int GRACE_MILLIS = 6_000;
    /** A watch has an event at least every 15 seconds. */
    private static final int WATCH_MILLIS = 20_000;
    private static final String NOT_A_STORE = "the response is not from a store. Check the URL";

    /** The request has not reached a store, so it has changed nothing. */
    static class NotDelivered extends IOException {
        NotDelivered(String reason) {
            super(reason);
        }
    }

    /**
     * @param authorization null for none
     * @throws IOException if the response is lost, unless it is {@link NotDelivered}
     */
    Response send(String address, Request request, @Nullable String authorization) throws IOException {
        HttpURLConnection connection = connections.open(URI.create(address + request.target(connections.timeout())));
        prepare(connection, request, authorization);
        long sentNanos = System.nanoTime();
        deliver(connection, request);
        try {
            return receive(connection, request, sentNanos);
        } catch (OutOfMemoryError e) {
            // A response has no other limit, because an export or a backup is as large as the store.
            if (request.changesStore()) {
                throw BoundedInput.exceedsHeap("the response");
            }
            throw CommandFailure.usage(BoundedInput.exceedsHeap("The response").getMessage() + ".");
        } finally {
            connection.disconnect();
        }
    }

    private void prepare(HttpURLConnection connection, Request request, @Nullable String authorization) throws IOException {
        boolean isWatch = request.isRead() && request.headers().getOrDefault("Accept", "").contains("event-stream");
        connection.setReadTimeout((int) connections.timeout().toMillis() + (isWatch ? WATCH_MILLIS : GRACE_MILLIS));
        connection.setRequestMethod(request.method());
        if (!request.isRead()) {
            // Without a fixed length, Java would repeat a failed write by itself.
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(request.body().length());
            connection.setRequestProperty("Content-Type", "application/json");
        }
        request.headers().forEach(connection::setRequestProperty);
        if (authorization != null) {
            connection.setRequestProperty("Authorization", authorization);
        }
    }

    private void deliver(HttpURLConnection connection, Request request) throws IOException {
        try {
            connection.connect();
        } catch (UnknownHostException e) {
            throw new NotDelivered("unknown host");
        } catch (SSLHandshakeException e) {
            throw new NotDelivered(e.getMessage() + ". For a private certificate authority, set RAFT_CONFIG_CA_FILE");
        } catch (IOException e) {
            throw new NotDelivered(String.valueOf(e.getMessage()));
        }
        if (!request.isRead()) {
            new Upload(request.body()).send(connection, connections.timeout());
        }
    }

    private static Response receive(HttpURLConnection connection, Request request, long sentNanos) throws IOException {
        int status = connection.getResponseCode();
        if (status < 0) {
            throw new IOException("the response is not HTTP");
        } else if (status == HttpURLConnection.HTTP_PROXY_AUTH) {
            throw new NotDelivered("the proxy needs a login. Put the right user and password into its URL");
        } else if (status == HttpURLConnection.HTTP_UNAUTHORIZED && !request.isRead()) {
            // After a write, Java has dropped the body of this response.
            return Response.of(status, Json.MISSING);
        }
        String type = Objects.requireNonNullElse(connection.getContentType(), "");
        InputStream stream = status < 400 ? connection.getInputStream() : connection.getErrorStream();
        boolean lacksNodeHeader = status < 300 && connection.getHeaderField("Raft-Config-Node") == null;
        if (stream != null && type.startsWith("text/event-stream")) {
            BufferedReader events = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
            return request.isRead() ? listen(events, request) : TrialStream.read(events, request, sentNanos);
        } else if (status / 100 == 3) {
            throw new NotDelivered("it redirects to another address. Check the URL and the credentials");
        } else if (lacksNodeHeader && request.needsRights()) {
            if (request.changesStore() && !type.startsWith("text/html")) {
                // A proxy may have removed the header from the response of a store.
                throw new IOException("the response lacks the header Raft-Config-Node. Check the URL, and any proxy");
            }
            throw new NotDelivered(NOT_A_STORE);
        }
        Response response = Response.of(connection,
                stream == null ? new byte[0] : read(stream, connection.getContentLength()));
        // A store leaves out the header for a user without rights. Then only the body shows that it is a store.
        if (lacksNodeHeader && response.as(CallerView.class).authenticated() == null) {
            throw new NotDelivered(NOT_A_STORE);
        } else if (request.hasEncodedName() && isOfOtherPath(response)) {
            throw new NotDelivered("a proxy has changed or rejected the name of the property in the URL"
                    + (response.isProblem() ? "" : ", or the URL of the store is wrong")
                    + ". A proxy must pass the path on without decoding it. For nginx, proxy_pass needs $request_uri or no path");
        } else if (status == HttpURLConnection.HTTP_NOT_FOUND && !response.isProblem()) {
            throw new NotDelivered("there is no HTTP API at this path. Check the URL, and quarkus.raft-config.rest.enabled");
        }
        return response;
    }

    /** A server rejects a path with brackets before the API sees it, and a slash in a name makes another path. */
    private static boolean isOfOtherPath(Response response) {
        return response.isProblem() ? response.lacksPath() || response.is("method-not-allowed")
                : response.status() == HttpURLConnection.HTTP_BAD_REQUEST
                        || response.status() == HttpURLConnection.HTTP_NOT_FOUND;
    }

    /** @param length negative if unknown. Java does not report a body that is shorter */
    private static byte[] read(InputStream stream, int length) throws IOException {
        if (length < 0) {
            return stream.readAllBytes();
        }
        byte[] body = new byte[length];
        if (stream.readNBytes(body, 0, length) < length) {
            throw new EOFException("the response is incomplete");
        }
        return body;
    }

    /** A watch has no final response. Its caller reconnects when the stream ends. */
    private static Response listen(BufferedReader stream, Request request) {
        try {
            ServerSentEvent event = ServerSentEvent.read(stream);
            while (event != null && request.listener().test(event)) {
                event = ServerSentEvent.read(stream);
            }
        } catch (IOException closed) {
            // A closed connection is a normal end of a watch.
        }
        return Response.of(HttpURLConnection.HTTP_OK, Json.MISSING);
    }
}
