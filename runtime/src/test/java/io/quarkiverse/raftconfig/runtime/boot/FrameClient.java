package io.quarkiverse.raftconfig.runtime.boot;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerCredentials;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.codec.FrameFragmenter;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.fleet.followers.wire.FeedSettings;
import io.quarkiverse.raftconfig.fleet.followers.wire.TcpFeedTransport;
import io.quarkiverse.raftconfig.raft.NodeId;

/** Connects to a followers' port, and sends whatever a test wants. */
final class FrameClient implements AutoCloseable, FeedLink.Listener {

    private static final long LAST_QUESTION = Long.MAX_VALUE;

    private final VertxLoop loop = new VertxLoop("frames-of-a-test");
    private final TcpFeedTransport transport;
    private final FeedLink link;
    private final FrameFragmenter fragmenter = new FrameFragmenter();
    private final CompletableFuture<Void> accepted = new CompletableFuture<>();
    private final CompletableFuture<Void> handled = new CompletableFuture<>();

    FrameClient(PeerCredentials credentials, int port) {
        transport = new TcpFeedTransport(loop, FeedSettings.of("127.0.0.1", 0, 0, new TimeLimits(10)),
                new PeerSecurity(credentials, false), new NodeId("client"));
        link = onLoop(() -> transport.dial("127.0.0.1:" + port).thenApply(dialled -> {
            dialled.listen(this);
            return dialled;
        }));
    }

    /** Sends {@code follow}, and the others once the node has accepted it. */
    void send(FeedFrame.Follow follow, FeedFrame... others) {
        send(follow);
        accepted.orTimeout(60, TimeUnit.SECONDS).join();
        Stream.of(others).forEach(this::send);
    }

    private void send(FeedFrame frame) {
        loop.execute(() -> new FrameFragmenter().packets(frame).forEach(link::send));
    }

    /** Waits until the node has closed the link, or has answered a later question. */
    void awaitHandled() {
        send(new FeedFrame.Ask(LAST_QUESTION, 60_000, new FeedRequest.Read(null)));
        handled.orTimeout(60, TimeUnit.SECONDS).join();
    }

    @Override
    public void received(byte[] packet) {
        FeedFrame frame = fragmenter.received(packet);
        if (frame instanceof FeedFrame.Alive) {
            accepted.complete(null);
        } else if (frame instanceof FeedFrame.Answer answer && answer.id() == LAST_QUESTION) {
            handled.complete(null);
        }
    }

    @Override
    public void hasRoom() {
    }

    @Override
    public void ended(String reason) {
        handled.complete(null);
    }

    private <T> T onLoop(Supplier<CompletionStage<T>> task) {
        return CompletableFuture.supplyAsync(task, loop::execute).thenCompose(stage -> stage).orTimeout(60, TimeUnit.SECONDS)
                .join();
    }

    @Override
    public void close() {
        onLoop(transport::close);
        loop.close();
    }
}
