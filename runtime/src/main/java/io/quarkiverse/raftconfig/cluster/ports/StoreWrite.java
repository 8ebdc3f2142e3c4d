package io.quarkiverse.raftconfig.cluster.ports;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.FoundingRecord;
import io.quarkiverse.raftconfig.raft.HardState;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * One atomic commit of the store.
 *
 * @param hardState the new term and vote; null to keep them
 * @param install a received snapshot that replaces the log before entries are appended; null for none
 * @param entries appended; may be empty
 * @param commitIndex recorded for a quick start; -1 to keep the last one. The store limits it to the last stored entry
 * @param clusterId the cluster this node now belongs to, in the same commit as its first membership entry; null to keep it
 * @param founding the new founding record; null to keep it
 * @param member whether a committed membership is known that contains this replica; once true, it stays true
 */
public record StoreWrite(@Nullable HardState hardState, @Nullable SnapshotPoint install, List<Entry> entries, long commitIndex,
        @Nullable ClusterId clusterId, @Nullable FoundingRecord founding, boolean member) {
    public StoreWrite {
        entries = List.copyOf(entries);
    }

    /** Without a snapshot to install. Leaves it open whether this replica is a member. */
    public StoreWrite(@Nullable HardState hardState, List<Entry> entries, long commitIndex, @Nullable ClusterId clusterId,
            @Nullable FoundingRecord founding) {
        this(hardState, null, entries, commitIndex, clusterId, founding, false);
    }

    /** Only what makes the next start quick. */
    public static StoreWrite ofCommitIndex(long commitIndex, boolean member) {
        return new StoreWrite(null, null, List.of(), commitIndex, null, null, member);
    }

    /** Only what a blank node has promised. */
    public static StoreWrite ofFounding(FoundingRecord founding) {
        return new StoreWrite(null, List.of(), -1, null, founding);
    }

    /** One write with the same effect as these, one after the other. */
    public static StoreWrite merged(List<StoreWrite> writes) {
        if (writes.size() == 1) {
            return writes.getFirst();
        }
        HardState hardState = null;
        SnapshotPoint install = null;
        List<Entry> entries = new ArrayList<>();
        long commitIndex = -1;
        ClusterId clusterId = null;
        FoundingRecord founding = null;
        boolean member = false;
        for (StoreWrite write : writes) {
            hardState = write.hardState != null ? write.hardState : hardState;
            if (write.install != null) {
                install = write.install;
                entries.clear();
            }
            append(entries, write.entries);
            commitIndex = write.commitIndex != -1 ? write.commitIndex : commitIndex;
            clusterId = write.clusterId != null ? write.clusterId : clusterId;
            founding = write.founding != null ? write.founding : founding;
            member |= write.member;
        }
        return new StoreWrite(hardState, install, entries, commitIndex, clusterId, founding, member);
    }

    /** Entries that a later write discards are not written at all. */
    private static void append(List<Entry> entries, List<Entry> next) {
        if (next.isEmpty()) {
            return;
        }
        int last = entries.size() - 1;
        while (last >= 0 && entries.get(last).index() >= next.getFirst().index()) {
            entries.remove(last--);
        }
        entries.addAll(next);
    }
}
