package io.quarkiverse.raftconfig.raft.codec;

/** A later version of this software wrote the bytes: they are valid, but this version can't read them. */
public final class UnknownFormatException extends MalformedException {
    public UnknownFormatException(String message) {
        super(message);
    }

    /** @param what a singular noun with its article */
    static UnknownFormatException ofVersion(String what, int version, int known) {
        return new UnknownFormatException(what + " of format version " + version + "; this build reads " + known);
    }
}
