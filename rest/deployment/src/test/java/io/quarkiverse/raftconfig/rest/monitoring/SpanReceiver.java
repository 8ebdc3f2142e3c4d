package io.quarkiverse.raftconfig.rest.monitoring;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/** Receives spans as a backend for traces does, by OTLP over HTTP. So tests need no class of OpenTelemetry. */
final class SpanReceiver implements AutoCloseable {
    private static final HexFormat HEX = HexFormat.of();

    private final HttpServer server;
    private final List<Span> spans = new CopyOnWriteArrayList<>();

    /** @param parent the id of the parent span; empty if it has none */
    record Span(String trace, String id, String parent, String name) {
    }

    /** @param endpoint an address of this machine, without a path */
    SpanReceiver(URI endpoint) throws IOException {
        server = HttpServer.create(new InetSocketAddress(endpoint.getHost(), endpoint.getPort()), 0);
        server.createContext("/v1/traces", this::receive);
        server.start();
    }

    List<Span> spans() {
        return List.copyOf(spans);
    }

    @Override
    public void close() {
        server.stop(0);
    }

    /** The body is an {@code ExportTraceServiceRequest}. */
    private void receive(HttpExchange exchange) throws IOException {
        ByteBuffer request = ByteBuffer.wrap(exchange.getRequestBody().readAllBytes());
        for (ByteBuffer resource : fields(request, 1)) {
            for (ByteBuffer scope : fields(resource, 2)) {
                for (ByteBuffer span : fields(scope, 2)) {
                    spans.add(new Span(hex(span, 1), hex(span, 2), hex(span, 4),
                            new String(bytes(span, 5), StandardCharsets.UTF_8)));
                }
            }
        }
        exchange.sendResponseHeaders(200, -1);
        exchange.close();
    }

    private static String hex(ByteBuffer message, int number) {
        return HEX.formatHex(bytes(message, number));
    }

    private static byte[] bytes(ByteBuffer message, int number) {
        List<ByteBuffer> fields = fields(message, number);
        byte[] bytes = new byte[fields.isEmpty() ? 0 : fields.getFirst().remaining()];
        if (bytes.length > 0) {
            fields.getFirst().get(bytes);
        }
        return bytes;
    }

    /** The fields of a Protobuf message that have this number and a length. */
    private static List<ByteBuffer> fields(ByteBuffer message, int number) {
        List<ByteBuffer> found = new ArrayList<>();
        ByteBuffer in = message.duplicate();
        while (in.hasRemaining()) {
            int tag = varint(in);
            switch (tag & 7) {
                case 0 -> varint(in);
                case 1 -> in.position(in.position() + Long.BYTES);
                case 5 -> in.position(in.position() + Integer.BYTES);
                case 2 -> {
                    int length = varint(in);
                    if (tag >> 3 == number) {
                        found.add(in.slice(in.position(), length));
                    }
                    in.position(in.position() + length);
                }
                default -> throw new IllegalArgumentException("tag " + tag);
            }
        }
        return found;
    }

    private static int varint(ByteBuffer in) {
        int value = 0;
        for (int shift = 0;; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
