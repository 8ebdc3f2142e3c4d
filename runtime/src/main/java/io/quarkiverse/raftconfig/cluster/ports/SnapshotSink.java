package io.quarkiverse.raftconfig.cluster.ports;

import java.io.Closeable;
import java.io.IOException;

/** A snapshot file that is written while its bytes arrive from a leader. Used by the file thread only. */
public interface SnapshotSink extends Closeable {
    void write(byte[] bytes) throws IOException;

    /** On return the complete file survives a power cut. It is used only once {@link RaftStore#persist} installs it. */
    void finish() throws IOException;

    /** Idempotent. An unfinished file is deleted. */
    @Override
    void close() throws IOException;
}
