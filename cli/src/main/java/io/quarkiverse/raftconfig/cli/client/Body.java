package io.quarkiverse.raftconfig.cli.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The body of a request, which can be sent more than once.
 *
 * @param origin the file that it comes from, as a message names it; null if the command has made it
 */
public record Body(@Nullable String origin, long length, Content content) {

    /**
     * A larger body may not fit into the buffer of a socket. It may also be more work for a member than its size suggests: a
     * single name of 60K has exhausted the heap of one. The usual writes of single values are far smaller.
     */
    private static final int SMALL_BYTES_MAX = 16 << 10;

    /** Each call begins at the first byte. */
    public interface Content {
        InputStream open() throws IOException;
    }

    public static Body of(@Nullable String origin, byte[] bytes) {
        return new Body(origin, bytes.length, () -> new ByteArrayInputStream(bytes));
    }

    /** A regular file that is read while it is sent. */
    public static Body streaming(Path file) throws IOException {
        return new Body(file.toString(), Files.size(file), () -> Files.newInputStream(file));
    }

    /** For a message. */
    String title() {
        return Objects.requireNonNullElse(origin, "the request");
    }

    boolean isLarge() {
        return length > SMALL_BYTES_MAX;
    }
}
