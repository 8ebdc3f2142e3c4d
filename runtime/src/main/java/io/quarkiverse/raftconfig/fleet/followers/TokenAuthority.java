package io.quarkiverse.raftconfig.fleet.followers;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.state.ScopeProjection;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.TokenScope;

/** What a node with {@code peer.secret} does for tokens of one application. Thread-safe. */
public interface TokenAuthority {

    /**
     * A new token. It is worthless until the store has its key.
     *
     * @param text for the setting {@code follow-token}
     * @param key as in {@link StoredToken}
     */
    record Issued(String text, String key, TokenScope scope) {

        /** Without the text. */
        @Override
        public String toString() {
            return "token " + StoredToken.idOf(key);
        }
    }

    /** May block. */
    Issued issue(String application, List<String> profiles, boolean readsSharedSecrets);

    /** The {@link TokenScope#issuer} of new tokens. */
    String issuer();

    /** Null if the scope is neither of {@code peer.secret} nor of the previous one. */
    ScopeProjection.@Nullable Secrets secretsOf(TokenScope scope);

    /** This node does not serve a holder, because it lacks the key of the property {@code name}. */
    void lacksKeyFor(TokenScope scope, String name);

    /** The ids of the keys whose values this node can decrypt, and so can pass on to holders. */
    List<Integer> keyIds();
}
