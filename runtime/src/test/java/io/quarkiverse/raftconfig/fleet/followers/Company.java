package io.quarkiverse.raftconfig.fleet.followers;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.EncryptionKey;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.DeltaDecoder;
import io.quarkiverse.raftconfig.properties.state.DeltaEncoder;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.Bytes;

/**
 * Two applications with tokens of their own, and all that people do to their store. Whatever belongs to one application has
 * its name in it: names, values, authors, comments and idempotency keys. That name is the mark which the other one must never
 * get.
 */
public final class Company implements Holders {

    public static final List<TokenScope> SCOPES = List.of(new TokenScope("orders", List.of("prod"), "0", true),
            new TokenScope("billing", List.of("prod", "staging"), "0", true));

    /** What no holder gets. */
    private static final List<String> INTERNAL_MARKS = List.of("proposal", "%token");
    private static final List<String> PREFIXES = List.of("", "%prod.", "%staging.", "%orders.", "%billing.");
    private static final List<String> KEYS = List.of("the first key", "the second key");
    private static final HistoryLimits HISTORY = new HistoryLimits(30, Long.MAX_VALUE, Long.MAX_VALUE);
    private static final String DUE = "%until+20991227T000000Z";

    private final Tree tree;
    private final Random random;
    private final SecretEncryption ofStore = encryption(KEYS);
    private final Map<TokenScope, SecretEncryption> ofHolders = new HashMap<>();
    private int keyInUse;

    Company(Tree tree) {
        this.tree = tree;
        this.random = tree.random;
        SCOPES.forEach(scope -> ofHolders.put(scope, encryption(List.of(scope.text()))));
        grantAll();
    }

    private static SecretEncryption encryption(List<String> keys) {
        return new SecretEncryption("node", new Keyring(keys.getFirst(), keys.subList(1, keys.size())), NameRules.DEFAULTS,
                Map::of);
    }

    public static String keyOf(TokenScope scope) {
        return String.valueOf(SCOPES.indexOf(scope)).repeat(64);
    }

    @Override
    public String tokenKeyOf(TokenScope scope) {
        return keyOf(scope);
    }

    /** Each second follower has a token. */
    @Override
    public @Nullable TokenScope scopeOf(int follower) {
        return follower % 2 == 0 ? SCOPES.get(follower / 2 % SCOPES.size()) : null;
    }

    @Override
    public ApplicationBuild buildOf(int follower, TokenScope scope) {
        return buildOf(scope);
    }

    public static ApplicationBuild buildOf(TokenScope scope) {
        return new ApplicationBuild(scope.application(), "1", List.of(scope.application(), "prod"));
    }

    /** Of those that serve, {@code f0} serves no holders, and {@code f1} lacks the second key. */
    @Override
    public @Nullable TokenAuthority authorityOf(String address) {
        return address.equals("f0") || address.isEmpty() ? null
                : new TestTokens(address.equals("f1") ? encryption(KEYS.subList(0, 1)) : ofStore);
    }

    @Override
    public void grantAll() {
        SCOPES.forEach(scope -> write("admin", null, List.of(StoredToken.granting(keyOf(scope), scope))));
    }

