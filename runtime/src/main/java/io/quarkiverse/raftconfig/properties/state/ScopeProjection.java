package io.quarkiverse.raftconfig.properties.state;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.Transaction;

/**
 * The part of a state that one {@link TokenScope} covers. It has the revision of the whole state, so its history has gaps:
 *
 * <pre>
 * revision     5           6            7         8
 * store        %orders.a   %billing.b   timeout   %billing.c
 * projection   %orders.a                timeout                 at revision 8
 * </pre>
 *
 * Its properties depend only on the state and the scope, so a holder can continue at any node. Each projection is computed
 * from the previous one. Not thread-safe.
 */
public final class ScopeProjection {

    static final String HIDDEN_REASON = "the history of a member has the reason";

    private final TokenScope scope;
    private final Set<String> owners;
    private final Secrets secrets;

    private final SortedSet<String> unreadable = new TreeSet<>();
    private PublishedState stored;
    private PublishedState projected;

    /** Encrypts values for the holders of one scope. */
    public interface Secrets {

        /**
         * @param stored has an encrypted value
         * @return the same text on every node; null if this node lacks the key
         */
        @Nullable
        String valueOf(Property stored);

        /** Whether the value is secret, even if it is stored in clear text. */
        boolean isSecret(Property stored);

        /** Whether the record with this name is only for the application in which the store is embedded. */
        default boolean isOfEmbedding(String stored) {
            return false;
        }
    }

    public ScopeProjection(TokenScope scope, Secrets secrets, PublishedState stored) {
        this.scope = scope;
        this.owners = PropertyOwners.readWith(Stream.concat(Stream.of(scope.application()), scope.profiles().stream()));
        this.secrets = secrets;
        this.stored = stored;
        this.projected = whole(stored);
    }

    /** Whether the holders get the record with this stored name. */
    public boolean covers(String name) {
        return scope.covers(name) && !secrets.isOfEmbedding(name);
    }

    public PublishedState state() {
        return projected;
    }

    /** The current properties whose key this node lacks. With any, holders must get their state from another node. */
    public SortedSet<String> unreadable() {
        return Collections.unmodifiableSortedSet(unreadable);
    }

    /** @param newest a later state of the same cluster */
    public void update(PublishedState newest) {
        if (newest != stored) {
            boolean follows = newest.repairs() == stored.repairs() && historyOf(newest).reaches(stored.revision());
            projected = follows ? next(newest) : whole(newest);
            stored = newest;
        }
    }

    private History historyOf(PublishedState state) {
        return state.history().narrowedTo(owners);
    }

    private PublishedState whole(PublishedState newest) {
        unreadable.clear();
        SortedMap<String, Property> properties = new TreeMap<>();
        for (Property property : newest.properties().values()) {
            if (covers(property.name())) {
                properties.put(property.name(), current(property));
            }
        }
        History history = History.forgottenUpTo(historyOf(newest).oldestRevision() - 1);
        return stateOf(newest, PropertyTable.of(newest.revision(), newest.namesRevision(), TreePMap.fromSortedMap(properties)),
                newest.keys.beginningWith(scope.keyPrefix()), extended(history, newest));
    }

    private PublishedState next(PublishedState newest) {
        PropertyTable table = projected.table;
        for (Revision revision : historyOf(newest).after(stored.revision(), owners)) {
            for (PropertyChange change : revision.changes()) {
                if (covers(change.name())) {
                    unreadable.remove(change.name());
                    table = table.with(revision.revision(), change.name(),
                            change.after() == null ? null : current(change.after()));
                }
            }
        }
        return stateOf(newest, table.upTo(newest.revision()),
                projected.keys.updated(scope.keyPrefix(), stored.keys, newest.keys), extended(projected.history(), newest));
    }

    private PublishedState stateOf(PublishedState newest, PropertyTable table, IdempotencyTable keys, History history) {
        return new PublishedState(newest.repairs(), newest.lastApplied(), newest.timeMillis(), table,
                keys, SessionTable.EMPTY, history, FormerClusters.NONE, SecretMarks.NONE,
                newest.causes.forHolder(scope, newest.revision()));
    }

