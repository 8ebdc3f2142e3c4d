package io.quarkiverse.raftconfig.properties.bytes;

/** This version can't read the bytes: they are damaged, or a later version wrote them. The message contains none of them. */
public final class MalformedStateException extends RuntimeException {
    public MalformedStateException(String message) {
        super(message);
    }

    public MalformedStateException(String message, Throwable cause) {
        super(message, cause);
    }
}
