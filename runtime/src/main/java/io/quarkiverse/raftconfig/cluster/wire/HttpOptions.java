package io.quarkiverse.raftconfig.cluster.wire;

import java.util.Set;

import io.quarkiverse.raftconfig.cluster.wire.tls.TlsContexts;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;

/** The HTTP/2 options of connections between peers, for both ends. {@link TlsContexts} adds encryption. */
public final class HttpOptions {
    /** Carries Raft and founding messages. */
    public static final String RAFT_PATH = "/raft-config/peer/raft";
    /** Carries requests and their responses. */
    public static final String REQUESTS_PATH = "/raft-config/peer/requests";
    /** Carries chunks of snapshots, so that requests don't have to wait behind them. */
    public static final String SNAPSHOTS_PATH = "/raft-config/peer/snapshots";

    public static final Set<String> PATHS = Set.of(RAFT_PATH, REQUESTS_PATH, SNAPSHOTS_PATH);

    private static final int STREAMS_MAX = 100;
    private static final int HEADER_LIST_BYTES_MAX = 8 << 10;
    private static final int HTTP_FRAME_BYTES_MAX = 64 << 10;
    /** How much one end can send before the other has read it: enough for a fast network with some delay. */
    private static final int STREAM_WINDOW_BYTES = 4 << 20;
    private static final int CONNECTION_WINDOW_BYTES = 8 << 20;
    /** For connections that never speak HTTP/2. The others always carry something, if only pings. */
    private static final int IDLE_SECONDS_MAX = 30;

    private HttpOptions() {
    }

    public static HttpServerOptions server(WireSettings settings) {
        return new HttpServerOptions()
                .setHost(settings.host())
                .setPort(settings.port())
                .setInitialSettings(streams())
                .setHttp2ConnectionWindowSize(CONNECTION_WINDOW_BYTES)
                .setHttp2RstFloodMaxRstFramePerWindow(STREAMS_MAX)
                .setMaxHeaderSize(HEADER_LIST_BYTES_MAX)
                .setIdleTimeout(IDLE_SECONDS_MAX)
                .setTcpKeepAlive(true);
    }

    public static HttpClientOptions client(int connectMillisMax) {
        return new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false)
                .setHttp2KeepAliveTimeout(0)
                .setInitialSettings(streams().setPushEnabled(false))
                .setHttp2ConnectionWindowSize(CONNECTION_WINDOW_BYTES)
                .setConnectTimeout(connectMillisMax)
                .setTcpKeepAlive(true);
    }

    static PoolOptions oneConnection() {
        return new PoolOptions().setHttp2MaxSize(1).setCleanerPeriod(0);
    }

    private static Http2Settings streams() {
        return new Http2Settings()
                .setMaxConcurrentStreams(STREAMS_MAX)
                .setMaxHeaderListSize(HEADER_LIST_BYTES_MAX)
                .setMaxFrameSize(HTTP_FRAME_BYTES_MAX)
                .setInitialWindowSize(STREAM_WINDOW_BYTES);
    }
}
