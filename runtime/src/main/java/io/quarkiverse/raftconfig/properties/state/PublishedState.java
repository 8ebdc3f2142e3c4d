package io.quarkiverse.raftconfig.properties.state;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.RevisionCompacted;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.PlannedTime;
import io.quarkiverse.raftconfig.properties.command.RequestFingerprint;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.StoredOutcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;

/**
 * The state after a log entry, as it is stored: secrets may be encrypted, and the properties include the records of each
 * {@link RecordKind}. Clients get a {@link ClientVisibleState} of it. Immutable. It shares unchanged parts with later states.
 */
public final class PublishedState {
    static final PublishedState EMPTY = new PublishedState(0, 0, 0, PropertyTable.EMPTY, IdempotencyTable.EMPTY,
            SessionTable.EMPTY,
            History.EMPTY, FormerClusters.NONE, SecretMarks.NONE, StoredCauses.NONE);

    /** The estimated size of a property without its texts. Part of the format. */
    private static final long OVERHEAD_BYTES = 64;

    private final int repairs;
    private final long lastApplied;
    private final long timeMillis;
    final PropertyTable table;
    final IdempotencyTable keys;
    final SessionTable sessions;
    final StoredCauses causes;
    private final History history;
    private final FormerClusters formerClusters;
    private final SecretMarks secretMarks;
    private volatile @Nullable ClientVisibleState visible;

    PublishedState(int repairs, long lastApplied, long timeMillis, PropertyTable table, IdempotencyTable keys,
            SessionTable sessions,
            History history, FormerClusters formerClusters, SecretMarks secretMarks, StoredCauses causes) {
        this.repairs = repairs;
        this.lastApplied = lastApplied;
        this.timeMillis = timeMillis;
        this.table = table;
        this.keys = keys;
        this.sessions = sessions;
        this.history = history;
        this.formerClusters = formerClusters;
        this.secretMarks = secretMarks;
        this.causes = causes;
    }

    /**
     * How often this node has replaced a wrong state since it started. In states with different numbers, the same revision may
     * have other content.
     */
    public int repairs() {
        return repairs;
    }

    /** The index of the last entry applied. */
    public long lastApplied() {
        return lastApplied;
    }

    /** The log's time at the last entry that had one, in ms since 1970. It never decreases. Expiry depends on it. */
    public long timeMillis() {
        return timeMillis;
    }

    public History history() {
        return history;
    }

    /** Empty on followers. */
    public FormerClusters formerClusters() {
        return formerClusters;
    }

    /** Empty on followers. */
    public SecretMarks secretMarks() {
        return secretMarks;
    }

    public long revision() {
        return table.revision();
    }

    /** The last revision that added or removed a name; 0 for none. If it is the same in two states, so are the names. */
    public long namesRevision() {
        return table.namesRevision();
    }

    /** The estimated memory of the properties: the sum of {@link #sizeBytes(Property)}. */
    public long sizeBytes() {
        return table.sizeBytes();
    }

    /** A digest of the properties: the sum of {@link StateHash#of(Property)} of all. */
    public long propertiesHash() {
        return table.hash();
    }

    /** Whether the properties had this {@link #propertiesHash} at {@code revision}. False if the history no longer shows it. */
    public boolean had(long revision, long hash) {
        if (revision > revision() || !history.reaches(revision)) {
            return false;
        }
        long then = propertiesHash();
        for (History.Span span : history.between(revision, revision()).values()) {
            then += StateHash.of(span.before()) - StateHash.of(span.after());
        }
        return then == hash;
    }

    /**
     * Whether the history shows that nothing was changed after {@code revision}. That can hold for an earlier revision than the
     * state's, because a {@link ScopeProjection} leaves out the changes of other applications.
     */
    public boolean isUnchangedSince(long revision) {
        return history.reaches(revision) && history.firstAfter(revision) == null;
    }

