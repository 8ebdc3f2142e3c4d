package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.spec.ECFieldFp;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.util.HexFormat;

import javax.crypto.KeyAgreement;

import io.quarkiverse.raftconfig.properties.secrets.Hkdf;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * The certificate authority that every node with the same secret derives from it. The derivation is part of the wire format,
 * in {@code docs/formats.md}: nodes that differ in it reject each other.
 */
public final class PeerAuthority {
    static final String LABEL = "raft-config peer authority 1";

    private static final String CURVE = "secp256r1";
    private static final String SIGNATURE = "SHA256withECDSA";
    /** 16 bytes more than the order of the curve, so that all keys are equally likely (FIPS 186-5, A.2.1). */
    private static final int KEY_MATERIAL_BYTES = 48;
    private static final int SERIAL_BYTES = 16;

    private static final byte[] ECDSA_WITH_SHA_256 = DerWriter.of(DerWriter.SEQUENCE,
            DerWriter.objectIdentifier(0x2a, 0x86, 0x48, 0xce, 0x3d, 0x04, 0x03, 0x02));
    private static final byte[] COMMON_NAME = DerWriter.objectIdentifier(0x55, 0x04, 0x03);
    private static final byte[] SUBJECT_ALTERNATIVE_NAME = DerWriter.objectIdentifier(0x55, 0x1d, 0x11);
    private static final byte[] BASIC_CONSTRAINTS = DerWriter.objectIdentifier(0x55, 0x1d, 0x13);
    private static final int DNS_NAME = 0x82;
    private static final int VERSION_FIELD = 0xa0;
    private static final int EXTENSIONS_FIELD = 0xa3;
    /** Without an end (RFC 5280, 4.1.2.5), and from the first second of 1970 on: no clock, however wrong, stops a cluster. */
    private static final byte[] VALIDITY = DerWriter.of(DerWriter.SEQUENCE,
            DerWriter.text(DerWriter.GENERALIZED_TIME, "19700101000000Z"),
            DerWriter.text(DerWriter.GENERALIZED_TIME, "99991231235959Z"));

    private final PrivateKey key;
    private final PublicKey publicKey;
    private final byte[] name;

    PeerAuthority(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
        this.key = key;
        this.publicKey = publicKey;
        this.name = nameOf(publicKey);
    }

    private static byte[] nameOf(PublicKey authority) throws GeneralSecurityException {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(authority.getEncoded());
        return name("raft-config " + HexFormat.of().formatHex(hash, 0, 8));
    }

    public static PeerAuthority of(String secret) throws GeneralSecurityException {
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(new ECGenParameterSpec(CURVE));
        ECParameterSpec curve = parameters.getParameterSpec(ECParameterSpec.class);
        byte[] material = new Hkdf(secret).key(LABEL, KEY_MATERIAL_BYTES);
        BigInteger scalar = new BigInteger(1, material).mod(curve.getOrder().subtract(BigInteger.ONE)).add(BigInteger.ONE);
        KeyFactory keys = KeyFactory.getInstance("EC");
        PrivateKey key = keys.generatePrivate(new ECPrivateKeySpec(scalar, curve));
        return new PeerAuthority(key, publicKey(key, keys, curve));
    }

    /**
     * Java multiplies a point with a private key only in a key agreement, which gives the x of the result. Two points have
     * that x: the public key is the one that verifies a signature of the private one.
     */
    private static PublicKey publicKey(PrivateKey key, KeyFactory keys, ECParameterSpec curve) throws GeneralSecurityException {
        KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
        agreement.init(key);
        agreement.doPhase(keys.generatePublic(new ECPublicKeySpec(curve.getGenerator(), curve)), true);
        BigInteger x = new BigInteger(1, agreement.generateSecret());
        BigInteger prime = ((ECFieldFp) curve.getCurve().getField()).getP();
        BigInteger ySquared = x.pow(3).add(curve.getCurve().getA().multiply(x)).add(curve.getCurve().getB());
        // The root, as the prime is 3 modulo 4.
        BigInteger y = ySquared.modPow(prime.add(BigInteger.ONE).shiftRight(2), prime);
        PublicKey one = keys.generatePublic(new ECPublicKeySpec(new ECPoint(x, y), curve));
        PublicKey other = keys.generatePublic(new ECPublicKeySpec(new ECPoint(x, prime.subtract(y)), curve));
        byte[] message = new byte[1];
        Signature signature = Signature.getInstance(SIGNATURE);
        signature.initVerify(one);
        signature.update(message);
        return signature.verify(sign(key, message)) ? one : other;
    }

