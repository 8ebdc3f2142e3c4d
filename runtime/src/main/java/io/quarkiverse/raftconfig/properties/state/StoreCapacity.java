package io.quarkiverse.raftconfig.properties.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.command.RestorePart;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;
import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * The room that is left in the store. Applying a command can't check the limits, because it reads no setting. So the leader
 * checks here before it appends a write, and reserves room for it until it is applied.
 * <p>
 * The effect of a write is not known before: its conditions may fail, or its entry may be replaced. So each write claims the
 * most by which it can enlarge the state, whatever happens to the writes before it. Not thread-safe.
 */
public final class StoreCapacity {

    private final StoreLimits limits;
    private final Map<String, InProgress> inProgress = new HashMap<>();
    private long claimedProperties;
    private long claimedBytes;
    private final Map<String, Long> claimedByApplication = new HashMap<>();

    /** The writes in progress for one name. */
    private static final class InProgress {
        int changes;
        int removals;
        long leastPutBytes = Long.MAX_VALUE;
        long mostPutBytes;

        /** @param nowBytes of the property in the state; 0 if there is none */
        long leastBytes(long nowBytes) {
            return removals > 0 ? 0 : Math.min(nowBytes, leastPutBytes);
        }
    }

    /** By how much one command may enlarge the state; never negative. */
    public static final class Claim {
        public static final Claim NONE = new Claim(0, 0);

        private final long properties;
        private final long bytes;
        /** Only if there is a limit for applications, and only those that grow. */
        private final SortedMap<String, Long> byApplication = new TreeMap<>();
        private final List<String> put = new ArrayList<>();
        private final List<String> removed = new ArrayList<>();

        private Claim(long properties, long bytes) {
            this.properties = Math.max(0, properties);
            this.bytes = Math.max(0, bytes);
        }

        /** A claim that covers both, because it is not known yet which of the two will be applied. */
        private static Claim larger(Claim one, Claim other) {
            Claim larger = new Claim(Math.max(one.properties, other.properties), Math.max(one.bytes, other.bytes));
            larger.byApplication.putAll(one.byApplication);
            other.byApplication.forEach((application, bytes) -> larger.byApplication.merge(application, bytes, Math::max));
            return larger;
        }
    }

    public StoreCapacity(StoreLimits limits) {
        this.limits = limits;
    }

    /**
     * Why there is no room for {@code command}; null if there is, as for all that does not enlarge the state.
     *
     * @param state as applied
     */
    public @Nullable String refusal(Command command, PublishedState state) {
        if (command instanceof SessionCommand sessionCommand) {
            return refusal(sessionCommand.write(), state);
        }
        // Each part of a restore claims the whole size, so a restore that can't fit is rejected at its first part.
        Claim claim = command instanceof RestorePart part ? new Claim(part.properties, part.stateBytes)
                : largestGrowth(ways(command, state), command, state);
        if (claim.properties > 0 && state.properties().size() + claimedProperties + claim.properties > limits.properties()) {
            return full("at most " + limits.properties() + " properties", "limits.properties");
        } else if (claim.bytes > 0 && state.sizeBytes() + claimedBytes + claim.bytes > limits.bytes()) {
            return full("at most " + limits.bytes() + " bytes", "limits.state-size");
        }
        for (var growth : claim.byApplication.entrySet()) {
            String application = growth.getKey();
            if (sizeBytes(application, state) + claimedByApplication.getOrDefault(application, 0L) + growth.getValue() > limits
                    .applicationBytes()) {
                return full("at most " + limits.applicationBytes() + " bytes for the application " + application,
                        "limits.application-size");
            }
        }
        return null;
    }

    /** What counts towards {@link StoreLimits#applicationBytes}. */
    public static long sizeBytes(String application, PublishedState state) {
        return Stream.concat(ConfigTable.below(ParsedName.withProfile(application, ""), state.properties()).values().stream(),
                RecordKind.internalIn(state.properties(), RecordKind::isAboutProperty).stream()
                        .filter(it -> application.equals(applicationOf(it.name()))))
                .mapToLong(PublishedState::sizeBytes).sum();
    }

    /** Null for a shared property, and for a record that is not about a property, such as a token. */
    private static @Nullable String applicationOf(String stored) {
        String owner = PropertyOwners.of(stored);
        return owner.equals(PropertyOwners.SHARED) || !RecordKind.of(stored).isAboutProperty() ? null : owner;
    }

    /** Reserves room for {@code command}, even if there is not enough, until {@link #release}. */
    public Claim claim(Command command, PublishedState state) {
        if (command instanceof SessionCommand sessionCommand) {
            return claim(sessionCommand.write(), state);
        }
        List<Map<String, Long>> ways = ways(command, state);
        Claim claim = command instanceof RestorePart part && part.isLast() ? new Claim(part.properties, part.stateBytes)
                : largestGrowth(ways, command, state);
        claimedProperties += claim.properties;
        claimedBytes += claim.bytes;
        claim.byApplication.forEach((application, bytes) -> claimedByApplication.merge(application, bytes, Long::sum));
        ways.forEach(way -> claimNames(way, claim));
        return claim;
    }