    /**
     * Whether the names that begin with {@code prefix} are as they were at {@code revision}, with their plans, proposals,
     * tokens and webhooks. The progress of webhooks does not count, because the leader stores it at any time. False if the
     * history no longer shows that. Part of the format.
     *
     * @param prefix empty for the whole state
     */
    public boolean isUnchangedBelow(long revision, String prefix) {
        if (revision >= revision()) {
            return revision == revision();
        } else if (prefix.isEmpty()) {
            // The history of a projection has gaps.
            return history.reaches(revision) && history.after(revision).stream().takeWhile(RecordKind::isOnlyProgress)
                    .count() == revision() - revision;
        }
        History own = narrowedTo(prefix).history;
        return own.reaches(revision)
                && own.changedAfter(revision).stream().noneMatch(name -> PropertyOwners.isBelow(prefix, name));
    }

    /**
     * Whether the history still has a revision between these two, both excluded, that counts for {@link #isUnchangedBelow}.
     */
    public boolean showsChangeBetween(long first, long second, String prefix) {
        return history.kept().subMap(first, false, second, false).values().stream().flatMap(it -> it.changes().stream())
                .anyMatch(it -> PropertyOwners.isBelow(prefix, it.name()));
    }

    /** As {@link #narrowedTo(Set)}, for the names that begin with {@code prefix}. */
    public PublishedState narrowedTo(String prefix) {
        String owner = history.isUneven() ? PropertyOwners.ofPrefix(prefix) : null;
        return owner == null ? this : narrowedTo(Set.of(owner));
    }

    /**
     * The same state, with a history that goes back as far as that of these {@link PropertyOwners} does. In its earlier states,
     * only their names are right.
     */
    public PublishedState narrowedTo(Set<String> owners) {
        return history.isUneven()
                ? new PublishedState(repairs, lastApplied, timeMillis, table, keys, sessions, history.narrowedTo(owners),
                        formerClusters, secretMarks, causes)
                : this;
    }

    /**
     * The same state, narrowed to the owners of the {@code names} that {@code revision} has changed. So the revision can be
     * read although other applications have lost their changes from that time. Returns this state if there is no need for that,
     * or if a property shows that the history has dropped a part of the revision.
     */
    public PublishedState narrowedToRevision(long revision, Predicate<String> names) {
        Revision kept = history.reaches(revision - 1) ? null : history.kept().get(revision);
        if (kept == null) {
            return this;
        }
        Predicate<String> isSelected = stored -> names.test(RecordKind.propertyOf(stored));
        Set<String> owners = PropertyOwners
                .ofAll(kept.changes().stream().map(PropertyChange::name).filter(isSelected).toList());
        Stream<Property> earlier = history.kept().values().stream().flatMap(it -> it.changes().stream())
                .flatMap(it -> Stream.ofNullable(it.before()));
        boolean lacksPart = Stream.concat(properties().values().stream(), earlier).filter(it -> it.revision() == revision)
                .map(Property::name).filter(isSelected).anyMatch(it -> !owners.contains(PropertyOwners.of(it)));
        return owners.isEmpty() || lacksPart ? this : narrowedTo(owners);
    }

    /** The index of the newest idempotency key in the state; 0 for none. */
    public long newestKey() {
        return keys.newestIndex();
    }

    /** The same state, after entries up to {@code index} that have not changed it. */
    public PublishedState appliedUpTo(long index) {
        return new PublishedState(repairs, index, timeMillis, table, keys, sessions, history, formerClusters,
                secretMarks, causes);
    }

    /** The same state, counted as a repair of {@code wrong}, which has diverged or is from another cluster. */
    PublishedState replacing(PublishedState wrong) {
        return new PublishedState(wrong.repairs + 1, lastApplied, timeMillis, table, keys, sessions, history, formerClusters,
                secretMarks, causes);
    }

