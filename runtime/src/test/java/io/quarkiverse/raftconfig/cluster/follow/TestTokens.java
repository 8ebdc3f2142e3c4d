package io.quarkiverse.raftconfig.cluster.follow;

import java.util.List;

import io.quarkiverse.raftconfig.properties.secrets.Encryption;
import io.quarkiverse.raftconfig.properties.state.Projection;
import io.quarkiverse.raftconfig.properties.state.Scope;

/** Serves holders whose key for secrets is the text of their scope. */
record TestTokens(Encryption encryption) implements TokenAuthority {

    @Override
    public Issued issue(String application, List<String> profiles, boolean readsSharedSecrets) {
        throw new UnsupportedOperationException();
    }

    @Override
    public String issuer() {
        return "0";
    }

    @Override
    public Projection.Secrets secretsOf(Scope scope) {
        return encryption.forHolders(scope.text());
    }

    @Override
    public void lacksKeyFor(Scope scope, String name) {
    }

    @Override
    public List<Integer> keyIds() {
        return encryption.keyIds();
    }
}
