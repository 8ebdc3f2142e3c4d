package io.quarkiverse.raftconfig.sim;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.raft.Entry;

/** Figure 3: if two logs contain an entry with the same index and term, they are identical up to that entry. */
final class LogMatching extends Invariant {
    private final Map<Long, Long> hashes = new HashMap<>();

    @Override
    void durable(SimNode node, StoreWrite write) {
        DurableLog log = node.disk().log();
        for (Entry entry : write.entries()) {
            long index = entry.index();
            long hash = log.hashAt(index);
            Long known = hashes.putIfAbsent(place(index, entry.term()), hash);
            require(known == null || known == hash, () -> node + " stores another entry " + entry.position()
                    + ", or another log before it, than a node did before");
        }
    }

    /** A write that a crash has interrupted may be there. */
    @Override
    void started(SimNode node) {
        DurableLog log = node.disk().log();
        for (long index = log.lastIndex(); index > log.baseIndex(); index--) {
            if (hashes.putIfAbsent(place(index, log.termAt(index)), log.hashAt(index)) != null) {
                return;
            }
        }
    }

    /** The hash of all logs with this entry; null if there was none. */
    @Nullable
    Long hashAt(long index, long term) {
        return hashes.get(place(index, term));
    }

    private static long place(long index, long term) {
        return index << 24 | term;
    }
}
