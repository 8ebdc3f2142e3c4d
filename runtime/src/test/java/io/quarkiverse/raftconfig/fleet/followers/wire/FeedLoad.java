package io.quarkiverse.raftconfig.fleet.followers.wire;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

import io.netty.buffer.PooledByteBufAllocator;
import io.quarkiverse.raftconfig.cluster.wire.http2.PeerTransportTest;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.SecretCredentials;
import io.quarkiverse.raftconfig.raft.NodeId;

/** How much memory an idle link takes. A main, not a test: it takes a while, because a port limits handshakes. */
final class FeedLoad {
    private static final String SECRET = "the secret of all nodes in this measurement";
    private static final int LINKS = 1000;

    private FeedLoad() {
    }

    public static void main(String[] arguments) {
        measure("plain text", PeerSecurity.NONE);
        measure("TLS", new PeerSecurity(SecretCredentials.withFollowers(SECRET, null, new NodeId("a")), false));
    }

    private static void measure(String what, PeerSecurity security) {
        FeedSettings settings = new FeedSettings("127.0.0.1", 0, 2 * LINKS, 100, 3000, 30_000);
        try (FeedNode source = new FeedNode("a", security, settings).open(); FeedNode follower = new FeedNode("b", security)) {
            List<FeedNode.End> ends = new ArrayList<>();
            ends.add(follower.follow(source));
            long heap = heapBytes();
            long direct = directBytes();
            long start = System.nanoTime();
            for (int i = 0; i < LINKS; i++) {
                FeedNode.End end = follower.follow(source);
                end.send(new byte[1000]);
                ends.add(end);
            }
            long millis = (System.nanoTime() - start) / 1_000_000;
            PeerTransportTest.soon().until(() -> source.accepted.size() == ends.size()
                    && source.accepted.stream().allMatch(end -> end == source.accepted.getFirst() || !end.frames.isEmpty()));
            System.out.printf("%s: %d links in %d ms; each end takes %d bytes of heap and %d others%n", what, LINKS, millis,
                    (heapBytes() - heap) / LINKS / 2, (directBytes() - direct) / LINKS / 2);
        }
    }

    private static long heapBytes() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static long directBytes() {
        return PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory() + ManagementFactory
                .getPlatformMXBeans(BufferPoolMXBean.class).stream().mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
    }
}
