package io.quarkiverse.raftconfig.raft.codec;

/** The bytes are not in a format of this software. The only exception that a decoder throws. */
public class MalformedException extends RuntimeException {
    public MalformedException(String message) {
        super(message);
    }
}