    /**
     * The same state for a follower. It needs no sessions, because it does not decide whether a write is a retry, and it gets
     * the former clusters with each sign of life. The causes go in front of the step, and the history goes back equally far for
     * all owners.
     */
    PublishedState forFollower() {
        return new PublishedState(repairs, lastApplied, timeMillis, table, keys, SessionTable.EMPTY,
                history.isUneven() ? history.droppingUpTo(history.oldestRevision() - 1) : history, FormerClusters.NONE,
                SecretMarks.NONE, StoredCauses.NONE);
    }

    PublishedState with(StoredCauses newCauses) {
        return new PublishedState(repairs, lastApplied, timeMillis, table, keys, sessions, history, formerClusters,
                secretMarks, newCauses);
    }

    /** Whether a revision was made at the feature level that stores causes. */
    public boolean hasStoredCauses() {
        return causes.first() > 0;
    }

    /** False if the cause of {@code revision} can only be derived from its comment. */
    public boolean hasStoredCauseOf(long revision) {
        return causes.find(revision) != null;
    }

    /** The stored causes that this state needs. */
    StoredCauses neededCauses() {
        return causes.neededBy(table, history);
    }

    PublishedState with(FormerClusters newFormerClusters) {
        return new PublishedState(repairs, lastApplied, timeMillis, table, keys, sessions, history, newFormerClusters,
                secretMarks, causes);
    }

    public Optional<Property> get(String name) {
        return Optional.ofNullable(find(name));
    }

    /** As {@link #get}, but allocates nothing. */
    public @Nullable Property find(String name) {
        return table.byName().get(name);
    }

    public NavigableMap<String, Property> properties() {
        return table.byName();
    }

    /**
     * Whether {@code command} is a retry, by its session or its idempotency key. If it is the next command, it changes nothing
     * and gets the stored outcome. A key counts if it has not expired at the time in the stamp.
     */
    public boolean remembers(StampedCommand command) {
        return command instanceof SessionCommand sessionCommand ? sessions.isTooLateFor(sessionCommand)
                : remembered(command) != null;
    }

    /**
     * What became of the first command with an idempotency key.
     *
     * @param revision of the state after it, if it was a transaction that was applied; otherwise 0
     * @param hasFailed whether a compare or an expectation did not hold
     */
    public record Earlier(long revision, boolean hasFailed) {
    }

    /** Null if the idempotency key of {@code command} is not remembered. */
    public @Nullable Earlier earlierWith(StampedCommand command) {
        IdempotencyRecord remembered = remembered(command);
        StoredOutcome storedOutcome = remembered == null ? null : remembered.storedOutcome();
        return storedOutcome == null ? null
                : storedOutcome instanceof StoredOutcome.Done done ? new Earlier(done.revision(), !done.succeeded())
                        : new Earlier(0, storedOutcome instanceof StoredOutcome.Mismatched);
    }

    /**
     * What the state remembers of a transaction that has succeeded, without its names and values.
     *
     * @param traces as in {@link StoredOutcome.Done}
     */
    public record Success(long revision, Instant at, List<StoredOutcome.Trace> traces) {
    }

    /** Null unless the first command with the idempotency key of {@code command} was a transaction that has succeeded. */
    public @Nullable Success successWith(StampedCommand command) {
        IdempotencyRecord remembered = remembered(command);
        return remembered != null && remembered.storedOutcome() instanceof StoredOutcome.Done done && done.succeeded()
                ? new Success(done.revision(), Instant.ofEpochMilli(remembered.shownMillis), done.traces())
                : null;
    }

    private @Nullable IdempotencyRecord remembered(StampedCommand command) {
        String key = command.idempotencyKey();
        Transaction.Stamp stamp = command.stamp();
        IdempotencyRecord remembered = key == null ? null : keys.find(IdempotencyRecord.Key.of(key), true);
        return remembered == null || remembered.hasExpired(Math.max(timeMillis, stamp.atMillis()), stamp.keysAgeMillis())
                ? null
                : remembered;
    }

