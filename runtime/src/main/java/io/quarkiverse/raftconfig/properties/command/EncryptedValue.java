package io.quarkiverse.raftconfig.properties.command;

import java.util.Base64;
import java.util.HexFormat;

import org.jspecify.annotations.Nullable;

/**
 * The stored form of a value that only nodes with the key can read:
 *
 * <pre>
 * ${encrypted:1:1a2b3c4d:wNvHp...}
 *             │ │        └─ Base64 without padding: nonce (12 bytes), AES-256-GCM ciphertext, tag (16 bytes)
 *             │ └─ id of the key
 *             └─ version of this format
 * </pre>
 *
 * It begins like an expression, and {@link PropertyValueRules} rejects those: so no client can have written it.
 *
 * @param encoded is only decoded for decryption: it may be long, and the id of its key is read often
 */
public record EncryptedValue(int keyId, String encoded) {
    private static final String BEGINNING = "${encrypted:";
    private static final String VERSION = "1:";
    private static final int KEY_AT = BEGINNING.length() + VERSION.length();
    private static final int BYTES_AT = KEY_AT + 9;

    /** Stands for a secret that its reader must not get. No key decrypts it. */
    public static final String WITHHELD = new EncryptedValue(0, "withheld").toString();

    public EncryptedValue(int keyId, byte[] bytes) {
        this(keyId, Base64.getEncoder().withoutPadding().encodeToString(bytes));
    }

    /** Whether {@code value} is encrypted, in any version of the format. */
    public static boolean isEncrypted(String value) {
        return value.startsWith(BEGINNING);
    }

    /** Null if it is not encrypted, or if a later version has written it. */
    public static @Nullable EncryptedValue parse(String value) {
        if (!value.startsWith(BEGINNING + VERSION) || value.length() <= BYTES_AT || !value.endsWith("}")) {
            return null;
        }
        try {
            return new EncryptedValue(HexFormat.fromHexDigits(value, KEY_AT, BYTES_AT - 1),
                    value.substring(BYTES_AT, value.length() - 1));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Empty if the text is damaged. */
    public byte[] bytes() {
        try {
            return Base64.getDecoder().decode(encoded);
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    /** The id of a key, as people read it. */
    public static String hex(int keyId) {
        return HexFormat.of().toHexDigits(keyId);
    }

    /** The text to be stored. */
    @Override
    public String toString() {
        return BEGINNING + VERSION + hex(keyId) + ":" + encoded + "}";
    }
}
