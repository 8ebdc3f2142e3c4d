package io.quarkiverse.raftconfig.properties.command;

import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** The rules for property values: any text without an expression. */
public final class PropertyValueRules {
    private PropertyValueRules() {
    }

    /**
     * What is wrong with {@code value}, and what is allowed; null if it is valid. The text does not contain the value.
     * <p>
     * With an expression, anyone who can write a property could read all others, including the application's passwords.
     */
    public static @Nullable CodedReason problem(String value) {
        if (EncryptedValue.isEncrypted(value)) {
            return ReasonCode.VALUE_ENCRYPTED.of();
        } else if (value.contains("${")) {
            return ReasonCode.VALUE_HAS_EXPRESSION.of();
        }
        return isUnicode(value) ? null : ReasonCode.NOT_UNICODE.of();
    }

    /** Whether {@code text} can be put into UTF-8 and comes out the same. */
    public static boolean isUnicode(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8).equals(text);
    }
}
