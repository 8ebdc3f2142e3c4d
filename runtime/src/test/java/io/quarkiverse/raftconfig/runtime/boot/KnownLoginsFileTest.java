package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.fleet.checks.KnownLogins;
import io.quarkiverse.raftconfig.fleet.checks.model.LoginNames;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.codec.LoginsFileCodec;
import io.quarkiverse.raftconfig.raft.Bytes;

/** What the logins of services read outlasts a restart of all members. */
class KnownLoginsFileTest {
    private static final FeedFrame.Logins OF_ORDERS = new FeedFrame.Logins(new TreeMap<>(
            Map.of("orders", new LoginNames.Known(1, new LoginNames(List.of("orders"), List.of("login.admins"))))));

    @Test
    void theNextStartKnowsTheNames(@TempDir Path directory) {
        started(directory).add(OF_ORDERS);

        assertThat(started(directory).read("%orders.login.admins")).isTrue();
    }

    @Test
    void aDamagedFileDoesNotStopTheStartAndIsReplaced(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("logins"), "damaged");

        started(directory).add(OF_ORDERS);

        assertThat(started(directory).all()).isEqualTo(OF_ORDERS);
    }

    @Test
    void theFileKeepsItsBytes() {
        Bytes stored = Bytes.wrap(HexFormat.of()
                .parseHex("7f12000000230000000100000001610000000000000002000000010000000170000000010000000178"));
        FeedFrame.Logins logins = new FeedFrame.Logins(
                new TreeMap<>(Map.of("a", new LoginNames.Known(2, new LoginNames(List.of("p"), List.of("x"))))));

        assertThat(LoginsFileCodec.decode(stored)).isEqualTo(logins);
        assertThat(LoginsFileCodec.encode(logins)).isEqualTo(stored);
    }

    @Test
    void aStoreWithoutLoginsHasNoFile(@TempDir Path directory) {
        started(directory);

        assertThat(directory).isEmptyDirectory();
    }

    private static KnownLogins started(Path directory) {
        KnownLogins logins = new KnownLogins();
        KnownLoginsFile.keep(logins, directory, Runnable::run);
        return logins;
    }
}
