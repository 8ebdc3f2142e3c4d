package io.quarkiverse.raftconfig.fleet.followers.codec;

import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/** A frame shows that its sender is older than the previous release, so this version does not work with it. */
public final class OutdatedNodeException extends MalformedException {
    public OutdatedNodeException() {
        super("a frame of a version that is too old");
    }
}
