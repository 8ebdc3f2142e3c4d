package io.quarkiverse.raftconfig.fleet.followers;

import java.util.List;

import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.ScopeProjection;
import io.quarkiverse.raftconfig.properties.state.TokenScope;

/** Serves holders whose key for secrets is the text of their scope. */
public record TestTokens(SecretEncryption encryption) implements TokenAuthority {

    @Override
    public Issued issue(String application, List<String> profiles, boolean readsSharedSecrets) {
        throw new UnsupportedOperationException();
    }

    @Override
    public String issuer() {
        return "0";
    }

    @Override
    public ScopeProjection.Secrets secretsOf(TokenScope scope) {
        return encryption.forHolders(scope.text());
    }

    @Override
    public void lacksKeyFor(TokenScope scope, String name) {
    }

    @Override
    public List<Integer> keyIds() {
        return encryption.keyIds();
    }
}
