package io.quarkiverse.raftconfig.it.cluster.operations;

import java.nio.file.Path;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Certificates;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** As {@link ThreeReplicas}, but each has a certificate in files, which it reads again every second. */
final class CertifiedReplicas extends ThreeReplicas {
    private static final String TLS = "quarkus.tls.peers.";

    @Override
    protected Cluster make(ExtensionContext context, Path directory) {
        Cluster cluster = super.make(context, directory);
        var certificates = new Certificates(directory.resolveSibling(directory.getFileName() + "-certificates"));
        store(context).put(Certificates.class, certificates);
        for (Replica replica : cluster.replicas()) {
            certificates.issue(replica.id());
            replica.unset("quarkus.raft-config.peer.secret");
            use(replica, certificates);
        }
        return cluster;
    }

    /** From the next start on it has its own certificate, and trusts the authority. */
    static void use(Replica replica, Certificates certificates) {
        replica.set("quarkus.raft-config.peer.tls-configuration-name", "peers");
        replica.set(TLS + "trust-store.pem.certs", certificates.file("authority.crt").toString());
        replica.set(TLS + "reload-period", "1s");
        // Each reload encrypts the key for a key store in memory. With the default of 10,000 rounds, that takes half of a core.
        replica.set("keystore.pkcs12.keyPbeIterationCount", "1");
        show(replica, certificates, replica.id());
    }

    /** From the next start on it has the certificate of that name. */
    static void show(Replica replica, Certificates certificates, String name) {
        replica.set(TLS + "key-store.pem.0.cert", certificates.file(name + ".crt").toString());
        replica.set(TLS + "key-store.pem.0.key", certificates.file(name + ".key").toString());
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return super.supportsParameter(parameter, context) || parameter.getParameter().getType() == Certificates.class;
    }
}