    /** One write or trial of any kind. */
    @Override
    public void change() {
        String prefix = any(PREFIXES);
        String owner = prefix.replaceAll("\\W", "");
        switch (random.nextInt(20)) {
            case 0 -> write("ann", "for several", PREFIXES.stream().map(this::anyChange).toList());
            case 1, 2 -> write(owner + " team", null, List.of(put(planOf(prefix + "name" + random.nextInt(3)), owner)));
            case 3 -> dropPlan();
            case 4 -> propose(prefix, owner);
            case 5 -> approve();
            case 6 -> rollBack(prefix, prefix.isEmpty() ? "ann" : owner + " team");
            case 7 -> changeKey();
            case 8, 9 -> startTrial();
            case 10 -> withdraw();
            default ->
                apply(new Transaction(owner + " team", "about " + owner, idempotencyKey(owner), List.of(anyChange(prefix))));
        }
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private Change anyChange(String prefix) {
        String name = prefix + (random.nextInt(4) == 0 ? "password" : "name" + random.nextInt(3));
        return random.nextInt(5) == 0 ? new Change(name, null, Expectation.none()) : put(name, "value of " + prefix);
    }

    private Change put(String name, String text) {
        String value = text + " " + random.nextInt(100);
        return new Change(name, name.endsWith("password") ? encrypted(name, value) : value, Expectation.none());
    }

    private String encrypted(String name, String value) {
        EncryptionKey key = encryption(List.of(KEYS.get(keyInUse))).choose(state()).key();
        return Objects.requireNonNull(key).encrypt(name, value, String.valueOf(random.nextLong()));
    }

    private static String planOf(String name) {
        return DUE + (name.startsWith("%") ? "--" + name.substring(1) : "." + name);
    }

    private @Nullable String idempotencyKey(String owner) {
        String key = owner + " key " + random.nextLong();
        return random.nextBoolean() ? null
                : SCOPES.stream().filter(it -> it.application().equals(owner)).findFirst().map(it -> it.keyOf(key)).orElse(key);
    }

    private void dropPlan() {
        state().page(DUE, null, 1).forEach(plan -> write("ann", "planned change dropped: orders and billing reject it",
                List.of(new Change(plan.name(), null, Expectation.none()))));
    }

    private void propose(String prefix, String owner) {
        apply(Proposal.proposing(new Transaction("maker of a proposal", "a proposal of " + owner, null,
                List.of(put(prefix + "name0", "value of " + prefix))), Proposal.Options.NONE));
    }

    private void approve() {
        Proposal.in(state()).stream().findFirst().ifPresent(proposal -> write("ann", "approved",
                Stream.concat(proposal.changes().stream(), proposal.removal().stream()).toList()));
    }

    private void rollBack(String prefix, String by) {
        List<StoredToken> before = StoredToken.in(state());
        apply(new Rollback(by, null, null, Math.max(0, state().revision() - random.nextInt(10)), prefix));
        tree.checks.require(StoredToken.in(state()).equals(before), "a rollback changes tokens", tree.leader);
        tree.count("rollbacks");
    }

    /** As {@code POST /secrets/encrypt}, which also deletes the history. */
    private void changeKey() {
        keyInUse = 1 - keyInUse;
        List<Change> changes = state().properties().values().stream().filter(it -> EncryptedValue.isEncrypted(it.value()))
                .map(it -> new Change(it.name(), encrypted(it.name(), clear(ofStore, it).value()), Expectation.none()))
                .toList();
        tree.truth.apply(new Transaction("admin", null, null, changes), tree.now(), HistoryLimits.NOTHING);
        tree.count("keys changed");
    }

    /** Seldom, because the holder stays without a token until a restore brings it back. */
    private void withdraw() {
        if (tree.isFaulty() && random.nextInt(10) == 0) {
            StoredToken.in(state()).stream().skip(random.nextInt(2)).limit(1)
                    .forEach(token -> write("admin", null, List.of(token.withdrawal())));
        }
    }

    private void startTrial() {
        List<Change> changes = Stream.of(any(PREFIXES), any(PREFIXES)).distinct().map(this::anyChange).toList();
        List<String> names = changes.stream().map(Change::name).toList();
        String by = names.size() == 1 ? Objects.requireNonNullElse(ParsedName.of(names.getFirst()).profile(), "ann") : "ann";
        FeedFrame.About about = new FeedFrame.About(names, by, "a", 1_000, 0, "");
        List<String> all = SCOPES.stream().map(TokenScope::application).toList();
        long trial = random.nextLong();
        Node node = random.nextBoolean() ? any(tree.members) : tree.followers.get(random.nextInt(tree.options.serving()));
        for (FeedFrame.Try request : List.of(new FeedFrame.Try(trial, FeedFrame.Step.CALL, 1, all, List.of(), null, about),
                new FeedFrame.Try(trial, FeedFrame.Step.ONE, 1, all, SCOPES.stream().map(Company::buildOf).toList(),
                        Bytes.wrap(CommandCodec.encode(new Transaction("", null, null, changes))), null),
                new FeedFrame.Try(trial, FeedFrame.Step.OVER, 0, all, List.of(), null,
                        about.ended("objected", "orders and billing object")))) {
            node.followers.keySet().forEach(link -> node.feedProtocol.send(link, request));
        }
        node.drain();
    }

    private void write(String by, @Nullable String comment, List<Change> changes) {
        apply(new Transaction(by, comment, null, changes));
    }

    private void apply(StampedCommand command) {
        tree.truth.apply(command, tree.now(), HISTORY);
    }

    private PublishedState state() {
        return tree.truth.living().newest();
    }

    private static List<String> marksFor(TokenScope scope) {
        return Stream.concat(INTERNAL_MARKS.stream(),
                scope.application().equals("orders") ? Stream.of("billing", "staging") : Stream.of("orders")).toList();
    }

    @Override
    public void requireNoMark(Follower holder, byte[] bytes, String what) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        for (String mark : marksFor(Objects.requireNonNull(holder.scope))) {
            tree.checks.require(!text.contains(mark), what + " has a mark (" + mark + ")", holder);
        }
    }

    /**
     * What a holder shows, against the state of the store at the same revision. This does not use {@link TokenScope#covers}.
     */
    @Override
    public void requireScopeOf(PublishedState truth, PublishedState shown, Follower holder) {
        TokenScope scope = Objects.requireNonNull(holder.scope);
        Predicate<String> isCovered = name -> marksFor(scope).stream().noneMatch(name::contains);
        SecretEncryption ofHolder = Objects.requireNonNull(ofHolders.get(scope));
        tree.checks.require(
                shown.properties().values().stream().map(ofHolder::clear).toList().equals(truth.properties().values()
                        .stream().filter(it -> isCovered.test(it.name())).map(ofStore::clear).toList()),
                "a holder does not show its scope", holder);
        Function<PublishedState, List<Long>> revisions = state -> state.history().newestFirst().stream()
                .filter(it -> it.revision() >= Math.max(truth.history().oldestRevision(), shown.history().oldestRevision()))
                .filter(it -> state == shown || it.changes().stream().map(PropertyChange::name).anyMatch(isCovered))
                .map(Revision::revision).toList();
        tree.checks.require(revisions.apply(shown).equals(revisions.apply(truth)), "a holder does not show its history",
                holder);
        tree.checks.require(!tree.isFaulty() || StoredToken.find(truth, keyOf(scope)) != null,
                "a holder gets a revision after its token was withdrawn", holder);
        requireKept(shown, holder);
        tree.count(shown.isUnchangedSince(shown.revision() - 1) ? "empty steps" : "steps of holders");
    }

    /** The state as the holder writes it to its data directory. */
    private void requireKept(PublishedState shown, Follower holder) {
        DeltaEncoder encoder = new DeltaEncoder(true);
        encoder.begin(shown);
        byte[] file = encoder.next(Integer.MAX_VALUE);
        requireNoMark(holder, file, "the data directory of a holder");
        DeltaDecoder decoder = new DeltaDecoder();
        decoder.add(file);
        PublishedState read = decoder.apply(null);
        tree.checks.require(read.properties().equals(shown.properties()) && read.history().equals(shown.history()),
                "a holder reads another state from its data directory", holder);
    }

    private static Property clear(SecretEncryption encryption, Property stored) {
        return Objects.requireNonNull(encryption.clear(stored));
    }
}
