package io.quarkiverse.raftconfig.fleet.followers;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.RequestFingerprint;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.TokenScope;

/** Many applications, each with a token, two builds, and the same number of followers. */
final class Fleet implements Holders {

    static final int INSTANCES = 50;
    static final String SHARED_NAME = "shared.timeout";
    static final String OWN_NAME = "%app-0.name-0";

    /** Of each application. The traffic of a write or a restart does not depend on their number. */
    private static final int PROPERTIES = 10;
    private static final int VALUE_BYTES = 100;

    private final Tree tree;
    private final List<TokenScope> scopes;
    private final TokenAuthority authority = new TestTokens(
            new SecretEncryption("node", new Keyring("the key", List.of()), NameRules.DEFAULTS, Map::of));

    Fleet(Tree tree, int applications) {
        this.tree = tree;
        this.scopes = IntStream.range(0, applications).mapToObj(it -> new TokenScope("app-" + it, List.of("prod"), "0", true))
                .toList();
        grantAll();
        scopes.forEach(
                scope -> write(IntStream.range(0, PROPERTIES).mapToObj(it -> put(scope.prefix() + "name-" + it)).toList()));
    }

    @Override
    public TokenScope scopeOf(int follower) {
        return scopes.get(follower % scopes.size());
    }

    @Override
    public ApplicationBuild buildOf(int follower, TokenScope scope) {
        return build(scope, follower / scopes.size() % 2);
    }

    /** Those that are asked about a new value of {@code name}. */
    List<ApplicationBuild> readersOf(String name) {
        List<ApplicationBuild> builds = new ArrayList<>();
        scopes.stream().filter(it -> it.covers(name)).forEach(it -> builds.addAll(List.of(build(it, 0), build(it, 1))));
        return builds;
    }

    private static ApplicationBuild build(TokenScope scope, int number) {
        return new ApplicationBuild(scope.application(), sha256("schema " + number), List.of(scope.application(), "prod"));
    }

    @Override
    public String tokenKeyOf(TokenScope scope) {
        return sha256(scope.application());
    }

    private static String sha256(String text) {
        return RequestFingerprint.sha256(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public @Nullable TokenAuthority authorityOf(String address) {
        return address.isEmpty() ? null : authority;
    }

    @Override
    public void grantAll() {
        write(scopes.stream().map(scope -> StoredToken.granting(tokenKeyOf(scope), scope)).toList());
    }

    @Override
    public void change() {
        write(SHARED_NAME);
    }

    void write(String name) {
        write(List.of(put(name)));
    }

    /** The value begins with the name, so that {@link #requireNoMark} finds it. */
    private static Change put(String name) {
        return new Change(name, name + "x".repeat(VALUE_BYTES - name.length()), Expectation.none());
    }

    private void write(List<Change> changes) {
        tree.truth.apply(new Transaction("ann", null, null, changes), tree.now(), HistoryLimits.DEFAULTS);
    }

    /** {@link Company} looks at all applications. Here that would take too long. */
    @Override
    public void requireNoMark(Follower holder, byte[] bytes, String what) {
        tree.checks.require(Objects.requireNonNull(holder.scope).covers(OWN_NAME)
                || !new String(bytes, StandardCharsets.ISO_8859_1).contains(OWN_NAME), what + " has " + OWN_NAME, holder);
    }

    @Override
    public void requireScopeOf(PublishedState truth, PublishedState shown, Follower holder) {
        for (String name : List.of(OWN_NAME, SHARED_NAME)) {
            Property expected = Objects.requireNonNull(holder.scope).covers(name) ? truth.find(name) : null;
            tree.checks.require(Objects.equals(shown.find(name), expected), "a holder does not show " + name, holder);
        }
    }
}
