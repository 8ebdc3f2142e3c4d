package io.quarkiverse.raftconfig.cluster.wire;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.net.NetSocket;

/** How a node finds the address of a peer. */
class NamesOfPeersTest {
    private final VertxOptions options = VertxLoop.options();
    private final AddressResolverOptions names = options.getAddressResolverOptions();

    @ParameterizedTest
    @ValueSource(shorts = { NameServer.A, NameServer.AAAA })
    void aLostAnswerIsAskedForAgainAfterAShortTimeout(short lost) throws Exception {
        // given a DNS server whose first answer is lost, and which is also the next servers to ask. A stall of the
        // machine may use up another attempt
        try (NameServer server = new NameServer(lost); ServerSocket peer = peer()) {
            names.addServer(server.address()).addServer(server.address()).addServer(server.address());

            // when a node connects to a peer by its name
            Vertx vertx = Vertx.vertx(options);
            try {
                done(connect(vertx, peer));

                // then it soon asks again, or continues with the address that it has
                assertThat(names.getQueryTimeout()).isLessThan(1_000);
            } finally {
                done(vertx.close());
            }
        }
    }

    @Test
    void aChangedHostsFileIsReadAgain(@TempDir Path directory) throws Exception {
        // given a hosts file with an address at which nothing listens
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.2 peer.test\n");
        names.setHostsPath(hosts.toString());
        Vertx vertx = Vertx.vertx(options);
        try (ServerSocket peer = peer()) {
            assertThatThrownBy(() -> done(connect(vertx, peer))).hasMessageContaining("127.0.0.2");

            // when the file gets the address of the peer
            Files.move(Files.writeString(directory.resolve("new"), "127.0.0.1 peer.test\n"), hosts, REPLACE_EXISTING);

            // then the node soon connects
            await().atMost(Duration.ofSeconds(60)).ignoreExceptions().until(() -> done(connect(vertx, peer)) != null);
        } finally {
            done(vertx.close());
        }
    }

    private static ServerSocket peer() throws Exception {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private static Future<NetSocket> connect(Vertx vertx, ServerSocket peer) {
        return vertx.createNetClient().connect(peer.getLocalPort(), "peer.test");
    }

    private static <T> T done(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, SECONDS);
    }
}
