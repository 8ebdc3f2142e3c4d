package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * How many messages go to and fro between two nodes on loopback, with so many in flight, and how much a flood of TLS
 * handshakes delays them. A main, not a test: figures of a busy machine prove nothing.
 */
final class WireLoad {
    private WireLoad() {
    }

    public static void main(String[] arguments) throws Exception {
        for (int inFlight : new int[] { 1, 16, 128 }) {
            run(inFlight, 200_000);
            run(inFlight, 500_000);
        }
        duringFlood();
    }

    private static void duringFlood() throws Exception {
        try (TransportNode a = new TransportNode("a", 1, null, TransportNode.settings(), TransportNode.tls("a")).open();
                TransportNode b = new TransportNode("b", 1, null, TransportNode.settings(), TransportNode.tls("b")).open()) {
            b.connectTo(a);
            PeerTransportTest.awaitConnected(a, b);
            b.answers = (from, request) -> CompletableFuture.completedFuture(new PeerResponse.Done());
            Thread flood = new TlsFloodTest.Flood(a.port());
            flood.start();
            List<Long> answerNanos = new ArrayList<>();
            long reconnectNanos = 0;
            while (flood.isAlive()) {
                for (int i = 0; i < 50; i++) {
                    long start = System.nanoTime();
                    a.request(b, new PeerRequest.ReadIndex(5000), 5000).get();
                    answerNanos.add(System.nanoTime() - start);
                }
                long start = System.nanoTime();
                b.call(() -> {
                    Objects.requireNonNull(b.transport.peers.connection(a.replica.node())).close("to measure its return");
                    return null;
                });
                PeerTransportTest.awaitConnected(a, b);
                reconnectNanos = Math.max(reconnectNanos, System.nanoTime() - start);
            }
            Collections.sort(answerNanos);
            System.out.printf("during a flood: p90 %.1f ms, slowest reconnect %.0f ms%n",
                    answerNanos.get(answerNanos.size() * 9 / 10) / 1e6, reconnectNanos / 1e6);
        }
    }

    private static void run(int inFlight, int exchanges) {
        try (TransportNode a = new Asker("a", inFlight, exchanges).open(); TransportNode b = new Answerer("b").open()) {
            b.connectTo(a);
            PeerTransportTest.awaitConnected(a, b);
            ((Asker) a).measure(b);
        }
    }

    /** Answers each append of one entry of 200 bytes. */
    private static final class Answerer extends TransportNode {
        Answerer(String id) {
            super(id);
        }

        @Override
        public void received(Message message) {
            Message.AppendEntries append = (Message.AppendEntries) message;
            transport.send(
                    new Message.AppendEntriesResponse(replica, append.from(), 1, true, append.lastIndex(), Position.ZERO));
        }
    }

    private static final class Asker extends TransportNode {
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private final Payload payload = new Payload.Command(Bytes.wrap(new byte[200]));
        private final int inFlight;
        private final long[] sentNanos;
        private int sent;
        private int answered;

        Asker(String id, int inFlight, int exchanges) {
            super(id);
            this.inFlight = inFlight;
            this.sentNanos = new long[exchanges];
        }

        void measure(TransportNode to) {
            long start = System.nanoTime();
            loop.execute(() -> {
                while (sent < inFlight) {
                    ask(to.replica);
                }
            });
            done.orTimeout(120, TimeUnit.SECONDS).join();
            double seconds = (System.nanoTime() - start) / 1e9;
            Arrays.sort(sentNanos);
            System.out.printf("in flight %4d: %8.0f exchanges/s, p50 %6.1f us, p99 %7.1f us%n", inFlight,
                    sentNanos.length / seconds, sentNanos[sentNanos.length / 2] / 1e3,
                    sentNanos[(int) (sentNanos.length * 0.99)] / 1e3);
        }

        private void ask(ReplicaId to) {
            Position prevLog = sent == 0 ? Position.ZERO : new Position(sent, 1);
            var entry = new Entry(new Position(sent + 1, 1), payload);
            sentNanos[sent++] = System.nanoTime();
            transport.send(new Message.AppendEntries(replica, to, 1, prevLog, List.of(entry), 0, 0));
        }

        @Override
        public void received(Message message) {
            sentNanos[answered] = System.nanoTime() - sentNanos[answered];
            answered++;
            if (sent < sentNanos.length) {
                ask(message.from());
            } else if (answered == sentNanos.length) {
                done.complete(null);
            }
        }
    }
}
