package io.quarkiverse.raftconfig.it.cluster.store;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;

import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ApiDocument;

/**
 * Sends writes over many connections, as {@code admin}, and repeats none. One thread does all that, so that it takes little CPU
 * from the members. Not thread-safe.
 */
final class WriteFlood implements AutoCloseable {
    private static final String LENGTH = "\r\ncontent-length: ";
    private static final String LOGIN = Base64.getEncoder().encodeToString("admin:of-admin".getBytes(StandardCharsets.UTF_8));
    private static final long PATIENCE_NANOS = Duration.ofMinutes(3).toNanos();

    private final Selector selector = Selector.open();
    private final Queue<SocketChannel> idle = new ArrayDeque<>();

    /** @param connections to each member */
    WriteFlood(List<Replica> members, int connections) throws IOException {
        for (int i = 0; i < connections; i++) {
            for (Replica member : members) {
                SocketChannel channel = SocketChannel
                        .open(new InetSocketAddress(InetAddress.getLoopbackAddress(), member.httpPort()));
                channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, ByteBuffer.allocate(8192));
                idle.add(channel);
            }
        }
    }

    /**
     * Sends {@code count} writes evenly within {@code duration}. A write waits only if no connection is idle.
     *
     * @return how many responses had each status
     */
    Map<Integer, Integer> send(int count, Duration duration) throws IOException {
        Map<Integer, Integer> statuses = new TreeMap<>();
        long begunNanos = System.nanoTime();
        int sent = 0;
        for (int answered = 0; answered < count;) {
            long nanos = System.nanoTime() - begunNanos;
            if (nanos > duration.toNanos() + PATIENCE_NANOS) {
                throw new IOException("only " + statuses + " of " + count + " writes were answered");
            }
            while (sent < count && nanos >= duration.toNanos() / count * sent && !idle.isEmpty()) {
                write(idle.remove(), sent++);
            }
            selector.select(5);
            for (SelectionKey key : selector.selectedKeys()) {
                answered += read((SocketChannel) key.channel(), (ByteBuffer) key.attachment(), statuses);
            }
            selector.selectedKeys().clear();
        }
        return statuses;
    }

    private static void write(SocketChannel channel, int number) throws IOException {
        String value = Integer.toString(number);
        String text = "PUT " + ApiDocument.BASE + "/properties/flood.slot-" + number % 1000
                + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Basic " + LOGIN
                + "\r\nContent-Type: text/plain\r\nContent-Length: " + value.length() + "\r\n\r\n" + value;
        ByteBuffer request = ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
        while (request.hasRemaining()) {
            channel.write(request);
        }
    }

    /** Returns 1 if the response is complete, and else 0. */
    private int read(SocketChannel channel, ByteBuffer buffer, Map<Integer, Integer> statuses) throws IOException {
        if (channel.read(buffer) < 0) {
            throw new IOException("a member has closed a connection");
        }
        String response = new String(buffer.array(), buffer.arrayOffset(), buffer.position(), StandardCharsets.ISO_8859_1);
        int body = response.indexOf("\r\n\r\n") + 4;
        int length = response.indexOf(LENGTH) + LENGTH.length();
        if (body < 4 || response.length() < body + Integer.parseInt(response, length, response.indexOf('\r', length), 10)) {
            return 0;
        }
        statuses.merge(Integer.valueOf(response.split(" ", 3)[1]), 1, Integer::sum);
        buffer.clear();
        idle.add(channel);
        return 1;
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey key : List.copyOf(selector.keys())) {
            key.channel().close();
        }
        selector.close();
    }
}
