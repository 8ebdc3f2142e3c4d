package io.quarkiverse.raftconfig.cli.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Trusts a private certificate authority. */
final class TrustedCertificates {
    private TrustedCertificates() {
    }

    /**
     * @param file with one or more certificates in PEM
     * @param trustsUsualOnes whether the authorities that Java trusts count too
     */
    static SSLSocketFactory trusting(Path file, boolean trustsUsualOnes) {
        try (InputStream in = new ByteArrayInputStream(BoundedInput.read(file, BoundedInput.SETTINGS_BYTES_MAX))) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                trusted.setCertificateEntry(String.valueOf(trusted.size()), certificate);
            }
            if (trusted.size() == 0) {
                throw new CertificateException();
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            if (trustsUsualOnes) {
                trust.init((KeyStore) null);
                for (Certificate usual : ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()) {
                    trusted.setCertificateEntry(String.valueOf(trusted.size()), usual);
                }
            }
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (IOException e) {
            throw CommandFailure.ofFile("read", file, e);
        } catch (GeneralSecurityException e) {
            throw CommandFailure
                    .usage(file + " has no valid certificates. The CA file must have certificates in PEM, and no key.");
        }
    }
}
