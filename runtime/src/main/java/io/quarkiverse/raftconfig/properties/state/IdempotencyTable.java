package io.quarkiverse.raftconfig.properties.state;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.bytes.StateReader;
import io.quarkiverse.raftconfig.properties.bytes.StateWriter;
import io.quarkiverse.raftconfig.properties.command.Transaction;

/**
 * The outcomes of recent commands by idempotency key, the oldest first, so that a retry gets the first result. Immutable.
 *
 * @param counts of the keys, by {@link IdempotencyRecord.Key#account}
 */
record IdempotencyTable(TreePMap<Long, IdempotencyRecord> byIndex, TreePMap<IdempotencyRecord.Key, IdempotencyRecord> byKey,
        TreePMap<String, Integer> counts) {

    static final IdempotencyTable EMPTY = new IdempotencyTable(TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

    int size() {
        return byIndex.size();
    }

    /** The index of the newest key; 0 for none. */
    long newestIndex() {
        return byIndex.isEmpty() ? 0 : byIndex.lastKey();
    }

    /**
     * The stored outcome of an earlier command with the same key. This also finds keys from before the cluster stored callers:
     * otherwise a write that is retried during an update would be applied twice. Part of the format.
     */
    @Nullable
    IdempotencyRecord find(IdempotencyRecord.Key key, boolean namesCallers) {
        IdempotencyRecord found = byKey.get(key);
        return found != null || !namesCallers ? found : byKey.get(new IdempotencyRecord.Key("", key.key()));
    }

    /**
     * A unique index for the next key, larger than all others. This is the index of its entry, unless a restore has brought
     * keys with larger indexes from another log. Part of the format.
     */
    long next(long index) {
        return byIndex.isEmpty() ? index : Math.max(index, byIndex.lastKey() + 1);
    }

    /** Part of the format. */
    boolean hasRoomFor(IdempotencyRecord.Key key, Transaction.Stamp stamp) {
        return stamp.hasShares() ? FairShare.admits(stamp.keysMax(), size(), counts.getOrDefault(key.account(), 0), false)
                : size() < stamp.keysMax();
    }

    private TreePMap<String, Integer> countsAfter(IdempotencyRecord.Key key, int added) {
        int count = counts.getOrDefault(key.account(), 0) + added;
        return count == 0 ? counts.minus(key.account()) : counts.plus(key.account(), count);
    }

    IdempotencyTable with(IdempotencyRecord remembered) {
        return new IdempotencyTable(byIndex.plus(remembered.index, remembered), byKey.plus(remembered.key, remembered),
                countsAfter(remembered.key, 1));
    }

    /** Without the keys that are {@code ageMillis} old or older. Times never fall along a log. Part of the format. */
    IdempotencyTable withoutExpired(long nowMillis, long ageMillis) {
        return withoutOldest(it -> it.hasExpired(nowMillis, ageMillis));
    }

    private IdempotencyTable withoutOldest(Predicate<IdempotencyRecord> isForgotten) {
        IdempotencyTable rest = this;
        while (!rest.byIndex.isEmpty() && isForgotten.test(rest.byIndex.firstEntry().getValue())) {
            rest = rest.without(rest.byIndex.firstEntry().getValue());
        }
        return rest;
    }

    private IdempotencyTable without(IdempotencyRecord remembered) {
        return new IdempotencyTable(byIndex.minus(remembered.index), byKey.minus(remembered.key),
                countsAfter(remembered.key, -1));
    }

    /** Those that were sent with this beginning, by any caller. */
    IdempotencyTable beginningWith(String prefix) {
        IdempotencyTable found = EMPTY;
        for (IdempotencyRecord remembered : byKey.subMap(new IdempotencyRecord.Key("", prefix),
                new IdempotencyRecord.Key("", prefix + Character.MAX_VALUE)).values()) {
            found = found.with(remembered);
        }
        return found;
    }

    /**
     * Returns {@code later.beginningWith(prefix)}. This must be {@code earlier.beginningWith(prefix)}. It only looks at what
     * has changed.
     */
    IdempotencyTable updated(String prefix, IdempotencyTable earlier, IdempotencyTable later) {
        IdempotencyTable found = withoutOldest(it -> !later.byIndex.containsKey(it.index));
        for (IdempotencyRecord remembered : later.byIndex.tailMap(earlier.newestIndex(), false).values()) {
            found = remembered.key.key().startsWith(prefix) ? found.with(remembered) : found;
        }
        return found;
    }

    /** What a follower lacks that has the keys up to {@code index}: the index of the oldest key, and the newer keys. */
    void writeAfter(StateWriter out, long index) {
        out.number(byIndex.isEmpty() ? Long.MAX_VALUE : byIndex.firstKey())
                .all(byIndex.tailMap(index, false).values(), (to, remembered) -> remembered.writeTo(to, true));
    }

    /** These keys after {@link #writeAfter}. */
    IdempotencyTable followedBy(StateReader in) {
        long oldest = in.number();
        IdempotencyTable all = withoutOldest(it -> it.index < oldest);
        for (IdempotencyRecord remembered : in.all(it -> IdempotencyRecord.readFrom(it, true))) {
            if (remembered.index <= all.newestIndex()) {
                throw new MalformedStateException("the remembered keys are not in order");
            }
            // A store that was restored from a snapshot may have lost the key, and got it again with a retry.
            IdempotencyRecord lost = all.byKey.get(remembered.key);
            all = (lost == null ? all : all.without(lost)).with(remembered);
        }
        return all;
    }

    boolean hasShownTimes() {
        return byIndex.values().stream().anyMatch(IdempotencyRecord::hasShownTime);
    }

    void writeTo(StateWriter out, boolean withShownTimes) {
        out.all(byIndex.values(), (to, remembered) -> remembered.writeTo(to, withShownTimes));
    }

    static IdempotencyTable readFrom(StateReader in, boolean withShownTimes) {
        // Not key by key with persistent maps, which is slow: there may be very many, and a restore is read between two heartbeats.
        SortedMap<Long, IdempotencyRecord> byIndex = new TreeMap<>();
        SortedMap<IdempotencyRecord.Key, IdempotencyRecord> byKey = new TreeMap<>();
        SortedMap<String, Integer> counts = new TreeMap<>();
        IdempotencyRecord before = null;
        for (IdempotencyRecord remembered : in.all(it -> IdempotencyRecord.readFrom(it, withShownTimes))) {
            boolean inOrder = before == null
                    || (before.index < remembered.index && before.atMillis <= remembered.atMillis);
            if (!inOrder || byKey.put(remembered.key, remembered) != null) {
                throw new MalformedStateException("the remembered keys are not in order");
            }
            byIndex.put(remembered.index, remembered);
            counts.merge(remembered.key.account(), 1, Integer::sum);
            before = remembered;
        }
        return new IdempotencyTable(TreePMap.fromSortedMap(byIndex), TreePMap.fromSortedMap(byKey),
                TreePMap.fromSortedMap(counts));
    }
}
