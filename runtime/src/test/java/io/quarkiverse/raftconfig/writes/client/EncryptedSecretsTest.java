package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.ConfigWatch;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WatchEvent;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.StoredSecrets;
import io.quarkiverse.raftconfig.writes.rules.ApplicationChecks;
import io.quarkiverse.raftconfig.writes.rules.Durability;
import io.quarkiverse.raftconfig.writes.rules.TrialTerms;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/** Secrets are stored encrypted, and the application never notices. */
class EncryptedSecretsTest {
    private static final String OLD = "old-0123456789abcdefghijklmnopqrstuv";
    private static final String NEW = "new-0123456789abcdefghijklmnopqrstuv";
    private static final String NAME = "db.password";

    private final InMemoryNode replica = new InMemoryNode();
    /** What the other members have shown. */
    private final Map<String, Optional<List<Integer>>> others = new TreeMap<>();

    /** One node of the cluster, with its settings. */
    private final class Node {
        final ConfigClient client;
        final ConfigStore store;
        final ReactiveConfigStore reactive;
        final SecretEncryption encryption;

        Node(String key, String... previous) {
            this(WriteLimits.DEFAULTS, key, previous);
        }

        Node(WriteLimits limits, String key, String... previous) {
            AnyThread thread = new AnyThread();
            encryption = new SecretEncryption("a", new Keyring(key.isEmpty() ? null : key, Arrays.asList(previous)),
                    NameRules.DEFAULTS,
                    () -> others);
            client = new ConfigClient(replica,
                    new WriteValidator(limits, TestRules.ANY_VALUE, encryption), thread,
                    10);
            store = new BlockingConfigStore(client, thread);
            reactive = new UniConfigStore(client);
        }

        StoredSecrets.Done encryptStored() {
            return client.encryptStoredSecrets("admin", false, Duration.ofMinutes(1)).await().indefinitely();
        }
    }

    private static Optional<List<Integer>> has(String... keys) {
        return Optional.of(new Keyring(null, Arrays.asList(keys)).ids());
    }

    private String stored(String name) {
        return replica.state().get(name).orElseThrow().value();
    }

    @Test
    void isCiphertextInTheStateAndClearTextInEveryRead() {
        // given a node with a key, and a watch
        Node node = new Node(NEW);
        node.store.put(NAME, "one");
        try (ConfigWatch watch = node.store.watch("db.", 1, "", ReadOptions.LOCAL)) {
            // when a secret and another property are written
            Property written = node.store.apply(Changes.none().put(NAME, "two").put("shop.open", "yes")).results().getFirst()
                    .property();

            // then the state has no secret in clear text
            assertThat(EncryptedValue.isEncrypted(stored(NAME))).isTrue();
            assertThat(stored("shop.open")).isEqualTo("yes");

            // and whatever is read has
            assertThat(written).isNotNull().extracting(Property::value).isEqualTo("two");
            assertThat(node.store.get(NAME)).contains(written);
            assertThat(node.reactive.get(NAME).await().indefinitely()).contains(written);
            assertThat(node.store.list("db.")).containsExactly(written);
            assertThat(node.store.snapshot().get(NAME)).contains(written);
            assertThat(values(node.store.history(NAME).getFirst().changes().getFirst())).containsExactly("one", "two");
            assertThat(values(node.store.diff(1, 2, "db.").getFirst())).containsExactly("one", "two");
            assertThat(watch.next(Duration.ofMinutes(1))).get().isInstanceOfSatisfying(WatchEvent.Change.class,
                    it -> assertThat(values(it.revision().changes().getFirst())).containsExactly("one", "two"));
        }
    }

    @Test
    void inProductionANewSecretWaitsUntilAllMembersHaveTheKey() {
        // given a secret in clear text, and a member that does not have the first key yet
        new Node("").store.put(NAME, "one");
        others.put("b", has());
        Node node = new Node(new WriteLimits(255, 1000, WriteLimits.DEFAULTS.store(), 128, 1000, 1000, 600_000, false,
                TrialTerms.DEFAULTS, true, Durability.DURABLE), NEW);

        // then a new secret is rejected, but the stored one can be replaced
        assertThatThrownBy(() -> node.store.put("pay.api-key", "canary")).isInstanceOf(Refused.class)
                .hasMessageContaining("these members may not have quarkus.raft-config.secrets.key");
        assertThat(replica.state().find("pay.api-key")).isNull();
        node.store.put(NAME, "two");

        // when that member has the key, then the new secret is encrypted
        others.put("b", has(NEW));
        node.store.put("pay.api-key", "canary");
        assertThat(EncryptedValue.isEncrypted(stored("pay.api-key"))).isTrue();
    }

    private static List<String> values(PropertyChange change) {
        return List.of(change.before() == null ? "" : change.before().value(),
                change.after() == null ? "" : change.after().value());
    }

