package io.quarkiverse.raftconfig.benchmarks;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;

/**
 * Watchers of one key of {@link Etcd}, over gRPC, on one event loop. Like etcd's own client, each has a connection
 * of its own that it uses, and one to another node that is ready. When its stream ends, it continues there at once.
 */
final class EtcdWatchers implements AutoCloseable {
    /** A flag for compression, and the length. */
    private static final int PREFIX_BYTES = 5;
    // Numbers of fields in etcd's rpc.proto.
    private static final int CREATE_REQUEST = 1;
    private static final int KEY = 1;
    private static final int START_REVISION = 3;
    private static final int HEADER = 1;
    private static final int REVISION = 3;
    private static final int EVENTS = 11;

    private final Etcd etcd;
    private final String key;
    private final boolean hasTls;
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final List<Watcher> watchers = new ArrayList<>();
    private volatile boolean isClosed;

    /** Returns when all of them watch. They are spread evenly over the nodes. */
    EtcdWatchers(Etcd etcd, String key, int count, boolean hasTls) {
        this.hasTls = hasTls;
        this.etcd = etcd;
        this.key = key;
        for (int i = 0; i < count; i++) {
            Watcher watcher = new Watcher(i % Subject.NODES, 1 + i / Subject.NODES % 2);
            watchers.add(watcher);
            watcher.start();
        }
    }

    boolean allHave(long revision) {
        return watchers.stream().allMatch(it -> it.revision >= revision);
    }

    @Override
    public void close() {
        isClosed = true;
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private final class Watcher {
        private final HttpClient client = vertx.createHttpClient(new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2)
                .setSsl(hasTls).setUseAlpn(hasTls).setTrustAll(true).setVerifyHost(false)
                .setHttp2ClearTextUpgrade(false).setHttp2KeepAliveTimeout(0).setPoolCleanerPeriod(0));
        private final CompletableFuture<Void> created = new CompletableFuture<>();
        /** From one node to the next one that it uses. */
        private final int stride;
        private int node;
        private Buffer unread = Buffer.buffer();
        private volatile long revision;

        Watcher(int node, int stride) {
            this.node = node;
            this.stride = stride;
        }

        void start() {
            call((node + stride) % Subject.NODES, "Maintenance/Status")
                    .compose(request -> request.send(framed(Buffer.buffer())).compose(HttpLoad::acknowledged))
                    .onSuccess(status -> watch()).onFailure(created::completeExceptionally);
            created.orTimeout(1, TimeUnit.MINUTES).join();
        }

        private Future<HttpClientRequest> call(int at, String method) {
            return client
                    .request(HttpMethod.POST, hasTls ? etcd.tlsPort(at) : etcd.httpPort(at), "127.0.0.1",
                            "/etcdserverpb." + method)
                    .map(request -> request.putHeader("content-type", "application/grpc").putHeader("te", "trailers"));
        }

        private void watch() {
            Buffer create = nested(KEY, Buffer.buffer(key.getBytes(StandardCharsets.UTF_8)));
            varint(varint(create, START_REVISION << 3), created.isDone() ? revision + 1 : 0);
            unread = Buffer.buffer();
            call(node, "Watch/Watch").compose(request -> {
                request.setChunked(true).write(framed(nested(CREATE_REQUEST, create)));
                return request.response().compose(response -> response.handler(this::received).end());
            }).onComplete(ended -> {
                if (!isClosed) {
                    node = (node + stride) % Subject.NODES;
                    watch();
                }
            });
        }

        private void received(Buffer bytes) {
            unread.appendBuffer(bytes);
            while (unread.length() >= PREFIX_BYTES && unread.length() >= PREFIX_BYTES + unread.getInt(1)) {
                int end = PREFIX_BYTES + unread.getInt(1);
                Map<Integer, Object> response = new Reader(unread.getBuffer(PREFIX_BYTES, end)).fields();
                unread = unread.getBuffer(end, unread.length());
                if ((response.containsKey(EVENTS) || !created.isDone()) && response.get(HEADER) instanceof Buffer header
                        && new Reader(header).fields().get(REVISION) instanceof Long newest) {
                    revision = newest;
                    created.complete(null);
                }
            }
        }
    }

    private static Buffer framed(Buffer message) {
        return Buffer.buffer().appendByte((byte) 0).appendInt(message.length()).appendBuffer(message);
    }

    private static Buffer nested(int field, Buffer content) {
        return varint(varint(Buffer.buffer(), (field << 3) | 2), content.length()).appendBuffer(content);
    }

    private static Buffer varint(Buffer out, long value) {
        return value < 128 ? out.appendByte((byte) value) : varint(out.appendByte((byte) (value | 128)), value >>> 7);
    }

    /** Reads a message of Protocol Buffers whose fields are numbers or have a length. */
    private static final class Reader {
        private final Buffer message;
        private int position;

        Reader(Buffer message) {
            this.message = message;
        }

        /** A {@link Long} or a {@link Buffer} for each number of a field. */
        Map<Integer, Object> fields() {
            Map<Integer, Object> fields = new HashMap<>();
            while (position < message.length()) {
                int tag = (int) varint();
                long value = varint();
                if ((tag & 7) == 0) {
                    fields.put(tag >> 3, value);
                } else {
                    fields.put(tag >> 3, message.getBuffer(position, position + (int) value));
                    position += (int) value;
                }
            }
            return fields;
        }

        private long varint() {
            byte low = message.getByte(position++);
            return low >= 0 ? low : (low & 127) | (varint() << 7);
        }
    }
}
