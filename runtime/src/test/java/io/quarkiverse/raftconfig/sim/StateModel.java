package io.quarkiverse.raftconfig.sim;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * The effect of the committed entries, by the shortest program that computes it: all changes of a transaction or none, each
 * key once while it is remembered, each write in a session once. Other invariants compare nodes with it.
 */
final class StateModel extends Invariant {
    private final CommitRule commits;
    private final Consumer<Scene> seen;
    /** What was given to a disk and is not applied yet, by the hash of the log up to there. */
    private final Map<Long, Payload> payloads = new HashMap<>();
    private final List<Long> hashes = new ArrayList<>();
    private final SortedMap<String, Property> properties = new TreeMap<>();
    /** By caller and key, the oldest first. */
    private final Map<List<String>, Long> keys = new LinkedHashMap<>();
    private final Set<List<String>> keysEver = new HashSet<>();
    /** By session, its last write; the one that is idle for longest first. */
    private final Map<Long, Made> sessions = new LinkedHashMap<>();
    /** All writes in sessions that were made, by session and serial. */
    private final Set<List<Long>> madeEver = new HashSet<>();
    private long forgottenUpTo;
    /** All that were committed, by index. */
    private final NavigableMap<Long, Membership> memberships = new TreeMap<>();
    /** By index, those that were given to a disk and are not committed: each may be some day. */
    private final SortedMap<Long, Set<Membership>> appended = new TreeMap<>();
    /** By revision, what was before it. */
    private final NavigableMap<Long, Past> past = new TreeMap<>();
    private long revision;
    private long timeMillis;
    /** What the changes of the command that is applied show. */
    private long shownMillis;

    private record Made(long serial, long index, long atMillis) {
    }

    private record Past(long atMillis, SortedMap<String, Property> before) {
    }

    StateModel(CommitRule commits, Consumer<Scene> seen) {
        this.commits = commits;
        this.seen = seen;
        hashes.add(hash());
    }

    /** The latest committed membership. */
    Membership membership() {
        return membershipAt(Long.MAX_VALUE);
    }

    /** The committed membership in force up to {@code index}. */
    Membership membershipAt(long index) {
        Map.Entry<Long, Membership> latest = memberships.floorEntry(index);
        return latest == null ? Membership.BLANK : latest.getValue();
    }

    /** The latest committed membership, and those that may follow it. */
    List<Membership> possibleMemberships() {
        List<Membership> possible = new ArrayList<>(List.of(membership()));
        appended.values().forEach(possible::addAll);
        return possible;
    }

    /** The hash of the state after the committed entry at {@code index}. */
    long hashAt(long index) {
        while (hashes.size() <= index) {
            applyNext();
        }
        return hashes.get((int) index);
    }

    /**
     * Records what {@code write} adds to a disk that contains {@code log}, even if a crash follows: it may be there afterwards.
     */
    void note(DurableLog log, StoreWrite write) {
        if (!write.entries().isEmpty()) {
            long before = write.entries().getFirst().index() - 1;
            long hash = write.install() == null ? log.hashAt(before) : commits.hashAt(before);
            for (Entry entry : write.entries()) {
                hash = DurableLog.hash(hash, entry);
                if (entry.index() >= hashes.size()) {
                    payloads.put(hash, entry.payload());
                    if (entry.payload() instanceof Payload.MembershipChange change) {
                        appended.computeIfAbsent(entry.index(), index -> new HashSet<>()).add(change.membership());
                    }
                }
            }
        }
    }

    @Override
    void stepped(SimNode node, MemberStatus before, MemberStatus now) {
        while (hashes.size() <= commits.committed()) {
            applyNext();
        }
    }

    private void applyNext() {
        long index = hashes.size();
        require(index <= commits.committed(), () -> "entry " + index + " is applied, and no leader has committed it");
        Payload payload = payloads.remove(commits.hashAt(index));
        if (payload == null) {
            throw new Violation("StateModel", "entry " + index + " is committed, and nobody has stored it");
        }
        if (payload instanceof Payload.Command command) {
            apply(index, (StampedCommand) CommandCodec.decode(command.bytes().toArray()));
        }
        if (payload instanceof Payload.MembershipChange change) {
            committed(index, change.membership());
        }
        hashes.add(hash());
    }

    private long hash() {
        return StateMachineSafety.hash(revision, past.isEmpty() ? revision + 1 : past.firstKey(), properties.values());
    }

    private void committed(long index, Membership now) {
        Membership before = membership();
        memberships.put(index, now);
        appended.headMap(index + 1).clear();
        for (ReplicaId replica : now.replicas()) {
            boolean isNew = !before.isMember(replica);
            boolean hasPredecessor = before.names(replica.node());
            if (isNew && hasPredecessor) {
                seen.accept(Scene.REPLICA_REPLACED);
            } else if (isNew && now.learners().contains(replica)) {
                seen.accept(Scene.LEARNER_JOINED);
            }
        }
    }

    private void apply(long index, StampedCommand command) {
        timeMillis = Math.max(timeMillis, command.stamp().atMillis());
        shownMillis = command.stamp().shownMillis() == 0 ? timeMillis : command.stamp().shownMillis();
        if (command instanceof SessionCommand sessionCommand) {
            decideOnce(index, sessionCommand);
        } else {
            decide(command);
        }
        forgetSessions(command.stamp());
        HistoryLimits limits = command.stamp().history();
        while (!past.isEmpty() && (past.size() > limits.revisions()
                || timeMillis - past.firstEntry().getValue().atMillis() >= limits.ageMillis())) {
            past.pollFirstEntry();
            seen.accept(Scene.REVISION_FORGOTTEN);
        }
    }

