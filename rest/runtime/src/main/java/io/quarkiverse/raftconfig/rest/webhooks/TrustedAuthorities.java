package io.quarkiverse.raftconfig.rest.webhooks;

import java.io.File;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;

/** The certificate authorities that webhooks trust: those of the JVM, and the company's own. */
final class TrustedAuthorities {

    private TrustedAuthorities() {
    }

    /** @param own null if there are none */
    static SSLContext context(@Nullable KeyStore own) {
        try {
            List<Certificate> trusted = new ArrayList<>(ofJvm());
            if (own == null && !trusted.isEmpty()) {
                return SSLContext.getDefault();
            } else if (own != null) {
                for (String alias : Collections.list(own.aliases())) {
                    Stream.ofNullable(own.getCertificate(alias)).forEach(trusted::add);
                }
            }
            KeyStore all = KeyStore.getInstance(KeyStore.getDefaultType());
            all.load(null, null);
            for (int i = 0; i < trusted.size(); i++) {
                all.setCertificateEntry(String.valueOf(i), trusted.get(i));
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keysOfJvm(), trusting(all).getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the TLS context of webhooks can't be created", e);
        }
    }

    /** The client certificate that the default context of the JVM has, so that trusting an authority does not remove it. */
    private static KeyManager @Nullable [] keysOfJvm() throws GeneralSecurityException, IOException {
        File file = new File(System.getProperty("javax.net.ssl.keyStore", ""));
        if (!file.isFile()) {
            return null;
        }
        char[] password = System.getProperty("javax.net.ssl.keyStorePassword", "").toCharArray();
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(KeyStore.getInstance(file, password), password);
        return factory.getKeyManagers();
    }

    /** A trust store that the JVM can't read must not stop the webhooks that don't need it. */
    private static List<Certificate> ofJvm() {
        try {
            return Stream.of(trusting(null).getTrustManagers()).filter(X509TrustManager.class::isInstance)
                    .<Certificate> flatMap(it -> Stream.of(((X509TrustManager) it).getAcceptedIssuers())).toList();
        } catch (GeneralSecurityException e) {
            RaftConfigLog.LOG.trustStoreOfJvmUnreadable(String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    /** @param certificates null for those of the JVM */
    private static TrustManagerFactory trusting(@Nullable KeyStore certificates) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(certificates);
        return factory;
    }
}
