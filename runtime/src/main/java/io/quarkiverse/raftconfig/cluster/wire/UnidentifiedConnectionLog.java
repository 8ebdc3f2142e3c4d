package io.quarkiverse.raftconfig.cluster.wire;

import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Logs connections to a port that did not identify themselves, in a limited number of lines: there may be many of them, from
 * anywhere. Runs on the loop of the port.
 */
public final class UnidentifiedConnectionLog {
    /** The port may stay overloaded: it is logged again after this time. */
    private static final long OVERLOAD_LOG_INTERVAL_MILLIS = 60_000;

    /** Within this time, each reason for a rejection is logged once per host, in a limited number of lines. */
    private static final long REJECTION_WINDOW_MILLIS = 600_000;
    private static final int REJECTIONS_LOGGED_MAX = 10;

    private final String self;
    private final String port;
    private final String setting;
    private final UnaryOperator<String> withAdvice;
    private final Set<String> loggedRejections = new HashSet<>();
    private long windowEndsAtMillis = Long.MIN_VALUE;
    private long nextOverloadLogAtMillis = Long.MIN_VALUE;
    private int closedSinceLogged;

    /**
     * @param port the name of the port in log messages
     * @param setting its setting, below {@code quarkus.raft-config}
     * @param withAdvice completes the reason of a rejection for this port
     */
    public UnidentifiedConnectionLog(NodeId self, String port, String setting, UnaryOperator<String> withAdvice) {
        this.self = self.value();
        this.port = port;
        this.setting = setting;
        this.withAdvice = withAdvice;
    }

    /** The other end could not prove that it may connect. */
    void rejected(long nowMillis, String host, String problem) {
        if (nowMillis >= windowEndsAtMillis) {
            windowEndsAtMillis = nowMillis + REJECTION_WINDOW_MILLIS;
            loggedRejections.clear();
        }
        if (loggedRejections.size() < REJECTIONS_LOGGED_MAX && loggedRejections.add(host + " " + problem)) {
            RaftConfigLog.LOG.strangerNotTrusted(self, host, port, withAdvice.apply(problem));
        }
    }

    /** Too many unidentified connections are open: one more of them was closed. */
    void overloaded(long nowMillis, int strangersMax) {
        closedSinceLogged++;
        if (nowMillis >= nextOverloadLogAtMillis) {
            RaftConfigLog.LOG.portCrowded(self, strangersMax, port, closedSinceLogged, setting);
            nextOverloadLogAtMillis = nowMillis + OVERLOAD_LOG_INTERVAL_MILLIS;
            closedSinceLogged = 0;
        }
    }
}