    /** The stored outcome for the retry of a write. Null if its key is not remembered, or was used for another write. */
    public @Nullable Outcome answerTo(StampedCommand repetition) {
        IdempotencyRecord remembered = remembered(repetition);
        Outcome answer = remembered == null ? null : remembered.answer(repetition, RequestFingerprint.of(repetition));
        return answer instanceof Outcome.KeyReused ? null : answer;
    }

    /** Whether nothing was ever written, and no key is remembered: only then can a backup be restored. Part of the format. */
    public boolean isFresh() {
        return revision() == 0 && keys.size() == 0;
    }

    /** Whether a remembered write or a revision in the history shows another time than the log's. */
    public boolean hasShownTimes() {
        return keys.hasShownTimes() || sessions.hasShownTimes() || history.hasShownTimes();
    }

    /** Whether a current or an earlier value is encrypted. */
    public boolean hasEncryptedValues() {
        return properties().values().stream().anyMatch(it -> EncryptedValue.isEncrypted(it.value()))
                || history.newestFirst().stream().anyMatch(StateDecrypter::hasEncrypted);
    }

    /**
     * True for the names that must not get a value in clear text: their value is encrypted, or a planned or proposed one is. So
     * is another form of the same list, or the shared value that they would override. The names of plans and proposals count
     * as their properties. A name that was written with {@code secret=false} is left out.
     */
    public Predicate<String> encryptedNames() {
        List<Property> records = RecordKind.internalIn(properties(), RecordKind::isAboutProperty);
        Set<String> pending = records.isEmpty() ? Set.of()
                : records.stream().filter(it -> EncryptedValue.isEncrypted(it.value()))
                        .map(it -> RecordKind.propertyOf(it.name())).collect(Collectors.toSet());
        Predicate<String> isEncrypted = name -> {
            Property property = find(name);
            return pending.contains(name) || (property != null && EncryptedValue.isEncrypted(property.value()));
        };
        return stored -> {
            String name = RecordKind.propertyOf(stored);
            return canReplace(name, isEncrypted) && !secretMarks.isRevealed(name);
        };
    }

    /**
     * Whether the {@link SecretMarks} make the property {@code name} secret, even if it has no encrypted value any more.
     *
     * @param mayBeMap whether its new value may be a whole map
     * @param inheritsFrom whether the secrets of another profile concern it. Those of {@code prod}, {@code dev} and
     *        {@code test} always do
     */
    public boolean isMarkedSecret(String name, boolean mayBeMap, Predicate<String> inheritsFrom) {
        return secretMarks.cover(name, mayBeMap, inheritsFrom.or(PropertyName::isStandardProfile))
                && !secretMarks.isRevealed(name);
    }

    /** Whether {@code names} has {@code name}, or another name whose value it can replace. */
    private static boolean canReplace(String name, Predicate<String> names) {
        ParsedName parsed = ParsedName.of(name);
        String plain = parsed.withoutProfile();
        return hasFormOf(name, names) || (plain.length() < name.length()
                && (hasFormOf(ParsedName.withProfile("prod", plain), names) || hasFormOf(plain, names)));
    }

    /** A list can be written as a whole, or by element. */
    private static boolean hasFormOf(String name, Predicate<String> names) {
        String list = ParsedName.of(name).list();
        return names.test(name) || (list == null ? names.test(name + "[0]") : names.test(list) || names.test(list + "[0]"));
    }

    /** The same state with other properties and history, for instance with secrets in clear text. */
    PublishedState reading(TreePMap<String, Property> properties, long namesRevision, History newHistory) {
        var newTable = new PropertyTable(revision(), namesRevision, properties, sizeBytes(), propertiesHash());
        return new PublishedState(repairs, lastApplied, timeMillis, newTable, keys, sessions, newHistory, formerClusters,
                secretMarks, causes);
    }

