package io.quarkiverse.raftconfig.cluster.node;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport;
import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.sim.VirtualTime;

/** The links between followers and their sources, in virtual time. Handshakes and frames take random times. */
final class InMemoryFeeds {
    private static final int PORT = 7431;

    private final VirtualTime time;
    private final RandomGenerator random;
    private final Map<String, Transport> ports = new TreeMap<>();

    InMemoryFeeds(VirtualTime time, RandomGenerator random) {
        this.time = time;
        this.random = random;
    }

    static String address(String node) {
        return node + ":" + PORT;
    }

    /** For one process. */
    FeedTransport transport(String node, SimLoop loop) {
        return new Transport(address(node), loop);
    }

    private final class Transport implements FeedTransport {
        private final String address;
        private final SimLoop loop;
        private final List<End> ends = new ArrayList<>();
        private Consumer<FeedLink> accepted = FeedLink::close;
        private boolean isClosed;

        Transport(String address, SimLoop loop) {
            this.address = address;
            this.loop = loop;
        }

        @Override
        public CompletionStage<Integer> open(Consumer<FeedLink> accepted) {
            this.accepted = accepted;
            ports.put(address, this);
            return CompletableFuture.completedFuture(PORT);
        }

        @Override
        public CompletionStage<FeedLink> dial(String to) {
            CompletableFuture<FeedLink> dialled = new CompletableFuture<>();
            loop.schedule(5 + random.nextInt(60), () -> {
                Transport port = ports.get(to);
                if (port == null || isClosed) {
                    dialled.completeExceptionally(new UnreachableException("nothing listens", UnreachableException.Kind.DOWN));
                    return;
                }
                End ofFollower = new End(this, true);
                End ofSource = new End(port, false);
                ofFollower.other = ofSource;
                ofSource.other = ofFollower;
                port.loop.execute(() -> port.accepted.accept(ofSource));
                dialled.complete(ofFollower);
            });
            return dialled;
        }

        @Override
        public void closePort() {
            ports.remove(address, this);
        }

        @Override
        public CompletionStage<Void> close() {
            isClosed = true;
            closePort();
            ends.forEach(End::close);
            return CompletableFuture.completedFuture(null);
        }
    }

    private final class End implements FeedLink {
        private final Transport transport;
        private final boolean hasDialled;
        private final Queue<Consumer<Listener>> arriving = new ArrayDeque<>();
        private End other = this;
        private @Nullable Listener listener;
        private boolean isClosed;
        private long lastArrivalMillis;

        End(Transport transport, boolean hasDialled) {
            this.transport = transport;
            this.hasDialled = hasDialled;
            transport.ends.add(this);
        }

        @Override
        public void listen(Listener listener) {
            this.listener = listener;
        }

        @Override
        public void send(byte[] frame) {
            tellOther(it -> it.received(frame));
        }

        @Override
        public void close() {
            tellOther(it -> it.ended("the other end has closed the link"));
            isClosed = true;
        }

        private void tellOther(Consumer<Listener> news) {
            if (!isClosed) {
                lastArrivalMillis = Math.max(lastArrivalMillis, time.nowMillis() + 1 + random.nextInt(10));
                other.arriving.add(news);
                other.transport.loop.schedule(lastArrivalMillis - time.nowMillis(), other::hearNext);
            }
        }

        private void hearNext() {
            Consumer<Listener> news = arriving.remove();
            if (!isClosed) {
                news.accept(Objects.requireNonNull(listener));
            }
        }

        @Override
        public boolean isFull() {
            return false;
        }

        @Override
        public boolean mayServe() {
            return hasDialled;
        }

        @Override
        public @Nullable String tokenKey() {
            return null;
        }

        @Override
        public @Nullable String name() {
            return null;
        }

        @Override
        public String host() {
            return other.transport.address;
        }
    }
}
