package io.quarkiverse.raftconfig.raft;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What one step has to make durable: all of it or none. Writes become durable in the order of their sequence; several may
 * become durable together.
 *
 * @param sequence rises by one with every write of this process, from 1
 * @param term of the step that made it: {@code hardState.term()}
 * @param install the received snapshot that replaces all snapshots and the whole log, before {@code entries} are appended
 *        (§7); null if there is none
 * @param entries may be empty; stored entries from the first appended index on are discarded first (§5.3)
 * @param commitIndex as of this step; recorded for a fast start, without a guarantee
 */
public record DiskWrite(long sequence, long term, HardState hardState, @Nullable SnapshotPoint install,
        List<Entry> entries, long commitIndex) {
    public DiskWrite {
        entries = List.copyOf(entries);
    }
}