    @Test
    void keyIsUsedOnceAllMembersHaveIt() {
        // given a member that was not seen since this node started, and one with the old key only
        others.put("b", Optional.empty());
        others.put("c", has(OLD));
        Node node = new Node(NEW, OLD);

        // then nobody knows a key that all have, and that is shown
        node.store.put(NAME, "one");
        assertThat(stored(NAME)).isEqualTo("one");
        assertThat(node.encryption.problem(replica.state())).contains("secrets.key", "b, c");

        // when the other one shows that it has the old key too, then that one is used
        others.put("b", has(OLD));
        node.store.put(NAME, "two");
        assertThat(new Keyring(null, List.of(OLD)).toString()).contains(EncryptedValue.hex(keyId(stored(NAME))));

        // and if it is not there: for the state shows that all had that key
        others.put("b", Optional.empty());
        node.store.put(NAME, "three");
        assertThat(new Keyring(null, List.of(OLD)).ids()).containsExactly(keyId(stored(NAME)));

        // when all have the new one, then that is used
        others.put("b", has(NEW, OLD));
        others.put("c", has(NEW, OLD));
        node.store.put(NAME, "four");
        assertThat(new Keyring(null, List.of(NEW)).ids()).containsExactly(keyId(stored(NAME)));
        assertThat(node.encryption.problem(replica.state())).isNull();
        assertThat(node.store.get(NAME)).get().extracting(Property::value).isEqualTo("four");
    }

    @Test
    void memberWithoutAKeyBringsBackNoClearText() {
        Node node = new Node(NEW, OLD);
        node.store.put(NAME, "one");
        others.put("b", has());
        node.store.put(NAME, "two");
        assertThat(new Keyring(null, List.of(NEW)).ids()).containsExactly(keyId(stored(NAME)));
        assertThat(node.encryption.problem(replica.state())).contains("b");
    }

    private static int keyId(String value) {
        return Objects.requireNonNull(EncryptedValue.parse(value)).keyId();
    }

    @Test
    void withoutItsKeyAValueIsNotThere() {
        // given two secrets, one of them encrypted with a key that another node lacks
        new Node(OLD).store.put(NAME, "one");
        Node other = new Node(NEW);
        other.store.put("other.password", "two");

        // then the application of that node sees only one
        assertThat(other.store.get(NAME)).isEmpty();
        assertThat(other.store.list("")).extracting(Property::name).containsExactly("other.password");
        assertThat(other.store.history(NAME)).isEmpty();
        assertThat(other.encryption.missingKeys(replica.state())).hasSize(1);
        assertThat(other.encryption.problem(replica.state())).contains("secrets.previous-keys");

        // and a node without any key is told to set secrets.key: with previous keys alone it would write clear text
        SecretEncryption without = new Node("").encryption;
        assertThat(without.problem(replica.state())).contains("secrets.key").doesNotContain("previous-keys");
        assertThat(without.whyUnreadable(stored(NAME))).contains("secrets.key").doesNotContain("previous-keys");

        // and it sees it once it is written with a key that it has
        long names = other.client.decryptedState().seen().version().namesRevision();
        new Node(NEW, OLD).store.put(NAME, "three");
        assertThat(other.store.get(NAME)).get().extracting(Property::value).isEqualTo("three");
        assertThat(other.client.decryptedState().seen().version().namesRevision()).isGreaterThan(names);
    }

    @Test
    void repetitionIsRecognizedWhileKeysChange() {
        // given a write with an idempotency key, made in clear text, and another one with the old key
        WriteOptions first = WriteOptions.DEFAULTS.withIdempotencyKey("1");
        WriteOptions second = WriteOptions.DEFAULTS.withIdempotencyKey("2");
        new Node("").store.put(NAME, "one", first);
        new Node(OLD).store.put("other.password", "two", second);
        long revision = replica.state().revision();

        // when they are repeated by a node with the new key, then nothing is written
        Node node = new Node(NEW, OLD);
        assertThat(node.store.put(NAME, "one", first)).extracting(Property::value, Property::revision).containsExactly("one",
                1L);
        assertThat(node.store.put("other.password", "two", second).revision()).isEqualTo(2);
        assertThat(replica.state().revision()).isEqualTo(revision);

        // and another write with such a key is rejected
        assertThatThrownBy(() -> node.store.put(NAME, "other", first)).isInstanceOf(Refused.class)
                .hasMessageContaining("Idempotency-Key");
    }

