package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads input into memory, up to a limit. It also reports input that does not fit into the heap. It does not predict that,
 * because the room depends on the garbage collector.
 */
public final class BoundedInput {
    /** For settings, certificates and tokens. The certificates of all public authorities have about 200K. */
    static final int SETTINGS_BYTES_MAX = 4 << 20;

    /** The input exceeds a limit. The message names that limit, and lacks the last full stop. */
    public static final class TooLarge extends IOException {
        private TooLarge(String message) {
            super(message);
        }
    }

    private BoundedInput() {
    }

    public static byte[] read(InputStream in, int bytesMax) throws IOException {
        try {
            byte[] bytes = in.readNBytes(bytesMax);
            if (bytes.length == bytesMax && in.read() >= 0) {
                throw new TooLarge("it has more than " + (bytesMax >> 20) + "M, which is the limit of the command");
            }
            return bytes;
        } catch (OutOfMemoryError e) {
            throw exceedsHeap("it");
        }
    }

    public static byte[] read(Path file, int bytesMax) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, bytesMax);
        }
    }

    /** @param subject such as {@code the response} */
    public static TooLarge exceedsHeap(String subject) {
        return new TooLarge(subject + " does not fit into the " + (Runtime.getRuntime().maxMemory() >> 20)
                + "M of memory that the command has. To give it more, set JAVA_TOOL_OPTIONS=-Xmx4g");
    }
}
