package io.quarkiverse.raftconfig.it.combinations;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport;
import io.quarkiverse.raftconfig.sim.VirtualTime;

/** The port of one member for its followers, in memory. The member and all followers share it. Its links never fail. */
class VirtualFeed implements FeedTransport {
    private static final long DELAY_MICROS = 100;

    private final VirtualTime time;
    private @Nullable Consumer<FeedLink> accepted;

    VirtualFeed(VirtualTime time) {
        this.time = time;
    }

    @Override
    public CompletionStage<Integer> open(Consumer<FeedLink> accepted) {
        this.accepted = accepted;
        return CompletableFuture.completedFuture(7431);
    }

    @Override
    public CompletionStage<FeedLink> dial(String address) {
        return dial(null, frame -> {
        });
    }

    /** For a follower with this token; null for the shared one. {@code sent} gets all that the member sends to it. */
    FeedTransport withToken(@Nullable String key, Consumer<byte[]> sent) {
        List<FeedLink> links = new ArrayList<>();
        return new VirtualFeed(time) {
            @Override
            public CompletionStage<FeedLink> dial(String address) {
                return VirtualFeed.this.dial(key, sent).whenComplete((link, failure) -> links.add(link));
            }

            @Override
            public CompletionStage<Void> close() {
                links.forEach(FeedLink::close);
                return super.close();
            }
        };
    }

    private CompletionStage<FeedLink> dial(@Nullable String tokenKey, Consumer<byte[]> sent) {
        End ofFollower = new End(true);
        End ofMember = new End(false);
        ofMember.tokenKey = tokenKey;
        ofMember.sent = sent;
        ofFollower.other = ofMember;
        ofMember.other = ofFollower;
        Objects.requireNonNull(accepted, "the port is not open").accept(ofMember);
        return CompletableFuture.completedFuture(ofFollower);
    }

    @Override
    public CompletionStage<Void> close() {
        return CompletableFuture.completedFuture(null);
    }

    private final class End implements FeedLink {
        private final boolean hasDialled;
        private final List<Consumer<Listener>> unheard = new ArrayList<>();
        private End other = this;
        private @Nullable Listener listener;
        private boolean closed;
        private @Nullable String tokenKey;
        private Consumer<byte[]> sent = frame -> {
        };

        End(boolean hasDialled) {
            this.hasDialled = hasDialled;
        }

        @Override
        public void listen(Listener listener) {
            this.listener = listener;
            unheard.forEach(this::hear);
        }

        @Override
        public void send(byte[] frame) {
            sent.accept(frame);
            tellOther(it -> it.received(frame.clone()));
        }

        @Override
        public void close() {
            tellOther(it -> it.ended("the other end has closed the link"));
            closed = true;
        }

        private void tellOther(Consumer<Listener> news) {
            if (!closed) {
                time.schedule(DELAY_MICROS, () -> other.hear(news));
            }
        }

        private void hear(Consumer<Listener> news) {
            if (listener == null) {
                unheard.add(news);
            } else if (!closed) {
                news.accept(listener);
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
            return tokenKey;
        }

        @Override
        public @Nullable String name() {
            return null;
        }

        @Override
        public String host() {
            return "127.0.0.1";
        }
    }
}