    @Test
    void rollbackBringsBackWhatCanBeRead() {
        // given a secret with an old and a new value
        Node old = new Node(OLD);
        old.store.put(NAME, "one");
        Node node = new Node(NEW, OLD);
        node.store.put(NAME, "two");

        // when a node without the old key rolls back, then it says which key is missing
        assertThatThrownBy(() -> new Node(NEW).store.rollback(1, "", WriteOptions.DEFAULTS)).isInstanceOf(Refused.class)
                .hasMessageContaining("previous-keys");

        // and one with both does it
        node.store.rollback(1, "", WriteOptions.DEFAULTS);
        assertThat(node.store.get(NAME)).get().extracting(Property::value).isEqualTo("one");
    }

    @Test
    void rollbackToATimeBeforeTheKeyEncryptsTheEarlierValue() {
        new Node("").store.put(NAME, "one");
        Node node = new Node(NEW);
        node.store.put(NAME, "two");

        node.store.rollback(1, "", WriteOptions.DEFAULTS);

        assertThat(stored(NAME)).startsWith("${encrypted:");
        assertThat(node.store.get(NAME)).get().extracting(Property::value).isEqualTo("one");
    }

    @Test
    void rollbackOfASecretThatWasNeverEncryptedIsWarnedOf() {
        // given two values from before there was a key
        new Node("").store.put(NAME, "one");
        new Node("").store.put(NAME, "two");
        Node node = new Node(NEW);

        // when the old value comes back, then it is in clear text, and the log says so
        try (Logged log = Logged.forOperators()) {
            node.store.rollback(1, "", WriteOptions.DEFAULTS);
            assertThat(stored(NAME)).isEqualTo("one");
            assertThat(log.messages()).singleElement().asString().contains("CLEAR TEXT", "rollback", "POST /secrets/encrypt")
                    .doesNotContain("one");
        }
    }

    @Test
    void nodeWithoutAnyKeyDoesNotReplaceThemByClearText() {
        // given an encrypted secret, and a node to which nobody has given a key
        new Node(NEW).store.put(NAME, "one");
        Node without = new Node("");

        // then that one rejects secrets, and writes all else
        assertThatThrownBy(() -> without.store.put(NAME, "two")).isInstanceOf(Refused.class)
                .hasMessageContaining("quarkus.raft-config.secrets.key");
        assertThat(EncryptedValue.isEncrypted(stored(NAME))).isTrue();
        without.store.put("shop.open", "yes");
    }

    @Test
    void declaredTypesAndLimitsAreThoseOfTheClearValue() {
        WriteLimits small = new WriteLimits(20, 10, WriteLimits.DEFAULTS.store(), 2, 25, 30, 600_000, false);
        ApplicationChecks digits = (name, value) -> value.matches("\\d+") ? List.of()
                : List.of(ReasonCode.INVALID_VALUE.of("must be a number"));
        SecretEncryption encryption = new SecretEncryption("a", new Keyring(NEW, List.of()), NameRules.DEFAULTS, Map::of);
        AnyThread thread = new AnyThread();
        ConfigStore store = new BlockingConfigStore(
                new ConfigClient(replica, new WriteValidator(small, digits, encryption), thread, 10), thread);
        store.put(NAME, "1234567890");
        store.put(NAME, "1");
        store.rollback(1, "", WriteOptions.DEFAULTS);
        assertThat(store.get(NAME)).get().extracting(Property::value).isEqualTo("1234567890");
        assertThatThrownBy(() -> store.put(NAME, "x")).isInstanceOf(Refused.class);
        assertThatThrownBy(() -> store.put("a", stored(NAME).substring(0, 10))).isInstanceOf(Refused.class);
    }

    @Test
    void whatWasStoredBeforeIsEncryptedWithThePastForgotten() {
        // given secrets in clear text, with an old key and with the new one
        new Node("").store.put("a.token", "one");
        new Node("").store.put("b", "two");
        new Node(OLD).store.put("c.token", "three");
        Node node = new Node(NEW, OLD);
        node.store.put("d.token", "four");
        String fourth = stored("d.token");
        assertThat(node.encryption.unprotected(replica.state())).isEqualTo(2);

        // when they are encrypted
        assertThat(node.encryptStored()).isEqualTo(new StoredSecrets.Done(2, 5));

        // then all have the new key, and the history is gone
        assertThat(new Node(NEW).store.list("")).extracting(Property::value).containsExactly("one", "two", "three", "four");
        assertThat(stored("b")).isEqualTo("two");
        assertThat(stored("d.token")).isEqualTo(fourth);
        assertThat(replica.state().history().newestFirst()).isEmpty();
        assertThat(replica.state().get("b").orElseThrow().modifiedBy()).isNotEqualTo("admin");
        assertThat(replica.state().properties().values()).extracting(Property::modifiedBy).contains("admin");
        assertThat(node.encryption.unprotected(replica.state())).isZero();

        // and there is nothing left to do
        int proposals = replica.proposals;
        assertThat(node.encryptStored()).isEqualTo(new StoredSecrets.Done(0, 5));
        assertThat(replica.proposals).isEqualTo(proposals);
    }

