package io.quarkiverse.raftconfig.properties.secrets;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;

import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

/** Derives keys from a secret: HKDF with SHA-256 (RFC 5869). Part of the formats: keys are used on the wire and on disk. */
public final class Hkdf {
    private static final String ALGORITHM = "HKDF-SHA256";

    private final HKDFParameterSpec.Builder extraction;

    /** Without a salt. */
    public Hkdf(String secret) {
        this("", secret);
    }

    public Hkdf(String salt, String secret) {
        this.extraction = HKDFParameterSpec.ofExtract().addSalt(utf8(salt)).addIKM(utf8(secret));
    }

    /** @param info the purpose of the key: another text gives another key */
    public byte[] key(String info, int length) {
        try {
            return KDF.getInstance(ALGORITHM).deriveData(extraction.thenExpand(utf8(info), length));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime can't derive keys with " + ALGORITHM, e);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
