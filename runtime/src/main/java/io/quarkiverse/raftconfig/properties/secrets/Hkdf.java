package io.quarkiverse.raftconfig.properties.secrets;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Derives keys from a secret: HKDF with SHA-256 (RFC 5869). Part of the formats: keys are used on the wire and on disk. */
public final class Hkdf {
    private static final String HMAC = "HmacSHA256";
    private static final int HASH_BYTES = 32;

    private final byte[] extracted;

    /** Without a salt. */
    public Hkdf(String secret) {
        this(new byte[HASH_BYTES], secret);
    }

    public Hkdf(String salt, String secret) {
        this(utf8(salt), secret);
    }

    private Hkdf(byte[] salt, String secret) {
        this.extracted = hmac(salt, utf8(secret));
    }

    /** @param info the purpose of the key: another text gives another key */
    public byte[] key(String info, int length) {
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        byte[] block = new byte[0];
        for (int i = 1; key.size() < length; i++) {
            ByteArrayOutputStream input = new ByteArrayOutputStream();
            input.writeBytes(block);
            input.writeBytes(utf8(info));
            input.write(i);
            block = hmac(extracted, input.toByteArray());
            key.writeBytes(block);
        }
        return Arrays.copyOf(key.toByteArray(), length);
    }

    public static byte[] hmac(byte[] key, byte[] bytes) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac.doFinal(bytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + HMAC, e);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
