package io.quarkiverse.raftconfig.properties.secrets;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.NextPlanStep;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.properties.state.RecordKind.Encryption;
import io.quarkiverse.raftconfig.properties.state.ScopeProjection;
import io.quarkiverse.raftconfig.properties.state.StateDecrypter;

/**
 * Encrypts the secrets of a write, and decrypts them for the application.
 *
 * <pre>
 * write ── checks, limits ── encrypt ── log, snapshots, backups, peers, HTTP API ── decrypt ── application
 *         clear text                    ciphertext                                  clear text
 * </pre>
 *
 * A key is used once all members have it, so that every application can read all values while the nodes get a new key one by
 * one. Until then a previous key is used. Without one, the value is stored in clear text, with a warning in the log.
 * Thread-safe.
 */
public final class SecretEncryption {
    private final String nodeId;
    private final Keyring keyring;
    private final NameRules names;
    private final Supplier<Map<String, Optional<List<Integer>>>> keysOfMembers;
    private final StateDecrypter decrypter = new StateDecrypter(this::decrypt);
    private final Set<String> missingKeysLogged = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable DecryptedState> searchedForUnreadable = new AtomicReference<>();
    private volatile @Nullable String clearTextReasonLogged;
    private volatile @Nullable HiddenValues hidden;
    private volatile Survey survey = new Survey(null, 0, Set.of());

    /** The number of secrets in a state that the current key does not protect, and the keys that this node lacks. */
    private record Survey(@Nullable PublishedState state, int unprotected, Set<String> missingKeys) {
    }

    /**
     * @param nodeId for the log
     * @param keysOfMembers by name of each other member, the ids of its keys when it was last connected; empty if it never was.
     *        Called from any thread
     */
    public SecretEncryption(String nodeId, Keyring keyring, NameRules names,
            Supplier<Map<String, Optional<List<Integer>>>> keysOfMembers) {
        this.nodeId = nodeId;
        this.keyring = keyring;
        this.names = names;
        this.keysOfMembers = keysOfMembers;
    }

    /**
     * The key for what is written now.
     *
     * @param key null if a value has to be stored in clear text
     * @param obstacle why {@code secrets.key} is not used yet, and what to do; null if it is, or if none is set
     * @param isEarly whether this node has not connected to all members since it started, so the choice may change soon
     */
    public record Choice(@Nullable EncryptionKey key, @Nullable String obstacle, boolean isEarly) {
    }

    public NameRules names() {
        return names;
    }

    /** Whether {@code secrets.key} is set. */
    public boolean isOn() {
        return keyring.current() != null;
    }

    /** Whether this node has no key, but {@code state} has encrypted secrets. A write would replace them by clear text. */
    public boolean lacksEveryKey(PublishedState state) {
        return keyring.ids().isEmpty() && state.hasEncryptedValues();
    }

    /** Returns {@code stored} in clear text, or a later state that was already decrypted. */
    public DecryptedState decrypted(PublishedState stored) {
        DecryptedState state = decrypter.of(stored);
        if (!state.unreadable().isEmpty() && searchedForUnreadable.getAndSet(state) != state) {
            state.unreadable().stream().flatMap(name -> Stream.ofNullable(stored.find(name))).forEach(this::logUnreadable);
        }
        return state;
    }

    /** Once for each key. The leader reports a plan or a webhook that it can't decrypt. */
    private void logUnreadable(Property stored) {
        if (!stored.value().equals(EncryptedValue.WITHHELD) && clear(stored) == null
                && missingKeysLogged.add(keyOf(stored.value()))) {
            RaftConfigLog.LOG.secretUnreadable(nodeId, stored.name(), whyUnreadable(stored.value()));
        }
    }

    /** What clients must not see of {@code state}, or of a later state that was already requested. */
    public HiddenValues hiddenIn(PublishedState state) {
        HiddenValues last = hidden;
        HiddenValues next = last == null ? HiddenValues.in(state, names) : last.advancedTo(state);
        hidden = next;
        return next;
    }

    /**
     * The same state, with the values encrypted that were readable before their names became secret. They are not left out, so
     * that a rollback to them still works after a restore.
     */
    public PublishedState forBackup(PublishedState state) {
        EncryptionKey inUse = keyInUse(state);
        EncryptionKey key = inUse == null ? keyring.current() : inUse;
        if (key == null) {
            return state;
        }
        HiddenValues values = hiddenIn(state);
        return state.withValues(it -> !values.isFromBeforeSecret(it) ? it.value()
                : key.encrypt(it.name(), it.value(), Long.toString(it.revision())));
    }

    /** The same in clear text; null if this node can't decrypt it. */
    public @Nullable Property clear(Property stored) {
        return decrypter.read(stored);
    }

    /** The clear text of a value that is not stored yet; null if this node can't decrypt it. Logs nothing. */
    public @Nullable String clear(String name, String value) {
        return EncryptedValue.isEncrypted(value) ? keyring.decrypt(name, value) : value;
    }

    /** Whether this node has the key of {@code stored}, and yet can't decrypt it. */
    public boolean isDamaged(Property stored) {
        EncryptedValue value = EncryptedValue.parse(stored.value());
        return value != null && keyring.has(value.keyId()) && clear(stored) == null;
    }

