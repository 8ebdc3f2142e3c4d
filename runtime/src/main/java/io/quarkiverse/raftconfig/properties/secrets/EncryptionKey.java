package io.quarkiverse.raftconfig.properties.secrets;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;

import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;

/**
 * A key for values. HKDF with SHA-256 (RFC 5869) derives three things from the secret that the operator has set: an id, which
 * anyone may see, a key for AES-256-GCM, and one for nonces. The property's name is bound to its ciphertext as additional data,
 * so an encrypted value can't be moved to another property. Part of the format. Thread-safe.
 */
public final class EncryptionKey {
    private static final String SALT = "quarkus-raft-config secrets 1";
    private static final String HMAC = "HmacSHA256";
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final SecureRandom random = new SecureRandom();
    private final int id;
    private final SecretKeySpec cipherKey;
    private final SecretKeySpec nonceKey;

    EncryptionKey(String secret) {
        Hkdf keys = new Hkdf(SALT, secret);
        this.id = ByteBuffer.wrap(keys.key("id", Integer.BYTES)).getInt();
        this.cipherKey = new SecretKeySpec(keys.key("values", KEY_BYTES), "AES");
        this.nonceKey = new SecretKeySpec(keys.key("nonces", KEY_BYTES), HMAC);
    }

    public int id() {
        return id;
    }

    /**
     * @param idempotencyKey of the write; null for none. The same write gives the same text with the same key, because its
     *        repetition must be recognized
     */
    public String encrypt(String name, String value, @Nullable String idempotencyKey) {
        byte[] nonce = new byte[NONCE_BYTES];
        if (idempotencyKey == null) {
            random.nextBytes(nonce);
        } else {
            // Each text after its length, so that different texts never give the same bytes.
            byte[] texts = new ByteWriter().string(name).string(value).string(idempotencyKey).toArray();
            nonce = Arrays.copyOf(hmac(texts), NONCE_BYTES);
        }
        try {
            byte[] text = utf8(value);
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, nonce, name);
            byte[] bytes = Arrays.copyOf(nonce, NONCE_BYTES + cipher.getOutputSize(text.length));
            cipher.doFinal(text, 0, text.length, bytes, NONCE_BYTES);
            return new EncryptedValue(id, bytes).toString();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has AES-GCM", e);
        }
    }

    /** Null if it was not encrypted with this key for this name. */
    @Nullable
    String decrypt(String name, EncryptedValue value) {
        byte[] bytes = value.bytes();
        if (bytes.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
            return null;
        }
        try {
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(bytes, NONCE_BYTES), name);
            return new String(cipher.doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES), StandardCharsets.UTF_8);
        } catch (AEADBadTagException e) {
            return null;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has AES-GCM", e);
        }
    }

    private byte[] hmac(byte[] bytes) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(nonceKey);
            return mac.doFinal(bytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + HMAC, e);
        }
    }

    private Cipher cipher(int mode, byte[] nonce, String name) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, cipherKey, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(utf8(name));
        return cipher;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The id, as people read it. */
    @Override
    public String toString() {
        return EncryptedValue.hex(id);
    }
}
