package io.quarkiverse.raftconfig.cluster.ports;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;

/**
 * A snapshot that is open for reading, by one thread at a time.
 *
 * @param sizeBytes of the content
 * @param crc CRC32C of the content, as computed when it was written
 * @param content verified while it is read: damaged bytes are never returned
 */
public record StoredSnapshot(long sizeBytes, int crc, InputStream content) implements Closeable {
    @Override
    public void close() throws IOException {
        content.close();
    }
}