    /**
     * Encrypts stored values again, for the holders of tokens. A damaged value stays as it is, because no node can read it.
     *
     * @param secret from which the holders derive their key
     */
    public ScopeProjection.Secrets forHolders(String secret) {
        EncryptionKey key = new EncryptionKey(secret);
        return new ScopeProjection.Secrets() {
            @Override
            public @Nullable String valueOf(Property stored) {
                Property clear = clear(stored);
                if (clear == null) {
                    return isDamaged(stored) ? stored.value() : null;
                }
                // The revision is passed as the idempotency key, so that all nodes compute the same ciphertext.
                return key.encrypt(stored.name(), clear.value(), Long.toString(stored.revision()));
            }

            @Override
            public boolean isSecret(Property stored) {
                return SecretEncryption.this.isSecret(stored);
            }

            @Override
            public boolean isOfEmbedding(String stored) {
                return names.isSettingOfEmbedding(RecordKind.propertyOf(stored));
            }
        };
    }

    /** As {@link SecretClassifier#isStoredSecret}, with the rules of this node. */
    public boolean isSecret(Property property) {
        return SecretClassifier.isStoredSecret(property, names);
    }

    /** Whether {@code property} is a secret that is in clear text, or was encrypted with another key than {@code key}. */
    public boolean isUnprotected(Property property, EncryptionKey key) {
        EncryptedValue value = EncryptedValue.parse(property.value());
        return value == null ? isSecret(property) : value.keyId() != key.id();
    }

    /** @param state the state of this node: a key that is used in it was once available to all members */
    public Choice choose(PublishedState state) {
        if (!isOn()) {
            return new Choice(null, null, false);
        }
        Map<String, Optional<List<Integer>>> shown = keysOfMembers.get();
        String obstacle = null;
        for (EncryptionKey key : keyring.keys()) {
            Set<String> without = new TreeSet<>();
            shown.forEach((member, ids) -> {
                if (ids.isEmpty() ? !isInUse(key, state) : !ids.get().contains(key.id())) {
                    without.add(member);
                }
            });
            if (without.isEmpty()) {
                return new Choice(key, obstacle, false);
            } else if (obstacle == null) {
                obstacle = "these members may not have quarkus.raft-config.secrets.key (id " + key + "): "
                        + String.join(", ", without) + ". Set it on all nodes, and restart them one by one. "
                        + "Remove a member that is gone for good";
            }
        }
        // Keep the key that is in use even if a new member lacks it, because that member can't read the other secrets either.
        return new Choice(keyInUse(state), obstacle, shown.values().stream().anyMatch(Optional::isEmpty));
    }

    /** The newest key of this node with which {@code state} has a value; null if there is none. */
    public @Nullable EncryptionKey keyInUse(PublishedState state) {
        return keyring.keys().stream().filter(it -> isInUse(it, state)).findFirst().orElse(null);
    }

    private static boolean isInUse(EncryptionKey key, PublishedState state) {
        return state.properties().values().stream().map(it -> EncryptedValue.parse(it.value()))
                .anyMatch(it -> it != null && it.keyId() == key.id());
    }

    public static boolean hasSecret(Transaction transaction, Predicate<String> secretNames) {
        for (Change change : transaction.allChanges()) {
            if (change.value() != null && secretNames.test(change.name())) {
                return true;
            }
        }
        return false;
    }

    /** The same write, in which the values of {@code secretNames} are encrypted. */
    public static Transaction encrypted(Transaction transaction, EncryptionKey key, Predicate<String> secretNames) {
        String once = transaction.idempotencyKey();
        return transaction.with(encrypted(transaction.changes(), key, once, secretNames),
                encrypted(transaction.otherwise(), key, once, secretNames));
    }

    private static List<Change> encrypted(List<Change> changes, EncryptionKey key, @Nullable String idempotencyKey,
            Predicate<String> secretNames) {
        return changes.stream().map(it -> it.value() == null || !secretNames.test(it.name()) ? it
                : new Change(it.name(), key.encrypt(it.name(), it.value(), idempotencyKey), it.expectation())).toList();
    }

    /**
     * All forms in which an earlier copy of {@code transaction} may have been stored: encrypted with each key of this node, by
     * each rule of what is secret, and in clear text.
     *
     * @param marked the names that this node treats as secret in this write
     */
    public List<Transaction> copies(Transaction transaction, Predicate<String> marked) {
        List<Transaction> copies = new ArrayList<>(List.of(transaction));
        keyring.keys().forEach(key -> names.secretRules().forEach(rule -> {
            copies.add(encrypted(transaction, key, rule));
            copies.add(encrypted(transaction, key, rule.or(marked)));
        }));
        keyring.keys().forEach(key -> copies.add(encrypted(transaction, key, marked)));
        return copies;
    }

    /** Logs that secrets are stored in clear text though a key is set: once for each reason. */
    public void storesClearText(String reason) {
        if (!reason.equals(clearTextReasonLogged)) {
            clearTextReasonLogged = reason;
            RaftConfigLog.LOG.secretInClearText(nodeId, reason);
        }
    }

