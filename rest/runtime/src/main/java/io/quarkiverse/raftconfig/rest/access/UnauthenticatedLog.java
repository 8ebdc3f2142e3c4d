package io.quarkiverse.raftconfig.rest.access;

import static io.quarkiverse.raftconfig.messages.RaftConfigLog.AUDIT;

import java.util.concurrent.TimeUnit;

import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;

/**
 * Writes requests without valid credentials to the audit log: the first ten of each minute, and then only their number.
 * Otherwise anyone who can reach the port could fill the disk.
 */
final class UnauthenticatedLog {
    private static final int LINES_MAX = 10;
    private static final long SPAN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private long beganNanos = System.nanoTime();
    private long rejected;

    synchronized void log(HttpServerRequest request) {
        long nowNanos = System.nanoTime();
        if (nowNanos - beganNanos >= SPAN_NANOS) {
            if (rejected > LINES_MAX) {
                AUDIT.moreUnauthenticated(rejected - LINES_MAX);
            }
            beganNanos = nowNanos;
            rejected = 0;
        }
        rejected++;
        if (rejected <= LINES_MAX) {
            SocketAddress address = request.remoteAddress();
            AUDIT.unauthenticated(address == null ? "" : address.hostAddress(),
                    request.method() + " " + RequestChecks.printable(request.path()));
        }
    }
}
