package io.quarkiverse.raftconfig.tool;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.disk.mapdb.OfflineStore;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.FoundingRecord;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.Recovered;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * What the tool has found in a valid data directory, and prints for the operator.
 *
 * @param committedRevision the revision at the stored commit index
 * @param state with all entries applied, also those after that commit index
 * @param memberships those in the log, after that of the snapshot; the last one is in effect (§6)
 */
record DataDirectoryReport(Path directory, NodeIdentity identity, @Nullable FoundingRecord founding, Recovered log,
        long committedRevision,
        ConfigState state, List<MembershipAt> memberships) {

    /** @param index of its entry; 0 if blank */
    record MembershipAt(long index, Membership membership) {
    }

    /**
     * Reads the snapshot, and applies all entries after it.
     *
     * @throws StoreDamagedException if that can't be done
     */
    static DataDirectoryReport of(Path directory, OfflineStore store) throws IOException {
        RaftStore found = store.found();
        Recovered log = found.recovered();
        ConfigState state = stateOfSnapshot(directory, found, log.snapshot());
        List<MembershipAt> memberships = new ArrayList<>();
        memberships.add(new MembershipAt(log.snapshot().membershipIndex(), log.snapshot().membership()));
        long committedRevision = state.published().revision();
        for (Entry entry : log.entries()) {
            if (entry.index() <= log.snapshot().last().index()) {
                continue;
            }
            apply(directory, entry, state);
            if (entry.payload() instanceof Payload.MembershipChange change) {
                memberships.add(new MembershipAt(entry.index(), change.membership()));
            }
            if (entry.index() <= log.commitIndex()) {
                state.publish();
                committedRevision = state.published().revision();
            }
        }
        state.publish();
        return new DataDirectoryReport(directory, found.identity(), found.founding(), log, committedRevision, state,
                memberships);
    }

    private static ConfigState stateOfSnapshot(Path directory, RaftStore store, SnapshotPoint point) throws IOException {
        if (point.equals(SnapshotPoint.NONE)) {
            return new ConfigState();
        }
        try (InputStream in = store.readSnapshot(point).content()) {
            ConfigState state = ConfigState.read(in);
            if (state.published().lastApplied() != point.last().index()) {
                throw damaged(directory, "the snapshot " + point.last() + " has the state at index "
                        + state.published().lastApplied());
            }
            return state;
        } catch (MalformedStateException e) {
            throw damaged(directory, "the snapshot " + point.last() + " can't be read (" + e.getMessage()
                    + "), or a later version has written it");
        }
    }

    private static void apply(Path directory, Entry entry, ConfigState state) {
        try {
            if (entry.payload() instanceof Payload.Command command) {
                state.apply(entry.index(), command.bytes().toArray());
            } else {
                state.skip(entry.index());
            }
        } catch (MalformedStateException e) {
            throw damaged(directory, "the command of entry " + entry.position() + " can't be read (" + e.getMessage()
                    + "), or a later version has written it");
        }
    }

    private static StoreDamagedException damaged(Path directory, String what) {
        return new StoreDamagedException(RaftConfigLog.LOG.storeDamaged(directory.toString(), what));
    }

    Position last() {
        return log.entries().isEmpty() ? log.base() : log.entries().getLast().position();
    }

    /** How many entries are after the stored commit index. */
    long uncommitted() {
        return last().index() - log.commitIndex();
    }

    MembershipAt latest() {
        return memberships.getLast();
    }

    void print(PrintStream out) {
        line(out, "directory", directory.toAbsolutePath());
        line(out, "node id", identity.nodeId());
        line(out, "storage id", identity.storageId());
        line(out, "cluster id", identity.clusterId() == null ? "none: it belongs to no cluster yet" : identity.clusterId());
        if (founding != null && identity.clusterId() == null && founding.promisedTo() != null) {
            line(out, "promised", "to " + founding.promisedTo().node() + ", to be founded by it");
        }
        ReplicaId vote = log.hardState().votedFor();
        line(out, "term", log.hardState().term() + (vote == null ? ", no vote given"
                : ", voted for " + vote.node() + " (storage id " + vote.storage() + ")"));
        line(out, "log", log.entries().isEmpty() ? "no entries after index " + log.base().index()
                : "entries " + log.entries().getFirst().index() + " to " + last().index());
        line(out, "last entry", "term " + last().term() + ", index " + last().index());
        line(out, "snapshot", log.snapshot().equals(SnapshotPoint.NONE) ? "none"
                : "up to index " + log.snapshot().last().index() + " of term " + log.snapshot().last().term());
        line(out, "committed", "up to index " + log.commitIndex() + " at least; " + uncommitted()
                + " entries after it may be committed or not");
        printMemberships(out);
        line(out, "revision", committedRevision + (uncommitted() == 0 ? ""
                : "; " + state.published().revision() + " with the entries after the commit index"));
        line(out, "properties", state.published().properties().size());
        StoredToken.in(state.published())
                .forEach(token -> line(out, "token", token.id() + " of " + token.scope().application()));
        out.println();
    }

    private void printMemberships(PrintStream out) {
        MembershipAt latest = latest();
        if (latest.membership().isBlank()) {
            line(out, "membership", "none");
            return;
        }
        boolean committed = latest.index() <= log.commitIndex();
        line(out, "membership", "of entry " + latest.index() + (committed ? ", committed" : ", not known to be committed"));
        print(out, latest.membership());
        if (!committed && memberships.size() > 1) {
            MembershipAt before = memberships.get(memberships.size() - 2);
            line(out, "before it", before.membership().isBlank() ? "none" : "of entry " + before.index());
            print(out, before.membership());
        }
    }

    private static void print(PrintStream out, Membership membership) {
        if (membership.isBlank()) {
            return;
        }
        line(out, membership.isJoint() ? "  new voters" : "  voters", names(membership.voters()));
        if (membership.isJoint()) {
            line(out, "  old voters", names(membership.oldVoters()));
            line(out, "", "joint: a change from the old to the new voters is in progress");
        }
        if (!membership.learners().isEmpty()) {
            line(out, "  learners", names(membership.learners()));
        }
    }

    static String names(Collection<ReplicaId> replicas) {
        return replicas.stream().map(ReplicaId::node).map(NodeId::value).collect(Collectors.joining(", "));
    }

    private static void line(PrintStream out, String name, Object content) {
        out.printf("%-13s %s%n", name, content);
    }
}
