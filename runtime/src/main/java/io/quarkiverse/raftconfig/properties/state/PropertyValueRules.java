package io.quarkiverse.raftconfig.properties.state;

import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

/** The rules for property values: any text without an expression. */
public final class PropertyValueRules {
    private PropertyValueRules() {
    }

    /**
     * What is wrong with {@code value}, and what is allowed; null if it is valid. The text does not contain the value.
     * <p>
     * With an expression, anyone who can write a property could read all others, including the application's passwords.
     */
    public static @Nullable String problem(String value) {
        if (EncryptedValue.isEncrypted(value)) {
            return "must not be encrypted by the client. Send the value in clear text";
        } else if (value.contains("${")) {
            return "must not hold an expression: write the text that ${...} stands for";
        }
        return isUnicode(value) ? null : "must be Unicode text, but contains half of a surrogate pair";
    }

    /** Whether {@code text} can be put into UTF-8 and comes out the same. */
    public static boolean isUnicode(String text) {
        return StandardCharsets.UTF_8.newEncoder().canEncode(text);
    }
}
