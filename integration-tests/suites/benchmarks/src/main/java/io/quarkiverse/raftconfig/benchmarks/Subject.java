package io.quarkiverse.raftconfig.benchmarks;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** A replicated store of three processes that have just started, and take writes over HTTP. Nodes have numbers from 0. */
interface Subject extends AutoCloseable {
    int NODES = 3;

    /** The most writes in progress. */
    int CONNECTIONS = 64;

    String name();

    /** The node that leads; waits until there is one. */
    int leader();

    ProcessHandle process(int node);

    int httpPort(int node);

    HttpLoad.Request request();

    /** A linearizable read, which ignores the value. */
    HttpLoad.Request read();

    /** Stops it in order, and waits until its process has ended. */
    void stop(int node);

    /** {@code kill -9}. */
    void kill(int node);

    /** Starts it again, on its data, and waits until it is ready. */
    void start(int node);

    @Override
    void close();

    /** @param cluster which is not started yet */
    static Subject of(String name, Cluster cluster) {
        cluster.start();
        return new Own(name, cluster);
    }

    /** This extension. */
    record Own(String name, Cluster cluster) implements Subject {
        @Override
        public int leader() {
            return cluster.replicas().indexOf(cluster.awaitLeader(Cluster.START_TIMEOUT));
        }

        @Override
        public ProcessHandle process(int node) {
            return replica(node).handle();
        }

        @Override
        public int httpPort(int node) {
            return replica(node).httpPort();
        }

        @Override
        public HttpLoad.Request request() {
            return HttpLoad::put;
        }

        @Override
        public HttpLoad.Request read() {
            return (client, port, name, value) -> HttpLoad.get(client, port, name);
        }

        @Override
        public void stop(int node) {
            replica(node).stop();
        }

        @Override
        public void kill(int node) {
            replica(node).kill();
        }

        @Override
        public void start(int node) {
            replica(node).start();
            replica(node).awaitReady(Cluster.START_TIMEOUT);
        }

        @Override
        public void close() {
            cluster.close();
        }

        private Replica replica(int node) {
            return cluster.replicas().get(node);
        }
    }
}
