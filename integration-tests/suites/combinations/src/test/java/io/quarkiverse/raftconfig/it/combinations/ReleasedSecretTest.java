package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.TreeMap;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.disk.mapdb.MapDbRaftStore;
import io.quarkiverse.raftconfig.cluster.node.InMemoryNetwork;
import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.node.ReleasedData;
import io.quarkiverse.raftconfig.cluster.node.TestSettings;
import io.quarkiverse.raftconfig.cluster.node.VirtualCluster;
import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftSettings;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.sim.SimLoop;

/** The temporary password that never ended in {@link ReleasedData#TEMPORARY_SECRET} ends with this version. */
class ReleasedSecretTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private static final long SOON_MILLIS = 5_000;

    @TempDir
    Path directory;

    private final Installation empty = new Installation(1, Safeguard.DIRECT, NOW);

    @BeforeEach
    void unpack() throws IOException {
        ReleasedData.TEMPORARY_SECRET.unpack(directory);
    }

    @Test
    void itEndsWhenTheDataDirectoryIsOpened() {
        NodeId id = VirtualCluster.id(1);
        try (MapDbRaftStore store = MapDbRaftStore.open(directory.resolve("data"), id, () -> id, Runnable::run)) {
            // when a node starts with it
            SimLoop loop = empty.newLoop();
            MemberFleet fleet = MemberFleet.start(
                    TestSettings.of(RaftSettings.DEFAULTS, new TreeMap<>(), 10_000, 16 << 20, 1024, 10_000, 600_000),
                    new RaftNode.Ports(loop, new NodeExecutors(loop::execute, loop::execute, loop::execute, loop::kill), store,
                            new InMemoryNetwork(empty.time(), new SplittableRandom(1)).transport(loop), new WorkTimeMetrics()),
                    new SplittableRandom(1));
            WiredNode shop = new WiredNode(fleet, loop, empty.shop());

            // then
            assertEndsSoon(shop);
        }
    }

    @Test
    void itEndsWhenTheBackupIsRestored() throws IOException {
        // when
        empty.restore(Files.readAllBytes(directory.resolve("backup")));

        // then
        assertEndsSoon(empty.leader());
    }

    /** And a backup of the result can be restored too. */
    private void assertEndsSoon(WiredNode node) {
        empty.time().passMillis(SOON_MILLIS);

        assertThat(node.config().getValue("shop.password", String.class)).isEqualTo("the lasting one");
        assertThat(node.config().getValue("shop.banner", String.class)).isEqualTo("Hello");
        assertThat(empty.get(node.store().planned(""))).isEmpty();
        assertThat(empty.get(node.store().history("shop.password"))).extracting(it -> it.changes().getFirst().after())
                .extracting(Property::value).containsExactly("the lasting one", "the temporary one", "the lasting one");

        Installation restored = empty.emptyOne();
        restored.restore(empty.send(node, Exchange.get("backup")).body().getBytes());
        assertThat(restored.leader().config().getValue("shop.password", String.class)).isEqualTo("the lasting one");
    }
}
