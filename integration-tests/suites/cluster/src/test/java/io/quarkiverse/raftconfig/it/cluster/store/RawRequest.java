package io.quarkiverse.raftconfig.it.cluster.store;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ApiDocument;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * A request to the HTTP API of {@link StoreMembers}. Unlike the JDK's client, it gets a response that comes before the body was
 * sent, and it needs no memory for a large body.
 *
 * @param target the path below the API with its query, encoded
 * @param beginning of the body, in ASCII
 * @param length of the whole body. Spaces follow its beginning
 */
record RawRequest(String user, String method, String target, String type, String accept, String beginning, long length) {

    private static final int TIMEOUT_MILLIS = 120_000;
    private static final byte[] SPACES = " ".repeat(64 << 10).getBytes(StandardCharsets.US_ASCII);

    static RawRequest of(String user, String method, String target, String type, String body) {
        return new RawRequest(user, method, target, type, "*/*", body, body.length());
    }

    RawRequest paddedTo(long wholeLength) {
        return new RawRequest(user, method, target, type, accept, beginning, wholeLength);
    }

    RawRequest accepting(String mediaType) {
        return new RawRequest(user, method, target, type, mediaType, beginning, length);
    }

    /** The body of the reply is left out if it has no length, as that of a watch. */
    Reply sendTo(Replica member) {
        try (Socket socket = open(member)) {
            InputStream in = new BufferedInputStream(socket.getInputStream());
            int status = Integer.parseInt(line(in).split(" ", 3)[1]);
            Map<String, List<String>> fields = new TreeMap<>();
            for (String line = line(in); !line.isEmpty(); line = line(in)) {
                fields.put(line.split(":", 2)[0], List.of(line.split(":", 2)[1].strip()));
            }
            HttpHeaders headers = HttpHeaders.of(fields, (name, value) -> true);
            byte[] body = in.readNBytes((int) headers.firstValueAsLong("Content-Length").orElse(0));
            return new Reply(status, headers, new String(body, StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw new UncheckedIOException(this + " got no response from " + member + "\n" + member.logTail(20), e);
        }
    }

    /** Sends the request, and reads nothing. */
    Socket open(Replica member) throws IOException {
        Socket socket = sendHead(member, length);
        OutputStream out = socket.getOutputStream();
        if (length > 0) {
            new Thread(() -> sendBody(out), "body").start();
        }
        return socket;
    }

    void leaveAfterBeginning(Replica member, long announcedLength) throws IOException {
        try (Socket socket = sendHead(member, announcedLength)) {
            socket.getOutputStream().write(beginning.getBytes(StandardCharsets.US_ASCII));
        }
    }

    private Socket sendHead(Replica member, long announcedLength) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(64 << 10);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), member.httpPort()));
        String login = Base64.getEncoder().encodeToString((user + ":of-" + user).getBytes(StandardCharsets.UTF_8));
        OutputStream out = socket.getOutputStream();
        out.write((method + " " + ApiDocument.BASE + target + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Basic " + login
                + (target.startsWith("/import") ? "\r\nIf-Match: *" : "") + "\r\nContent-Type: " + type + "\r\nAccept: "
                + accept + "\r\nContent-Length: " + announcedLength + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private void sendBody(OutputStream out) {
        try {
            out.write(beginning.getBytes(StandardCharsets.US_ASCII));
            for (long left = length - beginning.length(); left > 0; left -= SPACES.length) {
                out.write(SPACES, 0, (int) Math.min(left, SPACES.length));
            }
        } catch (IOException closed) {
            // The response has come before the end of the body.
        }
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new IOException("the connection has ended");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public String toString() {
        return method + " " + target.substring(0, Math.min(target.length(), 100)) + " with " + length
                + " bytes that begin with "
                + beginning.substring(0, Math.min(beginning.length(), 30)).replace('\n', ' ');
    }
}
