package io.quarkiverse.raftconfig.writes.call;

import java.security.SecureRandom;
import java.util.concurrent.ConcurrentLinkedDeque;

import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;

/**
 * The pool of sessions with which this node makes each write apply only once; see {@link SessionCommand}. Each write in
 * progress has its own. The session that was returned last is reused first, so that the state can forget idle ones.
 * Thread-safe.
 */
final class ClientSessions {
    private final SecureRandom random = new SecureRandom();
    private final ConcurrentLinkedDeque<Session> idle = new ConcurrentLinkedDeque<>();

    /** A session has one write at a time. */
    static final class Session {
        private final long id;
        private long serial;

        private Session(long id) {
            this.id = id;
        }

        /** @param lastApplied the last entry that this node has applied */
        SessionCommand next(StampedCommand write, long lastApplied) {
            return new SessionCommand(id, ++serial, lastApplied, write);
        }
    }

    Session take() {
        Session free = idle.pollFirst();
        return free != null ? free : new Session(random.nextLong() >>> 1);
    }

    void giveBack(Session session) {
        idle.addFirst(session);
    }
}