    private void decideOnce(long index, SessionCommand command) {
        Made last = sessions.get(command.session());
        if (last == null ? command.begunAfter() < forgottenUpTo : command.serial() <= last.serial()) {
            seen.accept(Scene.COPY_ABSORBED);
            return;
        }
        require(madeEver.add(List.of(command.session(), command.serial())), () -> command + " is made a second time");
        sessions.remove(command.session());
        sessions.put(command.session(), new Made(command.serial(), index, timeMillis));
        decide(command.write());
    }

    /** From the feature level with marks on, a caller that holds few keys gets more from a reserve of a quarter. */
    private boolean hasRoomForKeyOf(String caller, Transaction.Stamp stamp) {
        long held = keys.keySet().stream().filter(it -> it.getFirst().equals(caller)).count();
        int left = stamp.keysMax() + Math.max(1, stamp.keysMax() / 4) - keys.size();
        return keys.size() < stamp.keysMax()
                || (stamp.secrecy() != Transaction.Secrecy.UNMARKED && held < keys.size() && held < 2L * left);
    }

    private void forgetSessions(Transaction.Stamp stamp) {
        while (!sessions.isEmpty()) {
            Map.Entry<Long, Made> oldest = sessions.entrySet().iterator().next();
            if (sessions.size() <= stamp.keysMax() && timeMillis - oldest.getValue().atMillis() < stamp.keysAgeMillis()) {
                return;
            }
            forgottenUpTo = oldest.getValue().index();
            sessions.remove(oldest.getKey());
        }
    }

    private void decide(StampedCommand command) {
        boolean expired = keys.values().removeIf(at -> timeMillis - at >= command.stamp().keysAgeMillis());
        if (expired) {
            seen.accept(Scene.KEY_EXPIRED);
        }
        String key = command.idempotencyKey();
        if (key != null) {
            boolean named = command.stamp().namesCallers();
            // The line ends with the name of the owner, if there is one.
            int ownerEnd = key.indexOf('\n');
            List<String> full = named ? List.of(ownerEnd < 0 ? "" : key.substring(0, ownerEnd), key.substring(ownerEnd + 1))
                    : List.of(command.by(), key);
            if (keys.containsKey(full) || (named && keys.containsKey(List.of("", full.get(1))))
                    || !hasRoomForKeyOf(full.get(0), command.stamp())) {
                return;
            }
            keys.put(full, timeMillis);
            if (!keysEver.add(full)) {
                seen.accept(Scene.EXPIRED_KEY_USED_AGAIN);
            }
        }
        if (command instanceof Rollback rollback) {
            rollBack(rollback);
        } else if (command instanceof Transaction transaction) {
            change(transaction);
        }
    }

    private void change(Transaction transaction) {
        boolean asExpected = transaction.expectedRevision() < 0 || transaction.expectedRevision() == revision;
        List<Transaction.Change> changes = transaction.changes();
        for (Transaction.Compare compare : transaction.compares()) {
            changes = holds(compare.expectation(), properties.get(compare.name())) ? changes : transaction.otherwise();
        }
        for (Transaction.Change change : changes) {
            asExpected &= holds(change.expectation(), properties.get(change.name()));
        }
        if (asExpected) {
            change(transaction.by(), transaction.comment(), changes);
        }
    }

    private void rollBack(Rollback rollback) {
        SortedMap<String, Property> then = new TreeMap<>();
        if (rollback.toRevision() < revision) {
            Past next = past.get(rollback.toRevision() + 1);
            if (next == null) {
                seen.accept(Scene.ROLLBACK_TOO_LATE);
                return;
            }
            then.putAll(next.before());
        } else {
            return;
        }
        List<Transaction.Change> changes = new ArrayList<>();
        Set<String> names = new TreeSet<>(then.keySet());
        names.addAll(properties.keySet());
        for (String name : names) {
            String now = value(properties.get(name));
            if (name.startsWith(rollback.prefix()) && !Objects.equals(now, value(then.get(name)))) {
                changes.add(new Transaction.Change(name, value(then.get(name)), Expectation.none()));
            }
        }
        change(rollback.by(), rollback.comment(), changes);
        seen.accept(Scene.ROLLED_BACK);
    }

    private static @Nullable String value(@Nullable Property property) {
        return property == null ? null : property.value();
    }

    private void change(String by, @Nullable String comment, List<Transaction.Change> changes) {
        SortedMap<String, Property> table = new TreeMap<>(properties);
        boolean changed = false;
        for (Transaction.Change change : changes) {
            Property before = properties.remove(change.name());
            String value = change.value();
            if (value != null) {
                properties.put(change.name(), new Property(change.name(), value, revision + 1,
                        before == null ? revision + 1 : before.createdRevision(), before == null ? 1 : before.version() + 1,
                        by, Instant.ofEpochMilli(shownMillis), comment));
            }
            changed |= before != null || value != null;
        }
        if (changed) {
            revision++;
            past.put(revision, new Past(timeMillis, table));
        }
    }

    private static boolean holds(Expectation expectation, @Nullable Property now) {
        return expectation instanceof Expectation.None || (expectation instanceof Expectation.Absent && now == null)
                || (expectation instanceof Expectation.Present && now != null)
                || (expectation instanceof Expectation.AtRevision at && now != null && now.revision() == at.revision())
                || (expectation instanceof Expectation.AtVersion at && now != null && now.version() == at.version())
                || (expectation instanceof Expectation.WithValue with && now != null && now.value().equals(with.value()));
    }
}
