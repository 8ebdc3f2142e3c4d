package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.raft.NodeId;

/** Members at IPv6 addresses, over real sockets: they stand in brackets wherever a port follows. */
class Ipv6Test {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @BeforeEach
    void needsTheLoopbackOfIpv6() {
        assumeThatCode(() -> new ServerSocket(0, 1, InetAddress.getAllByName("::1")[0]).close())
                .as("This machine has no IPv6 loopback address (::1), so nodes can't be tried at one.")
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = { "::1", "[::1]" })
    void foundTheirClusterAndTakeInAnother(String peerHost, @TempDir Path parent) throws Exception {
        try (LocalNodes nodes = new LocalNodes(peerHost, parent, "d")) {
            // given a cluster that was founded from a list of IPv6 addresses
            nodes.found();
            nodes.write("b", "founded");

            // when another node gets the address of a member
            nodes.startJoiner("d", "a");

            // then it becomes a member, at the address that it is bound to
            nodes.write("d", "joined");
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(nodes.status("a").membership().addresses())
                    .containsEntry(new NodeId("d"), nodes.address("d")));

            // and an administrator can make it a voter, naming its address
            SortedMap<NodeId, WantedMember> seats = new TreeMap<>();
            for (String name : List.of("a", "b", "c", "d")) {
                seats.put(new NodeId(name), new WantedMember(nodes.address(name), true));
            }
            nodes.changeMembers("a", seats);
            await().atMost(PATIENCE).until(() -> nodes.status("d").membership().voters().size() == 4);
        }
    }
}
