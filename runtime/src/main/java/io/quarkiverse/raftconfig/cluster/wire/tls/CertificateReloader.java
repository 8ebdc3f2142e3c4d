package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/**
 * Reads this node's certificate files again after each reload period, and warns before a certificate expires. It does not read
 * the settings again, because replicated properties might now change them. Runs on the thread for files.
 */
public final class CertificateReloader {
    private static final Duration WARNING_MAX = Duration.ofDays(7);
    /**
     * The warning comes in the last tenth of the validity, because short-lived certificates are replaced in their last hours.
     */
    private static final int WARNING_PART = 10;
    private static final Duration PAUSE_MAX = Duration.ofHours(1);
    /** The shortest pause, even if the period is 0. */
    private static final Duration PAUSE_MIN = Duration.ofSeconds(1);

    private final String nodeId;
    private final TlsFiles files;
    private final FileCredentials credentials;
    private final NodeEventLoop loop;
    private final Executor thread;
    private final Runnable whenChanged;
    private @Nullable String problem;
    private @Nullable X509Certificate expiring;
    private @Nullable X509Certificate expired;

    /** @param whenChanged called once new handshakes use other certificates */
    public CertificateReloader(String nodeId, FileCredentials credentials, NodeEventLoop loop, Executor thread,
            Runnable whenChanged) {
        this.nodeId = nodeId;
        this.files = credentials.files();
        this.credentials = credentials;
        this.loop = loop;
        this.thread = thread;
        this.whenChanged = whenChanged;
    }

    /** Ends with the loop or the thread. */
    public void begin() {
        NodeEventLoop.unlessStopped(() -> thread.execute(this::warnAndWait));
    }

    private void reload() {
        try {
            if (credentials.reload()) {
                RaftConfigLog.LOG.certificatesReplaced(nodeId, files.toString(), expires(credentials.firstToExpire()));
                whenChanged.run();
            }
            problem = null;
        } catch (IOException | GeneralSecurityException e) {
            String reason = TlsFiles.reason(e);
            if (!reason.equals(problem)) {
                RaftConfigLog.LOG.certificatesNotReplaced(nodeId, files.toString(), reason,
                        expires(credentials.firstToExpire()));
            }
            problem = reason;
        }
    }

    private void warnAndWait() {
        X509Certificate next = credentials.firstToExpire();
        Duration left = Duration.between(Instant.now(), expires(next));
        Duration validity = Duration.between(next.getNotBefore().toInstant(), expires(next));
        if (left.isNegative()) {
            if (!next.equals(expired)) {
                RaftConfigLog.LOG.certificateExpired(nodeId, expires(next), files.toString(), whatToDo());
            }
            expired = next;
        } else if (left.compareTo(min(WARNING_MAX, validity.dividedBy(WARNING_PART))) < 0) {
            if (!next.equals(expiring)) {
                RaftConfigLog.LOG.certificateExpires(nodeId, expires(next), files.toString(), whatToDo());
            }
            expiring = next;
        }
        Duration pause = min(files.reloadPeriod().orElse(PAUSE_MAX), left.isNegative() ? PAUSE_MAX : left.plusSeconds(1));
        NodeEventLoop.unlessStopped(() -> loop.schedule(Math.max(pause.toMillis(), PAUSE_MIN.toMillis()),
                () -> NodeEventLoop.unlessStopped(() -> thread.execute(this::reloadAndWait))));
    }

    private void reloadAndWait() {
        if (files.reloadPeriod().isPresent()) {
            reload();
        }
        warnAndWait();
    }

    private String whatToDo() {
        return files.reloadPeriod().isPresent() ? "They are read again while the node runs"
                : "Then restart this node, or set " + files + ".reload-period to have them read again while it runs";
    }

    private static Instant expires(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
