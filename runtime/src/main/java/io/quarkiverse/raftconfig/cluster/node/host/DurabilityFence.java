package io.quarkiverse.raftconfig.cluster.node.host;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Holds back messages until the writes before them are durable: votes, requests for votes and acknowledgements are promises
 * that must survive a crash. Lives on the loop.
 *
 * @param <M> the type of message
 */
public final class DurabilityFence<M> {
    private final Consumer<M> sender;
    /** Without repetitions: while a disk hangs, each heartbeat causes one. */
    private final Set<Held<M>> held = new LinkedHashSet<>();
    private long issued;
    private long durable;

    private record Held<M>(long sequence, M message) {
    }

    public DurabilityFence(Consumer<M> sender) {
        this.sender = sender;
    }

    /**
     * To be called with each write.
     *
     * @return its sequence, which is the next number
     */
    public long issue() {
        return ++issued;
    }

    /** Sends as soon as all writes issued before are durable. */
    public void send(List<M> messages) {
        for (M message : messages) {
            if (durable == issued) {
                sender.accept(message);
            } else {
                held.add(new Held<>(issued, message));
            }
        }
    }

    /** The write {@code sequence} and all before it are durable. */
    public void durable(long sequence) {
        durable = Math.max(durable, sequence);
        Iterator<Held<M>> oldestFirst = held.iterator();
        while (oldestFirst.hasNext()) {
            Held<M> next = oldestFirst.next();
            if (next.sequence > durable) {
                return;
            }
            oldestFirst.remove();
            sender.accept(next.message);
        }
    }

    /** Drops everything that is held back: the disk has failed, or the node stops. */
    public void drop() {
        held.clear();
    }
}
