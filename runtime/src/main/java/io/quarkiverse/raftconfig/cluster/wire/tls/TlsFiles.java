package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

import org.jspecify.annotations.Nullable;

import io.quarkus.tls.runtime.config.JKSKeyStoreConfig;
import io.quarkus.tls.runtime.config.JKSTrustStoreConfig;
import io.quarkus.tls.runtime.config.KeyStoreConfig;
import io.quarkus.tls.runtime.config.P12KeyStoreConfig;
import io.quarkus.tls.runtime.config.P12TrustStoreConfig;
import io.quarkus.tls.runtime.config.TlsBucketConfig;
import io.quarkus.tls.runtime.config.TrustStoreConfig;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.KeyStoreOptions;

/**
 * The files of a TLS configuration of Quarkus, {@code quarkus.tls.<name>}. The node starts before Quarkus has created its TLS
 * registry, so it reads them itself. Settings that need a bean are not supported.
 */
public record TlsFiles(String prefix, TlsBucketConfig config) {
    /** Why these settings can't be used between nodes; null if they can. */
    public @Nullable String problem() {
        KeyStoreConfig keys = config.keyStore().orElse(null);
        TrustStoreConfig trusted = config.trustStore().orElse(null);
        if (config.trustAll()) {
            return "names a TLS configuration with " + prefix
                    + ".trust-all=true: then any node could join. Remove that, and set "
                    + prefix + ".trust-store to the authority of the nodes' certificates";
        } else if (keys == null || count(keys.pem(), keys.p12(), keys.jks()) != 1) {
            return "needs this node's certificate and key: set one of " + prefix + ".key-store.pem, .p12 and .jks";
        } else if (keys.p12().filter(it -> it.password().isEmpty()).isPresent()) {
            return "needs the password of the key store: set " + prefix + ".key-store.p12.password";
        } else if (keys.jks().filter(it -> it.password().isEmpty()).isPresent()) {
            return "needs the password of the key store: set " + prefix + ".key-store.jks.password";
        } else if (trusted == null || count(trusted.pem(), trusted.p12(), trusted.jks()) != 1) {
            return "needs the authority of the other nodes' certificates: set one of " + prefix
                    + ".trust-store.pem, .p12 and .jks";
        } else if (keys.credentialsProvider().name().isPresent() || keys.credentialsProvider().beanName().isPresent()
                || trusted.credentialsProvider().name().isPresent()
                || trusted.credentialsProvider().beanName().isPresent()) {
            return "names a TLS configuration with a credentials provider, which does not exist yet when the node starts. "
                    + "Set the passwords in " + prefix + ", for instance by environment variables";
        }
        return null;
    }

    private static long count(Optional<?>... settings) {
        return List.of(settings).stream().filter(Optional::isPresent).count();
    }

    /** How often the files are to be read again; empty for never. */
    public Optional<Duration> reloadPeriod() {
        return config.reloadPeriod();
    }

    /**
     * Reads all files, as they are now.
     *
     * @throws IOException if one can't be read
     * @throws GeneralSecurityException if one has something else than was expected, or the password is wrong
     */
    Stores read() throws IOException, GeneralSecurityException {
        try {
            KeyManagerFactory keys = keys(config.keyStore().orElseThrow()).getKeyManagerFactory(null);
            TrustManagerFactory trusted = trusted(config.trustStore().orElseThrow());
            return new Stores(only(X509ExtendedKeyManager.class, keys.getKeyManagers()),
                    only(X509ExtendedTrustManager.class, trusted.getTrustManagers()), revoked());
        } catch (IOException | GeneralSecurityException e) {
            throw e;
        } catch (Exception e) {
            // Vert.x and Quarkus wrap what they can't read.
            throw new CertificateException(e.getMessage(), e);
        }
    }

    /**
     * What was read at one time.
     *
     * @param revoked lists of certificates that are not valid any more
     */
    record Stores(X509ExtendedKeyManager keys, X509ExtendedTrustManager trusted, List<X509CRL> revoked) {
        Set<X509Certificate> issuers() {
            return new HashSet<>(List.of(trusted.getAcceptedIssuers()));
        }
    }

    /** Why the files can't be used. The JDK's message is often only the name of a file. */
    public static String reason(Exception failure) {
        if (failure instanceof NoSuchFileException) {
            return "there is no file " + failure.getMessage();
        }
        Throwable cause = failure.getCause();
        return failure instanceof CertificateException && failure.getMessage() != null ? failure.getMessage()
                : failure + (cause == null ? "" : ": " + cause);
    }

    private static <T> T only(Class<T> type, Object[] managers) throws CertificateException {
        return Stream.of(managers).filter(type::isInstance).map(type::cast).findFirst()
                .orElseThrow(() -> new CertificateException("there is no X.509 certificate"));
    }

    private List<X509CRL> revoked() throws IOException, GeneralSecurityException {
        List<X509CRL> lists = new ArrayList<>();
        for (Path path : config.certificateRevocationList().orElse(List.of())) {
            try (InputStream file = Files.newInputStream(path)) {
                CertificateFactory.getInstance("X.509").generateCRLs(file).forEach(list -> lists.add((X509CRL) list));
            }
        }
        return lists;
    }

    /** All with the bytes of the files: to read them itself, Vert.x would need a running instance. */
    private static KeyCertOptions keys(KeyStoreConfig keys) throws IOException {
        if (keys.pem().isPresent()) {
            return keys.pem().get().toOptions();
        } else if (keys.p12().isPresent()) {
            P12KeyStoreConfig p12 = keys.p12().get();
            return store("PKCS12", p12.path(), p12.password(), p12.provider()).setAlias(p12.alias().orElse(null))
                    .setAliasPassword(p12.aliasPassword().orElse(null));
        }
        JKSKeyStoreConfig jks = keys.jks().orElseThrow();
        return store("JKS", jks.path(), jks.password(), jks.provider()).setAlias(jks.alias().orElse(null))
                .setAliasPassword(jks.aliasPassword().orElse(null));
    }

    private static TrustManagerFactory trusted(TrustStoreConfig trusted) throws Exception {
        if (trusted.pem().isPresent()) {
            return authorities(trusted.pem().get().toOptions().getCertValues());
        } else if (trusted.p12().isPresent()) {
            P12TrustStoreConfig p12 = trusted.p12().get();
            return store("PKCS12", p12.path(), p12.password(), p12.provider()).setAlias(p12.alias().orElse(null))
                    .getTrustManagerFactory(null);
        }
        JKSTrustStoreConfig jks = trusted.jks().orElseThrow();
        return store("JKS", jks.path(), jks.password(), jks.provider()).setAlias(jks.alias().orElse(null))
                .getTrustManagerFactory(null);
    }

    private static TrustManagerFactory authorities(List<Buffer> files) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (Buffer file : files) {
            for (Certificate each : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(file.getBytes()))) {
                store.setCertificateEntry("authority-" + store.size(), each);
            }
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory;
    }

    private static KeyStoreOptions store(String type, Path path, Optional<String> password, Optional<String> provider)
            throws IOException {
        return new KeyStoreOptions().setType(type).setValue(Buffer.buffer(Files.readAllBytes(path)))
                .setPassword(password.orElse(null)).setProvider(provider.orElse(null));
    }

    /** What the names of its settings begin with. */
    @Override
    public String toString() {
        return prefix;
    }
}