    private void claimNames(Map<String, Long> way, Claim claim) {
        way.forEach((name, after) -> {
            InProgress pending = inProgress.computeIfAbsent(name, same -> new InProgress());
            pending.changes++;
            pending.mostPutBytes = Math.max(pending.mostPutBytes, after);
            if (after == 0) {
                pending.removals++;
                claim.removed.add(name);
            } else {
                pending.leastPutBytes = Math.min(pending.leastPutBytes, after);
                claim.put.add(name);
            }
        });
    }

    /** To be called when the command was applied, or never will be. */
    public void release(Claim claim) {
        claimedProperties -= claim.properties;
        claimedBytes -= claim.bytes;
        claim.byApplication.forEach((application, bytes) -> claimedByApplication.computeIfPresent(application,
                (same, claimed) -> claimed.equals(bytes) ? null : claimed - bytes));
        claim.put.forEach(name -> release(name, 0));
        claim.removed.forEach(name -> release(name, 1));
    }

    /** Whether no write is in progress. */
    public boolean isUnclaimed() {
        return inProgress.isEmpty() && claimedProperties == 0 && claimedBytes == 0 && claimedByApplication.isEmpty();
    }

    private void release(String name, int removals) {
        inProgress.computeIfPresent(name, (same, pending) -> {
            pending.removals -= removals;
            return --pending.changes == 0 ? null : pending;
        });
    }

    private Claim largestGrowth(List<Map<String, Long>> ways, Command command, PublishedState state) {
        Claim largest = Claim.NONE;
        for (Map<String, Long> way : ways) {
            largest = Claim.larger(largest, growth(way, command, state));
        }
        return largest;
    }

    private Claim growth(Map<String, Long> way, Command command, PublishedState state) {
        long properties = 0;
        long bytes = 0;
        Map<String, Long> byApplication = new HashMap<>();
        for (var change : way.entrySet()) {
            Property now = state.find(change.getKey());
            long before = PublishedState.sizeBytes(now);
            InProgress pending = inProgress.get(change.getKey());
            long least = pending == null ? before : pending.leastBytes(before);
            long after = change.getValue();
            if (command instanceof Rollback && pending != null) {
                // A rollback does not write a property that already has the earlier value by then.
                after = Math.max(after, least);
            }
            properties += Long.signum(after) - Long.signum(least);
            bytes += after - least;
            String application = limits.applicationBytes() == StoreLimits.UNLIMITED ? null : applicationOf(change.getKey());
            if (application != null) {
                byApplication.merge(application, after - least, Long::sum);
            }
        }
        byApplication.values().removeIf(growth -> growth <= 0);
        Claim claim = new Claim(properties, bytes);
        claim.byApplication.putAll(byApplication);
        return claim;
    }

    /**
     * The ways in which {@code command} may end: by name, the bytes of each property that it may change; 0 if it is removed.
     */
    private List<Map<String, Long>> ways(Command command, PublishedState state) {
        return switch (command) {
            case Transaction transaction -> {
                Map<String, Long> way = way(transaction, transaction.changes());
                yield transaction.otherwise().isEmpty() ? List.of(way)
                        : List.of(way, way(transaction, transaction.otherwise()));
            }
            case Rollback rollback -> ways(rollback, state);
            case RestorePart _ -> List.of();
            case SessionCommand inSession -> ways(inSession.write(), state);
        };
    }

    private static Map<String, Long> way(Transaction transaction, List<Change> changes) {
        Map<String, Long> way = new HashMap<>();
        for (Change change : changes) {
            String value = change.value();
            way.put(change.name(), value == null ? 0
                    : PublishedState.sizeBytes(change.name(), value, transaction.by(), transaction.comment()));
        }
        return way;
    }

    /** It may change the names that differ now, and those with writes in progress. */
    private List<Map<String, Long>> ways(Rollback rollback, PublishedState state) {
        Map<String, Long> way = new HashMap<>();
        Map<String, InProgress> written = new HashMap<>(inProgress);
        written.keySet().removeIf(name -> !name.startsWith(rollback.prefix()));
        if (rollback.toRevision() > state.revision()) {
            // That revision is itself still in progress: any of its possible values counts.
            int added = TransactionCodec.utf8Length(rollback.by()) + TransactionCodec.utf8Length(rollback.comment());
            written.forEach((name, pending) -> way.put(name,
                    added + Math.max(pending.mostPutBytes, PublishedState.sizeBytes(state.find(name)))));
            Map<String, Long> removed = new HashMap<>(way);
            removed.replaceAll((name, bytes) -> 0L);
            return List.of(way, removed);
        } else if (state.narrowedTo(rollback.prefix()).history().reaches(rollback.toRevision())) {
            written.keySet().forEach(name -> way.put(name, bytesAfter(rollback, state.find(name))));
            for (PropertyChange back : state.back(rollback.toRevision(), rollback.prefix(), Clocks.NOTHING_IS_OVER)) {
                way.put(back.name(), bytesAfter(rollback, back.after()));
            }
        }
        return List.of(way);
    }

    private static long bytesAfter(Rollback rollback, @Nullable Property then) {
        return then == null ? 0 : PublishedState.sizeBytes(then.name(), then.value(), rollback.by(), rollback.comment());
    }

    private static String full(String what, String setting) {
        return "the store is limited to " + what + " (quarkus.raft-config." + setting
                + "), and this write would exceed that. Remove properties, or raise the limit on every node";
    }
}
