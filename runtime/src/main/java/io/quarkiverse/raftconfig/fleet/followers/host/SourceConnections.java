package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.followers.codec.FrameFragmenter;
import io.quarkiverse.raftconfig.fleet.followers.codec.OutdatedNodeException;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowInput;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowerProtocol;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport;
import io.quarkiverse.raftconfig.fleet.previous.AnyReleaseLink;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/** Opens, uses and closes a follower's connections to its sources, as {@link FollowerProtocol} decides. Lives on the loop. */
final class SourceConnections {
    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".node.feed.Sources");

    static final String WITHDRAWN = "the store does not know the token in quarkus.raft-config.follow-token. It was withdrawn, or was "
            + "created after the backup from which the store was restored. Create a new one: raft-config token create --app NAME";

    private static final String OUTDATED = "its version of the extension is too old for this service. Update the store, and "
            + "then the followers that serve others";

    /** See {@link FollowerNode#firstAnswer}. */
    final CompletableFuture<Void> firstAnswer = new CompletableFuture<>();
    private final NodeEventLoop loop;
    private final FeedTransport transport;
    private final Consumer<FollowInput> inputs;
    private final BiConsumer<Consumer<FeedFrame>, FeedFrame> requests;
    private final Set<Long> dialling = new HashSet<>();
    /** The addresses of the settings at which no attempt has failed yet. */
    private final Set<String> untried = new HashSet<>();
    private final Map<Long, Source> links = new HashMap<>();
    private volatile @Nullable String problem;
    /** Why the address or the credentials are wrong; null if nothing has shown that since the last connection. */
    private volatile @Nullable String rejection;
    /** Whether the store has rejected the token, and has not accepted it since. A connection alone shows nothing. */
    private volatile boolean isWithdrawn;

    private record Source(FeedLink link, FrameFragmenter fragmenter) {
        void send(FeedFrame frame) {
            fragmenter.packets(frame).forEach(link::send);
        }
    }

    /** @param requests gets what sources ask or let this node try, and what sends the answer */
    SourceConnections(NodeEventLoop loop, FeedTransport transport, Consumer<FollowInput> inputs,
            BiConsumer<Consumer<FeedFrame>, FeedFrame> requests) {
        this.requests = requests;
        this.loop = loop;
        this.transport = transport;
        this.inputs = inputs;
    }

    /** Why no source was reached, for people, in parentheses; empty if that is not known. From any thread. */
    String problem() {
        String why = isRejected() ? rejection() : problem;
        return why == null ? "" : " (" + why + ")";
    }

    /** Why the last node that has answered can't be followed; null unless that is because of the settings. */
    @Nullable
    String rejection() {
        return isWithdrawn ? WITHDRAWN : rejection;
    }

    boolean isWithdrawn() {
        return isWithdrawn;
    }

    /** From any thread. */
    boolean isRejected() {
        return rejection() != null;
    }

    void beginWith(List<String> addresses) {
        untried.addAll(addresses);
    }

    void carryOut(FollowEffects effects) {
        // First, because a link that is closed may have a last frame.
        for (FollowEffects.Send send : effects.send()) {
            Source source = links.get(send.link());
            if (source != null) {
                source.send(send.frame());
            }
        }
        for (FollowEffects.Close close : effects.close()) {
            LOG.debugf("Leaves source %d: %s", close.link(), close.reason());
            dialling.remove(close.link());
            Source source = links.remove(close.link());
            if (source != null) {
                source.link.close();
            }
        }
        effects.dial().forEach(this::dial);
        if (!effects.resolve().isEmpty()) {
            resolve(effects.resolve());
        }
    }

    private void resolve(List<String> names) {
        CompletionStage<Stream<String>> all = CompletableFuture.completedFuture(Stream.empty());
        for (String name : names) {
            all = all.thenCombine(transport.resolve(name), (found, more) -> Stream.concat(found, more.stream()));
        }
        // In a later turn, because the present step is not over.
        all.thenAcceptAsync(found -> inputs.accept(new FollowInput.Resolved(names, found.toList())), loop::execute);
    }

    private void dial(FollowEffects.Dial dial) {
        dialling.add(dial.link());
        CompletionStage<FeedLink> dialled;
        try {
            dialled = transport.dial(dial.address());
        } catch (IllegalArgumentException e) {
            // Another node has referred this one to it.
            dialled = CompletableFuture.failedFuture(e);
        }
        // In a later turn, because the present step is not over.
        dialled.whenComplete((link, failure) -> loop.execute(() -> dialled(dial, link, failure)));
    }

    private void dialled(FollowEffects.Dial dial, @Nullable FeedLink link, @Nullable Throwable failure) {
        long number = dial.link();
        boolean isWanted = dialling.remove(number);
        if (link == null && dial.isStandby()) {
            LOG.debugf(failure, "Did not reach %s for a standby link", dial.address());
            inputs.accept(new FollowInput.Closed(number));
        } else if (link == null) {
            problem = failure instanceof FeedTransport.UnreachableException ? failure.getMessage() : null;
            if (failure instanceof FeedTransport.UnreachableException unreachable && unreachable.isRejection()) {
                rejection = unreachable.getMessage();
            }
            if (untried.remove(dial.address()) && untried.isEmpty()) {
                firstAnswer.complete(null);
            }
            LOG.debugf(failure, "Did not reach source %d", number);
            boolean isDown = failure instanceof FeedTransport.UnreachableException unreachable && unreachable.isDown();
            inputs.accept(isDown ? new FollowInput.Unreachable(number) : new FollowInput.Closed(number));
        } else if (!isWanted) {
            link.close();
        } else {
            problem = null;
            rejection = null;
            Source source = new Source(link, new AnyReleaseLink(FollowerIdentity.PEER));
            links.put(number, source);
            link.listen(listener(number, source));
            inputs.accept(new FollowInput.Connected(number, Objects.requireNonNullElse(link.address(), dial.address())));
        }
    }

    private void noteAdmission(FeedFrame frame) {
        if (frame instanceof FeedFrame.Rejected) {
            isWithdrawn = true;
            firstAnswer.completeExceptionally(new IllegalStateException(WITHDRAWN));
        } else if (frame instanceof FeedFrame.Alive) {
            isWithdrawn = false;
            firstAnswer.complete(null);
        }
    }

    private FeedLink.Listener listener(long number, Source source) {
        FeedLink link = source.link;
        return new FeedLink.Listener() {
            @Override
            public void received(byte[] packet) {
                try {
                    FeedFrame frame = source.fragmenter.received(packet);
                    if (frame instanceof FeedFrame.Ask || frame instanceof FeedFrame.Try) {
                        requests.accept(source::send, frame);
                    } else if (frame != null) {
                        noteAdmission(frame);
                        inputs.accept(new FollowInput.Received(number, frame));
                    }
                } catch (OutdatedNodeException e) {
                    rejection = OUTDATED;
                    link.close();
                    ended(OUTDATED);
                } catch (MalformedException e) {
                    LOG.debugf("Source %d has sent what can't be read: %s", number, e.getMessage());
                    link.close();
                    ended("it has sent what this version can't read");
                }
            }

            // A follower sends little.
            @Override
            public void hasRoom() {
            }

            @Override
            public void ended(String reason) {
                problem = reason;
                links.remove(number);
                inputs.accept(new FollowInput.Closed(number));
            }
        };
    }
}
