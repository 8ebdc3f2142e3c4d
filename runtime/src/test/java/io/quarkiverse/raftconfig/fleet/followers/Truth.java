package io.quarkiverse.raftconfig.fleet.followers;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.RestorePart;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.ClusterId;

/** The clusters of a run, and each state that they had. The last cluster is the one that lives. */
public final class Truth {
    private static final int NAMES = 12;
    /** So few that a follower easily falls behind. */
    private static final HistoryLimits HISTORY = new HistoryLimits(8, Long.MAX_VALUE, Long.MAX_VALUE);

    private final Random random;
    private final List<Cluster> clusters = new ArrayList<>();

    public static final class Cluster {
        final ClusterId id;
        final TreeMap<Long, PublishedState> states = new TreeMap<>();
        private final ConfigState state = new ConfigState();
        private final List<Command> commands = new ArrayList<>();
        private long index;
        /** The last revision of an answered write. */
        long acknowledged;

        Cluster(ClusterId id) {
            this.id = id;
            states.put(0L, state.published());
        }

        public Outcome apply(Command command) {
            commands.add(command);
            Outcome outcome = state.apply(++index, CommandCodec.encode(command));
            state.publish();
            states.putIfAbsent(newest().revision(), newest());
            return outcome;
        }

        public PublishedState newest() {
            return state.published();
        }
    }

    public Truth(Random random) {
        this.random = random;
        clusters.add(new Cluster(new ClusterId(1, 1)));
    }

    public Cluster living() {
        return clusters.getLast();
    }

    List<ClusterId> before(Cluster cluster) {
        return clusters.subList(0, clusters.indexOf(cluster)).stream().map(it -> it.id)
                .filter(it -> !it.equals(cluster.id)).distinct().toList();
    }

    /** Several, if the volumes of the cluster were restored. */
    List<PublishedState> statesAt(ClusterId cluster, long revision) {
        return clusters.stream().filter(it -> it.id.equals(cluster)).map(it -> it.states.get(revision)).filter(Objects::nonNull)
                .toList();
    }

    boolean wasRestored(ClusterId cluster) {
        return clusters.stream().filter(it -> it.id.equals(cluster)).count() > 1;
    }

    /** The living cluster loses its last commands, and keeps its id. */
    void restoreVolumes(int lostCommands) {
        Cluster restored = new Cluster(living().id);
        List<Command> commands = living().commands;
        commands.subList(0, commands.size() - lostCommands).forEach(restored::apply);
        clusters.add(restored);
    }

    /** Applies {@code command} as the leader would. */
    public Outcome apply(StampedCommand command, long now) {
        return apply(command, now, HISTORY);
    }

    public Outcome apply(StampedCommand command, long now, HistoryLimits history) {
        return living().apply(command.stamped(new Transaction.Stamp(now, 100, 60_000, history)));
    }

    /** A few properties change. */
    void change(long now) {
        List<Change> changes = new ArrayList<>();
        int first = random.nextInt(NAMES);
        for (int i = 0; i <= random.nextInt(3); i++) {
            String value = random.nextInt(5) == 0 ? null : "value " + random.nextInt(100);
            changes.add(new Change("name." + (first + i) % NAMES, value, Expectation.none()));
        }
        String key = random.nextInt(4) == 0 ? "key " + random.nextLong() : null;
        apply(new Transaction("ann", null, key, changes), now);
    }

    /**
     * Another cluster begins with an earlier state of the living one.
     *
     * @param isRecovered whether it also continues its log
     */
    void refound(PublishedState from, boolean isRecovered) {
        Cluster next = new Cluster(new ClusterId(1, clusters.size() + 1));
        for (RestorePart part : Backup.of(from, "", "a", 0).parts("again")) {
            next.apply(part);
        }
        while (isRecovered && next.index < from.lastApplied()) {
            next.state.skip(++next.index);
        }
        next.state.publish();
        clusters.add(next);
    }
}
