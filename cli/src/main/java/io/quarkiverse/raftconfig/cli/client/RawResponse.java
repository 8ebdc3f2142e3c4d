package io.quarkiverse.raftconfig.cli.client;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * A response whose body has not been read yet.
 *
 * @param headers returns the value for a name; empty if the response lacks that header
 */
record RawResponse(int status, UnaryOperator<String> headers, InputStream body) {

    private static final String NOT_HTTP = "the response is not HTTP";
    private static final int LINE_BYTES_MAX = 64 << 10;
    private static final int HEADERS_MAX = 200;

    static RawResponse of(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        if (status < 0) {
            throw new IOException(NOT_HTTP);
        }
        InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream();
        return new RawResponse(status, name -> Objects.requireNonNullElse(connection.getHeaderField(name), ""),
                body == null ? InputStream.nullInputStream() : body);
    }

    /** Reads the head of a response of HTTP/1.1, and no byte more (RFC 9112). Interim responses are skipped. */
    static RawResponse read(InputStream in) throws IOException {
        for (int i = 0; i < HEADERS_MAX; i++) {
            String first = line(in);
            if (!first.matches("(?s)HTTP/1\\.\\d \\d{3}( .*)?")) {
                break;
            }
            int status = Integer.parseInt(first.substring(9, 12));
            Map<String, String> headers = headers(in);
            if (status >= HttpURLConnection.HTTP_OK) {
                return new RawResponse(status, name -> headers.getOrDefault(name, ""),
                        headers.getOrDefault("Transfer-Encoding", "").equalsIgnoreCase("chunked") ? new Chunks(in) : in);
            }
        }
        throw new IOException(NOT_HTTP);
    }

    String header(String name) {
        return headers.apply(name);
    }

    /** -1 if the header is missing, or is not an {@code int} without a sign. */
    int number(String name) {
        String value = header(name);
        return value.matches("\\d{1,10}") && Long.parseLong(value) <= Integer.MAX_VALUE ? Integer.parseInt(value) : -1;
    }

    private static Map<String, String> headers(InputStream in) throws IOException {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (int i = 0; i < HEADERS_MAX; i++) {
            String line = line(in);
            if (line.isEmpty()) {
                return headers;
            }
            int colon = line.indexOf(':');
            headers.put(line.substring(0, Math.max(colon, 0)), line.substring(colon + 1).strip());
        }
        throw new IOException("the response has more than " + HEADERS_MAX + " headers");
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw incomplete();
            } else if (line.length() == LINE_BYTES_MAX) {
                throw new IOException(NOT_HTTP);
            }
            line.append((char) next);
        }
        return line.toString().stripTrailing();
    }

    static EOFException incomplete() {
        return new EOFException("the response is incomplete");
    }

    /** Decodes a chunked body (RFC 9112, section 7.1). */
    private static final class Chunks extends InputStream {
        private final InputStream in;
        /** The unread bytes of the current chunk; -1 after the last chunk. */
        private long remaining;

        Chunks(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (remaining == 0) {
                remaining = nextSize();
            }
            if (remaining < 0) {
                return -1;
            }
            int count = in.read(target, offset, (int) Math.min(length, remaining));
            if (count < 0) {
                throw incomplete();
            }
            remaining -= count;
            return count;
        }

        private long nextSize() throws IOException {
            String line = line(in);
            // An empty line is the end of the previous chunk.
            String digits = (line.isEmpty() ? line(in) : line).replaceFirst("(?s);.*", "").strip();
            if (!digits.matches("\\p{XDigit}{1,15}")) {
                throw new IOException(NOT_HTTP);
            }
            long size = Long.parseLong(digits, 16);
            return size == 0 ? -1 : size;
        }
    }
}
