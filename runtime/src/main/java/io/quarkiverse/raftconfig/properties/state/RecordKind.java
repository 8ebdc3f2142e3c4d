package io.quarkiverse.raftconfig.properties.state;

import java.util.List;
import java.util.NavigableMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * A kind of stored record. The state keeps all records in its table of properties, and the name of a record says which kind it
 * is. Each subclass recognizes its own names, and declares how the rest of the product treats them (docs/design/state.md). The
 * names of all
 * kinds but properties are <i>internal</i>. The declarations are part of the format.
 */
public abstract sealed class RecordKind permits RecordKind.PropertyKind, Plan.PlanKind, Proposal.ProposalKind,
        StoredToken.TokenKind, StoredWebhook.WebhookKind {

    private static final RecordKind PROPERTY = new PropertyKind();

    /** In a class of its own, so that initializing a subclass does not initialize the others. */
    private static final class Internal {
        /** A retirement removes them in this order. */
        static final List<RecordKind> KINDS = List.of(Plans.KIND, Proposal.KIND, StoredToken.KIND, StoredWebhook.KIND);
    }

    enum Owner {
        /** The record is about a property, and has the same owner. The rules for that property apply to it. */
        OF_PROPERTY,
        /** The application whose name follows the first dot. No rule for properties applies, nor the limit of its size. */
        APPLICATION
    }

    /** Whether clients and the application see it among the properties, and in revisions and events. */
    enum Visibility {
        SHOWN,
        HIDDEN
    }

    public enum Encryption {
        /** Its value is secret if that of its property is. */
        AS_PROPERTY,
        /** It has a secret that only members read. Applications don't need the key, and no name is marked as secret. */
        OWN_SECRET,
        NEVER
    }

    public enum OnRollback {
        RESTORED,
        KEPT,
        /** The command {@code Rollback} would restore it, so a rollback that concerns it is sent as a transaction. */
        KEPT_BY_TRANSACTION
    }

    enum OnExport {
        INCLUDED,
        LEFT_OUT
    }

    /** What a follower gets that has a token for one application. Other followers get the whole state. */
    enum ForFollowers {
        /** The follower gets the record if it gets its property, and may write the record if it may write the property. */
        AS_PROPERTY,
        WITHHELD
    }

    private final List<String> prefixes;
    final Owner owner;
    final Visibility visibility;
    public final Encryption encryption;
    public final OnRollback onRollback;
    final OnExport onExport;
    final ForFollowers forFollowers;

    /** @param prefixes each of its names begins with one of these */
    RecordKind(List<String> prefixes, Owner owner, Visibility visibility, Encryption encryption, OnRollback onRollback,
            OnExport onExport, ForFollowers forFollowers) {
        this.prefixes = prefixes;
        this.owner = owner;
        this.visibility = visibility;
        this.encryption = encryption;
        this.onRollback = onRollback;
        this.onExport = onExport;
        this.forFollowers = forFollowers;
    }

    /** Allocates nothing for the name of a property, because each write calls it many times. */
    public static RecordKind of(String name) {
        if (name.startsWith("%")) {
            for (int i = 0; i < Internal.KINDS.size(); i++) {
                if (Internal.KINDS.get(i).has(name)) {
                    return Internal.KINDS.get(i);
                }
            }
        }
        return PROPERTY;
    }

    public static Stream<RecordKind> all() {
        return Stream.concat(Stream.of(PROPERTY), Internal.KINDS.stream());
    }

    /** Whether clients and the application see {@code name} as a property. */
    public static boolean isProperty(String name) {
        return of(name).visibility == Visibility.SHOWN;
    }

    /** Whether all of {@code changes} have the names of properties. */
    public static boolean areProperties(List<Change> changes) {
        for (Change change : changes) {
            if (!isProperty(change.name())) {
                return false;
            }
        }
        return true;
    }

    /** The property that the record with this name is about; {@code name} itself if it is a property, or is about none. */
    public static String propertyOf(String name) {
        return of(name).propertyIn(name);
    }

    /** What rules must check instead of {@code change}: the value that it plans or proposes, under the name of its property. */
    public static Change meant(Change change) {
        RecordKind kind = of(change.name());
        return kind.visibility == Visibility.SHOWN ? change
                : new Change(kind.propertyIn(change.name()), kind.valueIn(change), change.expectation());
    }

    /** Whether {@code revision} only records the {@link #isProgress progress} of the leader. No user has made it. */
    static boolean isOnlyProgress(Revision revision) {
        return revision.changes().stream().allMatch(it -> of(it.name()).isProgress(it.name()));
    }

    /** Those of {@code properties} that have internal names, and are of one of these {@code kinds}. */
    static List<Property> internalIn(NavigableMap<String, Property> properties, Predicate<RecordKind> kinds) {
        List<Property> found = List.of();
        for (RecordKind kind : Internal.KINDS) {
            List<Property> below = kinds.test(kind) ? ConfigTable.belowAny(kind.prefixes, properties) : List.of();
            if (!below.isEmpty()) {
                found = Stream.concat(found.stream(), below.stream().filter(it -> kind.has(it.name()))).toList();
            }
        }
        return found;
    }

    /** Whether {@code name} is of this kind. A name with one of its prefixes may still be that of a property. */
    public abstract boolean has(String name);

    /** For the audit log: what a write of a client does if it puts or removes {@code name}. */
    public abstract String describeChange(String name, boolean isRemoved);

    /** The changes that remove the records of {@code application} when it is retired. */
    public abstract Stream<Change> retirement(String application, PublishedState state);

    /** @throws IllegalArgumentException if a record in the state of a backup is malformed */
    void checkBackup(PublishedState state) {
    }

    /** As {@link #propertyOf}, for a name of this kind. */
    String propertyIn(String name) {
        return name;
    }

    /** The value that {@code change} means for its property; null for a removal. */
    @Nullable
    String valueIn(Change change) {
        return change.value();
    }

    /** With {@link Encryption#OWN_SECRET}, whether the value of {@code name} is that secret. */
    public boolean isOwnSecret(String name) {
        return encryption == Encryption.OWN_SECRET;
    }

    /** @param why this node can't decrypt the value of {@code name}, as the rest of a sentence */
    public String describeUnreadable(String name, String why) {
        return propertyIn(name) + " " + why;
    }

    /**
     * Whether the leader writes {@code name} at any time, to record its progress. Conditions and lists of revisions skip it.
     */
    boolean isProgress(String name) {
        return false;
    }

    /** Whether this is the kind of properties, or of records about one property, such as plans. */
    public final boolean isAboutProperty() {
        return owner == Owner.OF_PROPERTY;
    }

    /** The name that decides who owns {@code name}: that of its property, or the prefix of its application. */
    final String ownedName(String name) {
        return isAboutProperty() ? propertyIn(name) : ParsedName.withProfile(name.substring(name.indexOf('.') + 1), "");
    }

    /** Whether {@code state} or its history has a record of this kind. */
    public final boolean wasIn(PublishedState state) {
        return Stream.concat(ConfigTable.belowAny(prefixes, state.properties()).stream().map(Property::name),
                state.history().changedAfter(0).stream()).anyMatch(this::has);
    }

    /** A property of the configuration. */
    static final class PropertyKind extends RecordKind {
        private PropertyKind() {
            super(List.of(""), Owner.OF_PROPERTY, Visibility.SHOWN, Encryption.AS_PROPERTY, OnRollback.RESTORED,
                    OnExport.INCLUDED, ForFollowers.AS_PROPERTY);
        }

        @Override
        public boolean has(String name) {
            return isProperty(name);
        }

        @Override
        public String describeChange(String name, boolean isRemoved) {
            return (isRemoved ? "remove " : "put ") + name;
        }

        /** With their plans, all in the order of their stored names. */
        @Override
        public Stream<Change> retirement(String application, PublishedState state) {
            String prefix = ParsedName.withProfile(application, "");
            return state.properties().keySet().stream().filter(name -> Plans.nameOf(name).startsWith(prefix))
                    .map(name -> new Change(name, null, Expectation.none()));
        }
    }
}
