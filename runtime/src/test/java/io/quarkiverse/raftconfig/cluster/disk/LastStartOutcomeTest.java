package io.quarkiverse.raftconfig.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a data directory shows of the last start of its application. */
class LastStartOutcomeTest {
    @TempDir
    Path directory;

    @Test
    void aStartThatDoesNotSucceedHasFailed() {
        // given an application that has started once
        assertThat(LastStartOutcome.in(directory)).isEqualTo(new LastStartOutcome(directory, false, null));
        start(7L);
        assertThat(LastStartOutcome.in(directory)).isEqualTo(new LastStartOutcome(directory, false, 7L));

        // when its next starts don't succeed, then the later ones know it, and what it had when it last started
        LastStartOutcome.in(directory).begin();
        assertThat(LastStartOutcome.in(directory)).isEqualTo(new LastStartOutcome(directory, true, 7L));
        LastStartOutcome.in(directory).begin();
        assertThat(LastStartOutcome.in(directory)).isEqualTo(new LastStartOutcome(directory, true, 7L));

        // when one succeeds, then nothing is left of them
        start(9L);
        assertThat(LastStartOutcome.in(directory)).isEqualTo(new LastStartOutcome(directory, false, 9L));
    }

    @Test
    void aFileThatAPowerCutHasDamagedShowsNothing() throws IOException {
        start(7L);
        Path started = directory.resolve("started");
        byte[] whole = Files.readAllBytes(started);
        for (byte[] damaged : new byte[][] { {}, { 1, 0, 0 }, new byte[whole.length] }) {
            Files.write(started, damaged);
            assertThat(LastStartOutcome.in(directory).revision()).isNull();
        }

        // and one of a later version may have more
        Files.write(started, Arrays.copyOf(whole, 20));
        assertThat(LastStartOutcome.in(directory).revision()).isEqualTo(7);
    }

    @Test
    void aDirectoryThatCannotBeWrittenPreventsNoStart() throws IOException {
        // given names that can't be written as files
        Files.createDirectories(directory.resolve("started/x"));
        Files.createDirectories(directory.resolve("starting/x"));

        // then nothing fails, and the next start waits once more than it needs
        start(7L);
        assertThat(LastStartOutcome.in(directory)).isEqualTo(new LastStartOutcome(directory, true, null));

        // and without a directory there is nothing to know
        LastStartOutcome none = LastStartOutcome.in(null);
        none.begin();
        none.succeed(7);
        assertThat(LastStartOutcome.in(null)).isEqualTo(new LastStartOutcome(null, false, null));
    }

    private void start(long revision) {
        LastStartOutcome last = LastStartOutcome.in(directory);
        last.begin();
        last.succeed(revision);
    }
}