    /** Version 0.1.0 finds secrets by parts of names, and so encrypts a few that are none. */
    @Test
    void whatAnEarlierVersionHasEncryptedIsReadAndRecognized() {
        // given a value that a node with the former rule has encrypted
        NameRules former = new NameRules(NameRules.PROTECTED, NameRules.matching(List.of("*token*")));
        AnyThread thread = new AnyThread();
        SecretEncryption encryption = new SecretEncryption("b", new Keyring(NEW, List.of()), former, Map::of);
        ConfigStore earlier = new BlockingConfigStore(new ConfigClient(replica,
                new WriteValidator(WriteLimits.DEFAULTS, TestRules.ANY_VALUE, encryption), thread, 10), thread);
        WriteOptions once = WriteOptions.DEFAULTS.withIdempotencyKey("k-1");
        long revision = earlier.put("token-bucket.capacity", "7", once).revision();
        assertThat(EncryptedValue.isEncrypted(stored("token-bucket.capacity"))).isTrue();

        // when the write is repeated through this version, then it is not made twice
        Node node = new Node(NEW);
        assertThat(node.store.put("token-bucket.capacity", "7", once).revision()).isEqualTo(revision);
        assertThat(node.store.get("token-bucket.capacity")).get().extracting(Property::value).isEqualTo("7");

        // and it stays secret through the next write, which the former rule reads too
        node.store.put("token-bucket.capacity", "8");
        assertThat(EncryptedValue.isEncrypted(stored("token-bucket.capacity"))).isTrue();
        assertThat(earlier.get("token-bucket.capacity")).get().extracting(Property::value).isEqualTo("8");
    }

    @Test
    void aSecretThatTheStoreCouldNotRememberIsRejected() {
        // given as many secret names of one application as the store remembers
        Node node = new Node(NEW);
        WriteOptions secret = WriteOptions.DEFAULTS.withSecret(true);
        for (int hundred = 0; hundred < 100; hundred++) {
            Changes written = Changes.none();
            Changes removed = Changes.none();
            for (int i = hundred * 100; i < hundred * 100 + 100; i++) {
                written = written.put("%a.n" + i, "1");
                removed = removed.remove("%a.n" + i);
            }
            node.store.apply(written, secret);
            node.store.apply(removed);
        }

        // then a further name is rejected, because it would be readable after a removal
        assertThatThrownBy(() -> node.store.put("%a.pin", "canary", secret)).isInstanceOf(Refused.class)
                .hasMessageContaining("names.secret");

        // but not one that is remembered, secret by its name, or of another application
        for (String name : List.of("%a.n1", "%a.password", "%b.pin")) {
            node.store.put(name, "canary", secret);
            assertThat(EncryptedValue.isEncrypted(stored(name))).isTrue();
        }
    }

    @Test
    void nothingStoredIsEncryptedWithAKeyThatAMemberLacks() {
        Node node = new Node(NEW);
        others.put("b", has(OLD));
        assertThatThrownBy(node::encryptStored).hasFieldOrPropertyWithValue("reason", RejectedWrite.Reason.CONFLICT)
                .hasMessageContaining("secrets.key")
                .hasMessageContaining("b");
        assertThatThrownBy(() -> new Node("").encryptStored())
                .hasFieldOrPropertyWithValue("reason", RejectedWrite.Reason.CONFLICT)
                .hasMessageContaining("not set");
    }

    @Test
    void backupIsRestoredWithItsKeyOnly() {
        // given a backup with an encrypted value
        new Node(OLD).store.put(NAME, "one");
        Backup backup = Backup.of(replica.state(), "", "a", 0);
        InMemoryNode fresh = new InMemoryNode();

        // when it is restored without the key, then that is rejected, also as a dry run
        for (boolean dryRun : List.of(true, false)) {
            assertThatThrownBy(
                    () -> new TestWrites.Restoring(client(fresh, NEW)).restore(backup, dryRun, Duration.ofMinutes(1)).await()
                            .indefinitely())
                    .isInstanceOf(Refused.class).hasMessageContaining("key")
                    .hasMessageContaining(EncryptedValue.hex(keyId(stored(NAME))));
        }

        // and with the key it is there
        ConfigClient client = client(fresh, OLD);
        new TestWrites.Restoring(client).restore(backup, false, Duration.ofMinutes(1)).await().indefinitely();
        assertThat(client.decryptedState().get(NAME)).get().extracting(Property::value).isEqualTo("one");
    }

    private static ConfigClient client(InMemoryNode replica, String key) {
        SecretEncryption encryption = new SecretEncryption("a", new Keyring(key, List.of()), NameRules.DEFAULTS, Map::of);
        return new ConfigClient(replica,
                new WriteValidator(WriteLimits.DEFAULTS, TestRules.ANY_VALUE, encryption),
                new AnyThread(), 10);
    }
}
