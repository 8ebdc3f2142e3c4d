package io.quarkiverse.raftconfig.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;

/** The file with the last state of a follower. */
class FollowerDirectoryTest {

    @ParameterizedTest
    @CsvSource({ "'', ''", "0c0d, 000000020c0d" })
    void theCausesFollowTheFieldsThatEarlierVersionsRead(String causes, String appended, @TempDir Path path)
            throws IOException {
        HexFormat hex = HexFormat.of();
        var kept = new FollowerDirectory.Kept("", new ClusterId(1, 2), List.of(), Bytes.wrap(hex.parseHex("0a0b")), 3,
                Bytes.wrap(hex.parseHex(causes)));

        try (FollowerDirectory directory = FollowerDirectory.open(path)) {
            directory.write(kept);

            assertThat(directory.read()).isEqualTo(kept);
        }
        assertThat(hex.formatHex(Files.readAllBytes(path.resolve("followed")))).matches("01" + "0000000000000001"
                + "0000000000000002" + "00000000" + "0000000000000003" + "000000020a0b" + appended + "\\p{XDigit}{8}");
    }
}
