package io.quarkiverse.raftconfig.it.cluster.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Forwards the connections from one replica to another, as two {@link Lane}s allow. TCP connections are always accepted
 * here, even during a network partition: the dialling replica then gets no data.
 */
public final class Relay implements AutoCloseable {
    private static final int CONNECTIONS_MAX = 256;

    private final ServerSocket server;
    private final int target;
    private final Lane there;
    private final Lane back;
    private final List<RelayedConnection> connections = new CopyOnWriteArrayList<>();

    /**
     * @param address of loopback, which the replica dials instead of the target
     * @param target port of the dialled replica, and of the relay
     * @param there what happens to the data of the dialling replica
     */
    Relay(String address, int target, Lane there, Lane back) {
        this.target = target;
        this.there = there;
        this.back = back;
        try {
            server = new ServerSocket(target, 50, InetAddress.getByName(address));
        } catch (IOException e) {
            throw new UncheckedIOException("could not open a relay at " + address + ":" + target
                    + "; a system other than Linux may have to be given that address of loopback first", e);
        }
        daemon(this::accept, "relay to " + target);
    }

    /** Resets all connections; new ones are taken. */
    void reset() {
        connections.forEach(RelayedConnection::reset);
    }

    /** Those that are open stand still, whatever passes on new ones, until {@link #release}. */
    void hold() {
        connections.forEach(RelayedConnection::hold);
    }

    void release() {
        connections.forEach(RelayedConnection::release);
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException("could not close the relay to port " + target, e);
        }
        reset();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket near = server.accept();
                if (connections.size() < CONNECTIONS_MAX) {
                    connect(near);
                } else {
                    RelayedConnection.reset(near);
                }
            } catch (IOException e) {
                // Closed, or the dialling replica is gone.
            }
        }
    }

    private void connect(Socket near) {
        try {
            var far = new Socket(InetAddress.getLoopbackAddress(), target);
            // Or every message takes 40 ms more.
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            var connection = new RelayedConnection(near, far, there, back, connections::remove);
            connections.add(connection);
            connection.start();
        } catch (IOException nobodyListens) {
            RelayedConnection.reset(near);
        }
    }

    public static void daemon(Runnable task, String name) {
        var thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }
}
