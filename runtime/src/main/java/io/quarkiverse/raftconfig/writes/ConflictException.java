package io.quarkiverse.raftconfig.writes;

/** A request conflicts with the current state of the cluster. Nothing was changed. */
public final class ConflictException extends RuntimeException {
    public ConflictException(String message) {
        super(message, null);
    }
}
