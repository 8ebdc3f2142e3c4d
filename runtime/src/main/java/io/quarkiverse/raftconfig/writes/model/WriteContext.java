package io.quarkiverse.raftconfig.writes.model;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.checks.KnownApplications;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.CollectionForms;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.properties.state.PublishedState;

/**
 * The state against which a write is checked and encoded.
 *
 * @param stored may be an earlier state than {@code whole}, or have only the history of some owners
 * @param now as far as this node knows the clocks
 * @param builds that run, as far as this node knows them
 * @param forms with the maps that this application and the running ones declare
 * @param keysAgeMillis how long an idempotency key is remembered
 * @param lastSecrets what {@link #secrets} has returned last
 */
public record WriteContext(Fleet fleet, PublishedState whole, PublishedState stored, SecretEncryption encryption, Clocks now,
        Collection<ApplicationBuild> builds, CollectionForms forms, long keysAgeMillis,
        AtomicReference<@Nullable WriteSecrets> lastSecrets) {

    public WriteContext(Fleet fleet, PublishedState whole, SecretEncryption encryption, CollectionForms forms,
            long keysAgeMillis) {
        this(fleet, whole, whole, encryption, fleet.node().clock().read(),
                fleet.knownApplications().buildConstraints().keySet(), forms, keysAgeMillis,
                new AtomicReference<>());
    }

    public Node node() {
        return fleet.node();
    }

    public ClientVisibleState visible() {
        return stored.visible();
    }

    public Namespace namespace() {
        return new Namespace(encryption.names(), forms, visible());
    }

    /** May be a later state, so what is encoded from it must expect that its properties are unchanged. */
    public DecryptedState decrypted() {
        return encryption.decrypted(whole);
    }

    /** The outcome of {@code command} if it were applied next. Times are those of this node. */
    public Outcome preview(StampedCommand command) {
        return ConfigState.preview(stored,
                command.stamped(new Transaction.Stamp(now.logMillis(), 0, 0).showing(now.wall().toEpochMilli())));
    }

    /** Expects that the property {@code name} is still as it is here. */
    public Expectation unchanged(String name) {
        Property present = stored.find(name);
        return present == null ? Expectation.absent() : Expectation.revision(present.revision());
    }

    /** Whether an application with this extension may use {@code name}: one that runs, or one with its profile that is down. */
    public boolean mayBeUsed(String name) {
        KnownApplications known = fleet.knownApplications();
        List<String> names = List.of(name);
        return node().isFollower() || builds.stream().anyMatch(it -> it.mayReadOneOf(names) && known.mayUse(it, name))
                || known.startedBuilds().stream().anyMatch(it -> it.mayReadOneOf(names) && isDown(it.application()))
                || (isDown(PropertyOwners.of(name)) && hasTokenOrLogin(PropertyOwners.of(name)));
    }

    private boolean isDown(String application) {
        return builds.stream().noneMatch(it -> it.application().equals(application));
    }

    /** Unlike the report of a start, these outlast a restart of all members. */
    private boolean hasTokenOrLogin(String application) {
        return fleet.knownApplications().knowsLoginOf(application)
                || whole.visible().tokens().stream().anyMatch(it -> it.scope().application().equals(application));
    }

    public SecretClassifier classifier() {
        return new SecretClassifier(encryption.names(), stored, (application, profile) -> builds.stream()
                .anyMatch(it -> it.application().equals(application) && it.has(profile)));
    }

    /** Which names are secret in {@code write}. The rules of a write share one, as long as they don't change the write. */
    public WriteSecrets secrets(Write write) {
        WriteSecrets secrets = lastSecrets.get();
        if (secrets == null || !secrets.isOf(write)) {
            secrets = new WriteSecrets(write, this);
            lastSecrets.set(secrets);
        }
        return secrets;
    }

    /** With a history that goes back as far as it does for the names of {@code write}. */
    public WriteContext narrowedTo(Write write) {
        return with(write.kind().narrow(stored, write));
    }

    /** What the state remembers of the idempotency key of {@code write}; null if that is new. A dry run ignores its key. */
    public PublishedState.@Nullable Earlier firstAttempt(Write write) {
        return write.transaction().idempotencyKey() == null || write.is(Write.Option.DRY_RUN) ? null
                : stored.earlierWith(stamped(write.transaction()));
    }

    /** The state that the first attempt of {@code write} has changed, as far as it is known; otherwise this one. */
    public WriteContext beforeFirstAttempt(Write write) {
        PublishedState.Earlier earlier = firstAttempt(write);
        long before = earlier == null || earlier.hasFailed() ? -1 : earlier.revision() - 1;
        WriteContext own = before < 0 ? this : narrowedTo(write);
        return before >= 0 && own.visible().reaches(before) ? own.asOf(before) : this;
    }

    /** With the time and the age of keys that the leader would give it. */
    public StampedCommand stamped(StampedCommand command) {
        return command.stamped(new Transaction.Stamp(now.logMillis(), 0, keysAgeMillis));
    }

    /**
     * Whether all properties have their values from before {@code revision} once {@code changes} have taken it back. With later
     * changes, an undo produces a state that never existed.
     */
    boolean isAllThatDiffers(List<Change> changes, long revision) {
        ClientVisibleState state = visible();
        Set<String> undone = changes.stream().map(Change::name).collect(Collectors.toSet());
        // An application does not read what others have changed meanwhile, unless that is shared.
        Set<String> owners = PropertyOwners.ofAll(undone);
        boolean concernsAll = owners.contains(PropertyOwners.SHARED);
        Set<String> read = PropertyOwners.readWith(owners.stream());
        ClientVisibleState own = concernsAll ? state : state.narrowedTo(read);
        return own.reaches(revision - 1) && own.diff(revision - 1, state.revision(), "").stream().map(PropertyChange::name)
                .filter(name -> concernsAll || read.contains(PropertyOwners.of(name))).allMatch(undone::contains);
    }

    public WriteContext asOf(long revision) {
        return with(stored.asOf(revision));
    }

    private WriteContext with(PublishedState otherStored) {
        return new WriteContext(fleet, whole, otherStored, encryption, now, builds, forms, keysAgeMillis,
                new AtomicReference<>());
    }
}
