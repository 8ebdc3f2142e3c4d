package io.quarkiverse.raftconfig.cli.client;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

import javax.net.ssl.SSLHandshakeException;

import org.jspecify.annotations.Nullable;

/**
 * Sends one request to one address, once. It uses {@link HttpURLConnection}, because {@code HttpClient} starts slowly, and has
 * no timeout for a stream that falls silent. A request with a large body is an {@link Upload}.
 */
record HttpTransport(Connections connections) {
    /** The store answers by itself after the timeout. Trials send an event at least every 5 seconds. */
    private static final int GRACE_MILLIS = 6_000;
    /** A watch has an event at least every 15 seconds. */
    private static final int WATCH_MILLIS = 20_000;

    /** The request has not reached a store, so it has changed nothing. */
    static class NotDelivered extends IOException {
        NotDelivered(String reason) {
            super(reason);
        }
    }

    /** The receiver has got only a part of the request. */
    static final class CutOff extends NotDelivered {
        CutOff(boolean isStalled) {
            super(isStalled ? "it has stopped reading the request"
                    : "it closed the connection during the request. A large file may exceed "
                            + "quarkus.http.limits.max-body-size, or the limit of a proxy");
        }
    }

    /**
     * @param authorization null for none
     * @throws IOException if the response is lost, unless it is {@link NotDelivered}
     */
    Response send(String address, Request request, @Nullable String authorization) throws IOException {
        URI target = URI.create(address + request.target(connections.timeout()));
        Map<String, String> headers = new LinkedHashMap<>(request.headers());
        if (authorization != null) {
            headers.put("Authorization", authorization);
        }
        try {
            return request.body().isLarge() ? upload(target, headers, request) : exchange(target, headers, request);
        } catch (OutOfMemoryError e) {
            // A response has no other limit, because an export or a backup is as large as the store.
            throw BoundedInput.exceedsHeap("the response");
        }
    }

    private Response upload(URI target, Map<String, String> headers, Request request) throws IOException {
        try (Upload upload = new Upload(connections, request.body())) {
            try {
                upload.connect(request.method(), target, headers);
            } catch (IOException e) {
                throw notConnected(e);
            }
            return receive(upload.send(responseMillis(request)), request);
        }
    }

    private Response exchange(URI target, Map<String, String> headers, Request request) throws IOException {
        HttpURLConnection connection = connections.open(target);
        connection.setReadTimeout(responseMillis(request));
        connection.setRequestMethod(request.method());
        if (!request.isRead()) {
            // Without a fixed length, Java would repeat a failed write by itself.
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(request.body().length());
            connection.setRequestProperty("Content-Type", "application/json");
        }
        headers.forEach(connection::setRequestProperty);
        try {
            connection.connect();
        } catch (IOException e) {
            throw notConnected(e);
        }
        try {
            if (!request.isRead()) {
                write(request.body(), connection);
            }
            return receive(RawResponse.of(connection), request);
        } finally {
            connection.disconnect();
        }
    }

    private int responseMillis(Request request) {
        boolean isWatch = request.isRead() && request.headers().getOrDefault("Accept", "").contains("event-stream");
        return (int) connections.timeout().toMillis() + (isWatch ? WATCH_MILLIS : GRACE_MILLIS);
    }

    private static NotDelivered notConnected(IOException cause) {
        if (cause instanceof SSLHandshakeException) {
            return new NotDelivered(cause.getMessage() + ". For a private certificate authority, set RAFT_CONFIG_CA_FILE");
        }
        return new NotDelivered(cause instanceof UnknownHostException ? "unknown host" : String.valueOf(cause.getMessage()));
    }

    /** This does not block, because the buffer of the socket has room for a small body. */
    private static void write(Body body, HttpURLConnection connection) throws CutOff {
        try (InputStream content = body.content().open(); OutputStream out = connection.getOutputStream()) {
            content.transferTo(out);
        } catch (IOException e) {
            throw new CutOff(false);
        }
    }

    private static Response receive(RawResponse raw, Request request) throws IOException {
        int status = raw.status();
        String type = raw.header("Content-Type");
        if (status == HttpURLConnection.HTTP_PROXY_AUTH) {
            throw new NotDelivered("the proxy needs a login. Put the right user and password into its URL");
        } else if (status == HttpURLConnection.HTTP_UNAUTHORIZED && !request.isRead()) {
            // After a write, Java has dropped the body of this response.
            return Response.of(status, Json.MISSING);
        } else if (type.startsWith("text/event-stream")) {
            return listen(new BufferedReader(new InputStreamReader(raw.body(), StandardCharsets.UTF_8)), request);
        } else if (status / 100 == 3) {
            throw new NotDelivered("it redirects to another address. Check the URL and the credentials");
        } else if (status < 300 && raw.header("Raft-Config-Node").isEmpty()) {
            if (request.changesStore() && !type.startsWith("text/html")) {
                // A proxy may have removed the header from the response of a store.
                throw new IOException("the response lacks the header Raft-Config-Node. Check the URL, and any proxy");
            }
            throw new NotDelivered("the response is not from a store. Check the URL");
        }
        Response response = Response.of(raw, read(raw.body(), raw.number("Content-Length")));
        if (request.hasEncodedName() && isOfOtherPath(response)) {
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
        return response.isProblem() ? response.json().text("code").equals("no-such-path") || response.is("method-not-allowed")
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
            throw RawResponse.incomplete();
        }
        return body;
    }

    /** The last event of a trial is the response. A watch has none: it ends in some way, and its caller continues it. */
    private static Response listen(BufferedReader stream, Request request) throws IOException {
        try {
            for (ServerSentEvent event = ServerSentEvent.read(stream); event != null; event = ServerSentEvent.read(stream)) {
                if (event.name().equals("result")) {
                    return Response.of((int) event.data().number("status", HttpURLConnection.HTTP_INTERNAL_ERROR),
                            event.data().at("body"));
                } else if (!request.listener().test(event)) {
                    break;
                }
            }
        } catch (IOException e) {
            if (!request.isRead()) {
                throw e;
            }
        }
        if (!request.isRead()) {
            throw new EOFException("the connection was closed during the trial");
        }
        return Response.of(HttpURLConnection.HTTP_OK, Json.MISSING);
    }
}