    /** To be called when {@code what} has restored older values: they may be in clear text. */
    public void broughtBack(String what, PublishedState state) {
        boolean isClear = isOn() && state.properties().values().stream()
                .anyMatch(it -> isSecret(it) && !EncryptedValue.isEncrypted(it.value()));
        if (isClear) {
            storesClearText(what + " has restored values that were written before a key was set");
        }
    }

    private @Nullable String decrypt(Property stored) {
        if (stored.value().equals(EncryptedValue.WITHHELD)) {
            return null;
        }
        String value = keyring.decrypt(stored.name(), stored.value());
        String sent = value == null ? Plans.nameAsSent(stored) : null;
        return sent == null ? value : keyring.decrypt(sent, stored.value());
    }

    private static String keyOf(String encrypted) {
        EncryptedValue value = EncryptedValue.parse(encrypted);
        return value == null ? "" : EncryptedValue.hex(value.keyId());
    }

    /** Why this node can't decrypt a value, and what to do: the rest of a sentence about the value. */
    public String whyUnreadable(String encrypted) {
        EncryptedValue value = EncryptedValue.parse(encrypted);
        if (encrypted.equals(EncryptedValue.WITHHELD)) {
            return "is shared, and a token from the owner of an application covers no shared secrets: store an own value for "
                    + "this application, or ask an administrator for a token";
        } else if (value == null) {
            return "was encrypted by a later version: update this node";
        } else if (keyring.has(value.keyId())) {
            return "is damaged, or was encrypted for another property: write it again";
        }
        return "is encrypted with the key " + EncryptedValue.hex(value.keyId())
                + ", which this node does not have: " + howToAdd("that key");
    }

    /** Without {@code secrets.key}, previous keys alone would make the values readable, and new secrets clear text. */
    private String howToAdd(String keys) {
        return isOn() ? "add " + keys + " to quarkus.raft-config.secrets.previous-keys, and restart"
                : "set quarkus.raft-config.secrets.key, as on the other nodes, and restart";
    }

    /** Why secrets of {@code state} can't be encrypted or read here, and what to do; null if they can. */
    public @Nullable String problem(PublishedState state) {
        Set<String> missing = missingKeys(state);
        String plan = unreadableForPlans(state).stream().findFirst().map(this::whyNotMade).orElse(null);
        if (!missing.isEmpty()) {
            return "the application does not see the values that are encrypted with the keys " + String.join(", ", missing)
                    + ", which this node does not have: " + howToAdd("them") + (plan == null ? "" : ". Also, " + plan);
        }
        return plan == null ? choose(state).obstacle() : plan;
    }

    /** What this node would have to decrypt to make the plans of {@code state}, and can't. */
    public List<Property> unreadableForPlans(PublishedState state) {
        return NextPlanStep.needs(state).filter(it -> clear(it) == null && !it.value().equals(EncryptedValue.WITHHELD))
                .toList();
    }

    /** @param unreadable one of {@link #unreadableForPlans} */
    public String whyNotMade(Property unreadable) {
        String name = PropertyName.printable(Plans.nameOf(unreadable.name()));
        String why = isDamaged(unreadable) ? "is damaged" : whyUnreadable(unreadable.value());
        return "this node can't make the planned change of " + name + ", or those that were planned with it, because its "
                + "value " + why + ". To do without the plan, cancel it with DELETE /plans/" + name
                + ", or write the value that the property should have";
    }

    /** The ids of the keys that {@code state} needs and this node does not have. */
    public Set<String> missingKeys(PublishedState state) {
        return survey(state).missingKeys;
    }

    /** How many secrets of {@code state} are in clear text, or were encrypted with another key than {@code secrets.key}. */
    public int unprotected(PublishedState state) {
        return survey(state).unprotected;
    }

    /** The ids of all keys of this node. */
    public List<Integer> keyIds() {
        return keyring.ids();
    }

    /** The id of {@code secrets.key}; null if it is not set. */
    public @Nullable String keyId() {
        EncryptionKey key = keyring.current();
        return key == null ? null : key.toString();
    }

    /** Computed once for each state. */
    private Survey survey(PublishedState state) {
        Survey last = survey;
        if (last.state == state) {
            return last;
        }
        EncryptionKey key = keyring.current();
        int unprotected = key == null ? 0
                : (int) state.properties().values().stream().filter(it -> isUnprotected(it, key)).count();
        // No application needs the own secret of a record, such as a webhook. The leader reports one that it can't read.
        Set<String> missing = state.properties().values().stream()
                .filter(it -> !it.value().equals(EncryptedValue.WITHHELD)
                        && RecordKind.of(it.name()).encryption != Encryption.OWN_SECRET)
                .map(it -> EncryptedValue.parse(it.value()))
                .filter(it -> it != null && !keyring.has(it.keyId())).map(it -> EncryptedValue.hex(it.keyId()))
                .collect(Collectors.toCollection(TreeSet::new));
        Survey now = new Survey(state, unprotected, missing);
        survey = now;
        return now;
    }
}
