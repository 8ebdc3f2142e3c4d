package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.secrets.Hkdf;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/**
 * Allows one application to follow a cluster, and to get its {@link TokenScope}. It works like an authorized key of SSH: the
 * token has a private key, and the store lists the public one ({@code StoredToken}).
 * <p>
 * Its certificate is from a third authority that nodes derive from the secret of the peers. That grants nothing, but strangers
 * fail in the handshake. The token also has the public key of the peers' authority, and a key for the secrets of its scope.
 */
public final class ApplicationToken {

    static final String PREFIX = "raftapp_";

    private static final int VERSION = 1;
    private static final int KEY_BYTES = 32;
    private static final int ISSUER_BYTES = 4;
    /** Of each certificate in such a token. No node id has a space, and the holder can't change its certificate. */
    private static final String SUBJECT = "raft-config application token";

    private final TokenScope scope;
    private final PrivateKey privateKey;
    private final X509Certificate certificate;
    private final PublicKey peers;
    private final String secretsKey;

    private ApplicationToken(TokenScope scope, PrivateKey privateKey, X509Certificate certificate, PublicKey peers,
            String secretsKey) {
        this.scope = scope;
        this.privateKey = privateKey;
        this.certificate = certificate;
        this.peers = peers;
        this.secretsKey = secretsKey;
    }

    /** A new one, with a random key. */
    public static ApplicationToken issue(String peerSecret, String application, List<String> profiles,
            boolean readsSharedSecrets) {
        TokenScope scope = new TokenScope(application, profiles, issuerOf(peerSecret), readsSharedSecrets);
        try {
            KeyPair keys = PeerAuthority.newKeyPair();
            return new ApplicationToken(scope, keys.getPrivate(),
                    authorityOf(peerSecret).certifyHolder(SUBJECT, keys.getPublic()),
                    PeerAuthority.of(peerSecret).publicKey(), secretsKeyOf(peerSecret, scope));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java can't make the keys for TLS", e);
        }
    }

    /** The {@link TokenScope#issuer} of the tokens that are made from {@code peerSecret}. */
    public static String issuerOf(String peerSecret) {
        return HexFormat.of().formatHex(new Hkdf(peerSecret).key("raft-config token issuer 1", ISSUER_BYTES));
    }

    /** In the form of {@code secrets.key}. All tokens of one scope have the same. */
    public static String secretsKeyOf(String peerSecret, TokenScope scope) {
        return derived(peerSecret, "raft-config token secrets 1 " + scope.text());
    }

    static PeerAuthority authorityOf(String peerSecret) throws GeneralSecurityException {
        return PeerAuthority.of(derived(peerSecret, "raft-config token authority 1"));
    }

    private static String derived(String peerSecret, String label) {
        return Base64.getEncoder().encodeToString(new Hkdf(peerSecret).key(label, KEY_BYTES));
    }

    /** Whether {@code text} is meant to be such a token, and not the shared one. */
    public static boolean hasPrefix(String text) {
        return text.strip().startsWith(PREFIX);
    }

    /** @throws IllegalArgumentException as {@link SharedFollowerToken#parse} */
    public static ApplicationToken parse(String text) {
        ByteReader in = new ByteReader(TokenText.content(PREFIX, text));
        if (in.u8() != VERSION) {
            throw new IllegalArgumentException("is from a later version of the extension");
        }
        try {
            KeyFactory keys = KeyFactory.getInstance("EC");
            return new ApplicationToken(TokenScope.parse(in.string()),
                    keys.generatePrivate(new PKCS8EncodedKeySpec(in.bytes().toArray())),
                    PeerAuthority.certificate(in.bytes().toArray()),
                    keys.generatePublic(new X509EncodedKeySpec(in.bytes().toArray())), in.string());
        } catch (GeneralSecurityException | MalformedException e) {
            throw TokenText.damaged();
        }
    }

    /** For the setting {@code follow-token}. It is a secret. */
    public String text() {
        try {
            return TokenText.of(PREFIX, new ByteWriter().u8(VERSION).string(scope.text())
                    .bytes(Bytes.wrap(privateKey.getEncoded())).bytes(Bytes.wrap(certificate.getEncoded()))
                    .bytes(Bytes.wrap(peers.getEncoded())).string(secretsKey).toArray());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate that was read can be written", e);
        }
    }

    /** As the token says. What the holder gets depends only on the store. */
    public TokenScope scope() {
        return scope;
    }

    /** See {@link #secretsKeyOf}. */
    public String secretsKey() {
        return secretsKey;
    }

    /** As {@code StoredToken.key}. */
    public String key() {
        return Objects.requireNonNull(keyIn(certificate));
    }

    /** The {@link #key} of the token that has this certificate; null if it is any other certificate. */
    public static @Nullable String keyIn(X509Certificate certificate) {
        if (!certificate.getSubjectX500Principal().getName().equals("CN=" + SUBJECT)) {
            return null;
        }
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getPublicKey().getEncoded()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    SingleCertificateKeyManager keyManager() {
        return new SingleCertificateKeyManager(privateKey, certificate);
    }

    /** For the authority that certifies the nodes which serve. Java requires a certificate here, which nothing checks. */
    TrustAnchor anchorOfPeers() throws GeneralSecurityException {
        return new TrustAnchor(new PeerAuthority(privateKey, certificate.getPublicKey()).vouchFor(peers), null);
    }

    /** Without the keys. */
    @Override
    public String toString() {
        return "token of " + scope.application();
    }
}
