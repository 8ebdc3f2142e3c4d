package io.quarkiverse.raftconfig.runtime.boot;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.wire.tls.ApplicationToken;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerTls;
import io.quarkiverse.raftconfig.fleet.followers.TokenAuthority;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.properties.state.ScopeProjection;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.NodeId;

/** The tokens that are made from {@code peer.secret}. */
final class SecretTokenAuthority implements TokenAuthority {

    private final String nodeId;
    private final List<String> secrets;
    private final SecretEncryption encryption;
    private final Set<String> loggedApplications = ConcurrentHashMap.newKeySet();

    /** @param secrets {@code peer.secret}, and then the previous one, if it is set */
    SecretTokenAuthority(String nodeId, List<String> secrets, SecretEncryption encryption) {
        this.nodeId = nodeId;
        this.secrets = secrets;
        this.encryption = encryption;
    }

    /** Null without {@code peer.secret}. */
    static @Nullable SecretTokenAuthority of(NodeId self, PeerTls tls, SecretEncryption encryption) {
        return tls.secret() == null ? null
                : new SecretTokenAuthority(self.value(),
                        Stream.concat(Stream.of(tls.secret()), Stream.ofNullable(tls.previousSecret())).toList(), encryption);
    }

    @Override
    public Issued issue(String application, List<String> profiles, boolean readsSharedSecrets) {
        ApplicationToken token = ApplicationToken.issue(secrets.getFirst(), application, profiles, readsSharedSecrets);
        return new Issued(token.text(), token.key(), token.scope());
    }

    @Override
    public String issuer() {
        return ApplicationToken.issuerOf(secrets.getFirst());
    }

    @Override
    public ScopeProjection.@Nullable Secrets secretsOf(TokenScope scope) {
        return secrets.stream().filter(secret -> ApplicationToken.issuerOf(secret).equals(scope.issuer())).findFirst()
                .map(secret -> encryption.forHolders(ApplicationToken.secretsKeyOf(secret, scope))).orElse(null);
    }

    @Override
    public List<Integer> keyIds() {
        return encryption.keyIds();
    }

    @Override
    public void lacksKeyFor(TokenScope scope, String name) {
        if (loggedApplications.add(scope.application())) {
            RaftConfigLog.LOG.holdersNotServed(nodeId, scope.application(),
                    PropertyName.printable(RecordKind.propertyOf(name)));
        }
    }
}
