package io.quarkiverse.raftconfig.fleet.followers;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.TokenScope;

/** The applications of a {@link Tree} whose followers have tokens of their own, and what people write for them. */
interface Holders {

    /** For the follower with this number, which does not serve; null if it has the secret of the peers. */
    @Nullable
    TokenScope scopeOf(int follower);

    ApplicationBuild buildOf(int follower, TokenScope scope);

    String tokenKeyOf(TokenScope scope);

    /** Null if the node with this address serves no holders. */
    @Nullable
    TokenAuthority authorityOf(String address);

    /** Stores the tokens of all applications. */
    void grantAll();

    /** One write. */
    void change();

    /** Fails if {@code bytes} have something of another application. */
    void requireNoMark(Follower holder, byte[] bytes, String what);

    /** Fails unless {@code shown} is the part of {@code truth} that the token of the holder covers. */
    void requireScopeOf(PublishedState truth, PublishedState shown, Follower holder);
}
