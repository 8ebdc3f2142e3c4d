package io.quarkiverse.raftconfig.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;

/** Apache Kafka, as a single node on 127.0.0.1 in the process of the test. Its data is in {@code target}. */
public class Broker implements QuarkusTestResourceLifecycleManager {
    private @Nullable KafkaRaftServer server;

    @Override
    public Map<String, String> start() {
        try {
            Path directory = Files.createTempDirectory(Path.of("target"), "broker").toAbsolutePath();
            String address = freeAddress();
            String settings = """
                    process.roles=broker,controller
                    node.id=1
                    listeners=PLAINTEXT://BROKER,CONTROLLER://QUORUM
                    controller.listener.names=CONTROLLER
                    controller.quorum.voters=1@QUORUM
                    offsets.topic.replication.factor=1
                    offsets.topic.num.partitions=1
                    group.initial.rebalance.delay.ms=0
                    log.cleaner.enable=false
                    log.dirs=DATA
                    """.replace("BROKER", address).replace("QUORUM", freeAddress()).replace("DATA", directory + "/data");
            Path file = Files.writeString(directory.resolve("server.properties"), settings);
            String[] format = { "format", "--cluster-id=" + Uuid.randomUuid(), "--config=" + file };
            assertThat(StorageTool.execute(format, System.out)).isZero();
            Properties properties = new Properties();
            properties.load(new StringReader(settings));
            server = new KafkaRaftServer(KafkaConfig.fromProps(properties, false), Time.SYSTEM);
            server.startup();
            return Map.of("kafka.bootstrap.servers", address);
        } catch (IOException e) {
            throw new UncheckedIOException("the broker can't start", e);
        }
    }

    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    @Override
    public void stop() {
        if (server != null) {
            server.shutdown();
        }
    }
}