    static KeyPair newKeyPair() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(CURVE));
        return generator.generateKeyPair();
    }

    PublicKey publicKey() {
        return publicKey;
    }

    /** The anchor for nodes that trust this authority. Java requires a certificate here, which nothing checks. */
    public TrustAnchor anchor() throws GeneralSecurityException {
        return new TrustAnchor(vouchFor(publicKey), null);
    }

    /** A certificate for a node, with its id as the only DNS name. */
    X509Certificate certify(NodeId node, PublicKey subjectKey) throws GeneralSecurityException {
        byte[] names = DerWriter.of(DerWriter.SEQUENCE, DerWriter.text(DNS_NAME, node.value()));
        return certify(name(node.value()), subjectKey, SUBJECT_ALTERNATIVE_NAME, names);
    }

    /** A certificate that names no node, and can't certify others. */
    X509Certificate certifyHolder(String subject, PublicKey subjectKey) throws GeneralSecurityException {
        return certify(name(subject), subjectKey, BASIC_CONSTRAINTS, DerWriter.of(DerWriter.SEQUENCE));
    }

    /** A certificate by which a node that trusts this authority also trusts the one with the key {@code other}. */
    X509Certificate vouchFor(PublicKey other) throws GeneralSecurityException {
        return certify(nameOf(other), other, BASIC_CONSTRAINTS, DerWriter.of(DerWriter.SEQUENCE, DerWriter.yes()));
    }

    /** RFC 5280, 4.1, with one extension, which is critical. */
    private X509Certificate certify(byte[] subject, PublicKey subjectKey, byte[] extension, byte[] value)
            throws GeneralSecurityException {
        byte[] serial = new byte[SERIAL_BYTES];
        new SecureRandom().nextBytes(serial);
        // Positive, and of full length.
        serial[0] = (byte) ((serial[0] & 0x3f) | 0x40);
        byte[] extensions = DerWriter.of(DerWriter.SEQUENCE,
                DerWriter.of(DerWriter.SEQUENCE, extension, DerWriter.yes(), DerWriter.of(DerWriter.OCTET_STRING, value)));
        byte[] content = DerWriter.of(DerWriter.SEQUENCE,
                DerWriter.of(VERSION_FIELD, DerWriter.of(DerWriter.INTEGER, new byte[] { 2 })),
                DerWriter.of(DerWriter.INTEGER, serial), ECDSA_WITH_SHA_256, name, VALIDITY, subject, subjectKey.getEncoded(),
                DerWriter.of(EXTENSIONS_FIELD, extensions));
        return certificate(
                DerWriter.of(DerWriter.SEQUENCE, content, ECDSA_WITH_SHA_256,
                        DerWriter.of(DerWriter.BIT_STRING, new byte[1], sign(key, content))));
    }

    static X509Certificate certificate(byte[] encoded) throws GeneralSecurityException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(encoded));
    }

    private static byte[] sign(PrivateKey key, byte[] message) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(SIGNATURE);
        signature.initSign(key);
        signature.update(message);
        return signature.sign();
    }

    private static byte[] name(String commonName) {
        return DerWriter.of(DerWriter.SEQUENCE, DerWriter.of(DerWriter.SET,
                DerWriter.of(DerWriter.SEQUENCE, COMMON_NAME, DerWriter.text(DerWriter.UTF8_STRING, commonName))));
    }
}
