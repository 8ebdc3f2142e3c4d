package io.quarkiverse.raftconfig.properties.state;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** The stored outcomes by idempotency key, the oldest first. Immutable. */
record KeyMemory(TreePMap<Long, RememberedResult> byIndex, TreePMap<RememberedResult.Key, RememberedResult> byKey) {
    static final KeyMemory EMPTY = new KeyMemory(TreePMap.empty(), TreePMap.empty());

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
    RememberedResult find(RememberedResult.Key key, boolean namesCallers) {
        RememberedResult found = byKey.get(key);
        return found != null || !namesCallers ? found : byKey.get(new RememberedResult.Key("", key.key()));
    }

    /**
     * A unique index for the next key, larger than all others. This is the index of its entry, unless a restore has brought
     * keys with larger indexes from another log. Part of the format.
     */
    long next(long index) {
        return byIndex.isEmpty() ? index : Math.max(index, byIndex.lastKey() + 1);
    }

    KeyMemory with(RememberedResult remembered) {
        return new KeyMemory(byIndex.plus(remembered.index, remembered), byKey.plus(remembered.key, remembered));
    }

    /** Without the keys that are {@code ageMillis} old or older. Times never fall along a log. Part of the format. */
    KeyMemory withoutExpired(long nowMillis, long ageMillis) {
        return withoutOldest(it -> it.hasExpired(nowMillis, ageMillis));
    }

    private KeyMemory withoutOldest(Predicate<RememberedResult> isForgotten) {
        KeyMemory rest = this;
        while (!rest.byIndex.isEmpty() && isForgotten.test(rest.byIndex.firstEntry().getValue())) {
            RememberedResult oldest = rest.byIndex.firstEntry().getValue();
            rest = new KeyMemory(rest.byIndex.minusFirstEntry(), rest.byKey.minus(oldest.key));
        }
        return rest;
    }

    /** Those that were sent with this beginning, by any caller. */
    KeyMemory beginningWith(String prefix) {
        KeyMemory found = EMPTY;
        for (RememberedResult remembered : byKey.subMap(new RememberedResult.Key("", prefix),
                new RememberedResult.Key("", prefix + Character.MAX_VALUE)).values()) {
            found = found.with(remembered);
        }
        return found;
    }

    /**
     * Returns {@code later.beginningWith(prefix)}. This must be {@code earlier.beginningWith(prefix)}. It only looks at what
     * has changed.
     */
    KeyMemory updated(String prefix, KeyMemory earlier, KeyMemory later) {
        KeyMemory found = withoutOldest(it -> !later.byIndex.containsKey(it.index));
        for (RememberedResult remembered : later.byIndex.tailMap(earlier.newestIndex(), false).values()) {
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
    KeyMemory followedBy(StateReader in) {
        long oldest = in.number();
        KeyMemory all = withoutOldest(it -> it.index < oldest);
        for (RememberedResult remembered : in.all(it -> RememberedResult.readFrom(it, true))) {
            if (remembered.index <= all.newestIndex() || all.byKey.containsKey(remembered.key)) {
                throw new MalformedStateException("the remembered keys are not in order");
            }
            all = all.with(remembered);
        }
        return all;
    }

    boolean hasShownTimes() {
        return byIndex.values().stream().anyMatch(RememberedResult::hasShownTime);
    }

    void writeTo(StateWriter out, boolean withShownTimes) {
        out.all(byIndex.values(), (to, remembered) -> remembered.writeTo(to, withShownTimes));
    }

    static KeyMemory readFrom(StateReader in, boolean withShownTimes) {
        // Not key by key with persistent maps, which is slow: there may be very many, and a restore is read between two heartbeats.
        SortedMap<Long, RememberedResult> byIndex = new TreeMap<>();
        SortedMap<RememberedResult.Key, RememberedResult> byKey = new TreeMap<>();
        RememberedResult before = null;
        for (RememberedResult remembered : in.all(it -> RememberedResult.readFrom(it, withShownTimes))) {
            boolean inOrder = before == null
                    || (before.index < remembered.index && before.atMillis <= remembered.atMillis);
            if (!inOrder || byKey.put(remembered.key, remembered) != null) {
                throw new MalformedStateException("the remembered keys are not in order");
            }
            byIndex.put(remembered.index, remembered);
            before = remembered;
        }
        return new KeyMemory(TreePMap.fromSortedMap(byIndex), TreePMap.fromSortedMap(byKey));
    }
}
