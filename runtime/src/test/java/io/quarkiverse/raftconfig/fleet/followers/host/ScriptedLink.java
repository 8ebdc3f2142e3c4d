package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.codec.FrameFragmenter;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;

/** A link of a node with the shared token, whose other end is the test. */
final class ScriptedLink implements FeedLink {
    @Nullable
    Listener listener;
    boolean isClosed;
    boolean isFull;
    @Nullable
    FeedFrame lastSent;

    /** Of the other end. */
    FrameFragmenter frames = new FrameFragmenter();

    void receive(FeedFrame frame) {
        receive(frames.packets(frame));
    }

    void receive(List<byte[]> packets) {
        packets.stream().takeWhile(it -> !isClosed).forEach(Objects.requireNonNull(listener)::received);
    }

    @Override
    public void listen(Listener newListener) {
        listener = newListener;
    }

    @Override
    public void send(byte[] frame) {
        lastSent = frames.received(frame);
    }

    @Override
    public boolean isFull() {
        return isFull;
    }

    @Override
    public boolean mayServe() {
        return false;
    }

    @Override
    public @Nullable String name() {
        return null;
    }

    @Override
    public String host() {
        return "orders-1";
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
