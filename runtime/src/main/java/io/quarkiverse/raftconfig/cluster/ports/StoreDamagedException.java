package io.quarkiverse.raftconfig.cluster.ports;

/** The data directory does not contain what was written to it. The message says what is damaged, where, and what to do. */
public final class StoreDamagedException extends RuntimeException {
    public StoreDamagedException(String message) {
        super(message);
    }

    public StoreDamagedException(String message, Throwable cause) {
        super(message, cause);
    }
}
