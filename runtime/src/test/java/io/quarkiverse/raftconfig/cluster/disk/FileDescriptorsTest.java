package io.quarkiverse.raftconfig.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;

/** A process without free file descriptors has a slow disk, and not a broken one. */
class FileDescriptorsTest {
    private int attempts;

    @Test
    void aFileIsOpenedOnceThereIsADescriptor() throws IOException {
        assertThat(openAfterTwoFailures("Too many open files")).isEqualTo("open");
    }

    @Test
    void anyOtherFailureIsNotRepeated() {
        assertThatThrownBy(() -> openAfterTwoFailures("Input/output error")).isInstanceOf(FileSystemException.class);
        assertThat(attempts).isOne();
    }

    private String openAfterTwoFailures(String reason) throws IOException {
        return DirectoryDisk.withDescriptor(Path.of("data"), () -> {
            if (++attempts <= 2) {
                throw new FileSystemException("snapshot", null, reason);
            }
            return "open";
        });
    }
}