    /** With the later revisions of {@code newest}, and without those that it has dropped. */
    private History extended(History earlier, PublishedState newest) {
        History all = historyOf(newest);
        History history = earlier;
        for (Revision revision : all.after(earlier.newestRevision(), owners)) {
            if (revision.changes().stream().anyMatch(change -> covers(change.name()))) {
                history = history.upTo(revision.revision() - 1).with(cut(revision, newest),
                        all.loggedAtMillis(revision.revision()));
                if (withholdsReadable(revision, history) || replacesUnreadable(revision)) {
                    history = History.forgottenUpTo(revision.revision());
                }
            }
        }
        return history.upTo(newest.revision()).since(all.oldestRevision());
    }

    /**
     * Whether {@code revision} makes a shared name secret that the holders may then not read, and {@code history} has a
     * readable value of it. That value can't be replaced, because a holder that reconnects compares its state with the
     * history.
     */
    private boolean withholdsReadable(Revision revision, History history) {
        Set<String> withheld = revision.changes().stream().flatMap(it -> Stream.ofNullable(it.after()))
                .filter(it -> EncryptedValue.isEncrypted(it.value()) && scope.excludesSecret(it.name()))
                .map(it -> RecordKind.propertyOf(it.name())).collect(Collectors.toSet());
        return !withheld.isEmpty() && history.newestFirst().stream().flatMap(it -> it.changes().stream())
                .flatMap(it -> Stream.ofNullable(it.before()))
                .anyMatch(it -> !EncryptedValue.isEncrypted(it.value()) && withheld.contains(RecordKind.propertyOf(it.name())));
    }

    /** The holders had that value in a form that this node can't compute, so their state would differ from the history. */
    private boolean replacesUnreadable(Revision revision) {
        return revision.changes().stream().flatMap(it -> Stream.ofNullable(it.before()))
                .anyMatch(it -> covers(it.name()) && isUnreadable(it));
    }

    private boolean isUnreadable(Property property) {
        return EncryptedValue.isEncrypted(property.value()) && !scope.excludesSecret(property.name())
                && secrets.valueOf(property) == null;
    }

    private Revision cut(Revision revision, PublishedState newest) {
        List<PropertyChange> changes = revision.changes().stream().filter(change -> covers(change.name()))
                .map(it -> new PropertyChange(it.name(), it.before() == null ? null : forHolders(it.before()),
                        it.after() == null ? null : forHolders(it.after())))
                .toList();
        // The reason for which the leader drops a plan may name another application.
        boolean hidesReason = newest.visible().operationOf(revision).kind() == Cause.Kind.PLAN_DROP
                && changes.stream().allMatch(it -> it.after() == null);
        return new Revision(revision.revision(), revision.by(), revision.at(),
                hidesReason ? NextPlanStep.DROPPED + HIDDEN_REASON : revision.comment(), changes);
    }

    private Property current(Property property) {
        if (isUnreadable(property)) {
            unreadable.add(property.name());
        }
        return forHolders(property);
    }

    /** A change that is tried, with the value that the holders would get if it became {@code revision}. */
    public Transaction.Change forHolders(Transaction.Change change, long revision) {
        if (change.value() == null) {
            return change;
        }
        Property tried = new Property(change.name(), change.value(), revision, 1, 1, "", Instant.EPOCH, null);
        return new Transaction.Change(change.name(), forHolders(tried).value(), change.expectation());
    }

    /** The same property with a value that the holders can decrypt. It is unchanged if this node lacks its key. */
    private Property forHolders(Property property) {
        String value = null;
        if (scope.excludesSecret(property.name()) && secrets.isSecret(property)) {
            // The name stays, so that the holder does not use another value in its place.
            value = EncryptedValue.WITHHELD;
        } else if (EncryptedValue.isEncrypted(property.value())) {
            value = secrets.valueOf(property);
        }
        return value == null ? property
                : new Property(property.name(), value, property.revision(), property.createdRevision(), property.version(),
                        property.modifiedBy(), property.modifiedAt(), property.comment());
    }
}