    /** The same state, in which each current or earlier record has the value that {@code values} gives it. */
    public PublishedState withValues(Function<Property, String> values) {
        UnaryOperator<@Nullable Property> mapped = it -> it == null ? null
                : new Property(it.name(), values.apply(it), it.revision(), it.createdRevision(), it.version(), it.modifiedBy(),
                        it.modifiedAt(), it.comment());
        TreePMap<String, Property> records = table.byName();
        for (Property stored : properties().values()) {
            Property changed = Objects.requireNonNull(mapped.apply(stored));
            records = changed.equals(stored) ? records : records.plus(stored.name(), changed);
        }
        List<Revision> revisions = history.newestFirst().stream()
                .map(revision -> new Revision(revision.revision(), revision.by(), revision.at(), revision.comment(),
                        revision.changes().stream()
                                .map(it -> new PropertyChange(it.name(), mapped.apply(it.before()), mapped.apply(it.after())))
                                .toList()))
                .toList();
        return new PublishedState(repairs, lastApplied, timeMillis, PropertyTable.of(revision(), namesRevision(), records),
                keys,
                sessions, History.EMPTY.followedBy(revisions, history), formerClusters, secretMarks, causes);
    }

    /** As clients see it. */
    public ClientVisibleState visible() {
        ClientVisibleState cached = visible;
        if (cached == null) {
            cached = new ClientVisibleState(this);
            visible = cached;
        }
        return cached;
    }

    /** As {@link ConfigTable#page}. */
    public List<Property> page(String prefix, @Nullable String after, int limit) {
        return new ConfigTable(revision(), properties()).page(prefix, after, limit);
    }

    /**
     * The properties at {@code revision}, without internal names.
     *
     * @param revision at most that of this state
     * @throws RevisionCompacted if the history no longer reaches back that far
     */
    public ConfigTable at(long revision) {
        return ConfigTable.visible(revision, history.at(revision, table.byName()));
    }

    /**
     * The state at {@code revision}, as if nothing had been written since.
     *
     * @throws RevisionCompacted as {@link #at}
     */
    public PublishedState asOf(long revision) {
        PropertyTable then = PropertyTable.of(revision, revision, history.at(revision, table.byName()));
        return new PublishedState(repairs, lastApplied, timeMillis, then, keys, sessions, history, formerClusters,
                secretMarks, causes);
    }

    /**
     * How {@code to} differs from {@code from} in the properties whose name begins with {@code prefix}, by name. A property
     * with the same value in both is left out. {@code from} may be later than {@code to}.
     *
     * @throws RevisionCompacted if the history no longer reaches back to one of them
     */
    public List<PropertyChange> diff(long from, long to, String prefix) {
        return history.diff(from, to, prefix, name -> false);
    }

    /**
     * What a rollback to {@code to} changes in the properties whose name begins with {@code prefix}, and in their plans.
     *
     * @throws RevisionCompacted as {@link #diff}
     */
    public Collection<PropertyChange> back(long to, String prefix, PlannedTime.Clocks now) {
        return Plans.back(this, to, prefix, now);
    }

    /** The estimated memory of a property, which counts towards the limit of the state; 0 for none. */
    public static long sizeBytes(@Nullable Property property) {
        return property == null ? 0
                : sizeBytes(property.name(), property.value(), property.modifiedBy(), property.comment());
    }

    /** As {@link #sizeBytes(Property)}, before the property is written. Part of the format. */
    public static long sizeBytes(String name, String value, String by, @Nullable String comment) {
        return OVERHEAD_BYTES + TransactionCodec.utf8Length(name) + TransactionCodec.utf8Length(value)
                + TransactionCodec.utf8Length(by) + TransactionCodec.utf8Length(comment);
    }

    /** Without values. */
    @Override
    public String toString() {
        return "PublishedState[revision " + revision() + ", index " + lastApplied + "]";
    }
}
