package io.quarkiverse.raftconfig.fleet.followers.wire;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.netty.util.concurrent.ImmediateEventExecutor;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.raft.NodeId;

/** A transport for followers on a real loop and real sockets, which records what its links report. Thread-safe. */
final class FeedNode implements AutoCloseable {
    final VertxLoop loop = new VertxLoop("feed-of-a-test");
    final TcpFeedTransport transport;
    /** The links that others have dialled. */
    final List<End> accepted = new CopyOnWriteArrayList<>();
    private int port;

    FeedNode(String id, PeerSecurity security) {
        this(id, security, settings(Ports.free(), 30_000));
    }

    FeedNode(String id, PeerSecurity security, FeedSettings settings) {
        this.transport = new TcpFeedTransport(loop, settings, security, new NodeId(id));
    }

    /** Finds these hosts for every name. */
    FeedNode(PeerSecurity security, List<String> hosts) {
        this.transport = new TcpFeedTransport(loop, settings(0, 30_000), security, new NodeId("resolver"),
                name -> ImmediateEventExecutor.INSTANCE.newSucceededFuture(
                        hosts.stream().map(host -> new InetSocketAddress(host, name.getPort())).toList()));
    }

    static FeedSettings settings(int port, int silenceMillisMax) {
        // On a busy machine, the first TLS handshake of a JVM takes seconds.
        return new FeedSettings("127.0.0.1", port, 100, 100, 30_000, silenceMillisMax);
    }

    FeedNode open() {
        port = onLoop(() -> transport.open(link -> accepted.add(new End(this, link))));
        return this;
    }

    int port() {
        return port;
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    End follow(FeedNode other) {
        return dial(other.address());
    }

    End dial(String address) {
        return onLoop(() -> transport.dial(address).thenApply(link -> new End(this, link)));
    }

    /** Why this node can't follow the one at {@code address}. */
    String failureAt(String address) {
        return String.valueOf(unreachableAt(address).getMessage());
    }

    FeedTransport.UnreachableException unreachableAt(String address) {
        try {
            dial(address);
        } catch (CompletionException e) {
            if (e.getCause() instanceof FeedTransport.UnreachableException unreachable) {
                return unreachable;
            }
            throw e;
        }
        throw new AssertionError("it follows " + address);
    }

    <T> T onLoop(Supplier<CompletionStage<T>> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        loop.execute(() -> {
            try {
                task.get().whenComplete((value, failure) -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(failure instanceof CompletionException ? failure.getCause() : failure);
                    }
                });
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result.orTimeout(60, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        onLoop(transport::close);
        loop.close();
    }

    /** One end of a link, and what it reports. */
    static final class End implements FeedLink.Listener {
        final FeedNode node;
        final FeedLink link;
        final List<byte[]> frames = new CopyOnWriteArrayList<>();
        final List<String> events = new CopyOnWriteArrayList<>();

        /** On the loop. */
        End(FeedNode node, FeedLink link) {
            this.node = node;
            this.link = link;
            link.listen(this);
        }

        void send(byte[] frame) {
            run(() -> link.send(frame));
        }

        void run(Runnable task) {
            call(() -> {
                task.run();
                return true;
            });
        }

        <T> T call(Supplier<T> task) {
            return node.onLoop(() -> CompletableFuture.completedFuture(task.get()));
        }

        @Override
        public void received(byte[] frame) {
            frames.add(frame);
        }

        @Override
        public void hasRoom() {
            events.add("room");
        }

        @Override
        public void ended(String reason) {
            events.add(reason);
        }
    }
}
