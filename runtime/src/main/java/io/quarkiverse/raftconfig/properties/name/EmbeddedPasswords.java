package io.quarkiverse.raftconfig.properties.name;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the passwords in URLs and connection strings. The time grows only with the length of the value. */
public final class EmbeddedPasswords {

    private static final String REPLACEMENT = "secret";
    /** What comes before a password that goes on to the last {@code @}. */
    private static final Pattern USER = Pattern.compile("""
            //[^/:?;,\\[]{0,256}+:(?!\\d{1,5}(?:[/?]|[;,][^@=/]{0,256}+[=/]))  # a user, unless a port follows
            | (?:https?|nats)://(?=[^/:@?\\#\\s]{16,256}+@)                    # a token in place of a user
            | :(?:thin|oci8?):[^/:@]{1,256}+/                                # Oracle
            | ^[^/:@\\s]{1,256}+:(?=.{1,256}?@(?:tcp|unix)\\()                 # MySQL for Go
            """, Pattern.COMMENTS);
    /** {@code ?password=x}, {@code ;PWD={x}}, {@code host=db password=x}, and MongoDB's {@code AWS_SESSION_TOKEN:x}. */
    private static final Pattern PARAMETER = Pattern.compile("(?i)([?&;:,(=]\\s{0,5}+[\\w.-]{0,40}"
            + "(?:password\\d?|passwd|pwd|secret|token|key)\\s{0,5}=|(?:^|\\s)(?:password|pwd)=|_TOKEN:)"
            + "(?:\\{[^}]{0,256}+}|[^&;)]*+)");

    private EmbeddedPasswords() {
    }

    public static boolean areIn(String value) {
        return startAfterUser(value) >= 0 || (mayHaveParameter(value) && PARAMETER.matcher(value).find());
    }

    /** Spares most values the pattern. */
    private static boolean mayHaveParameter(String value) {
        return value.indexOf('=') >= 0 || value.indexOf('_') >= 0;
    }

    /** The same value with one word in place of each password. A parser accepts it if it accepts the rest. */
    public static String replaced(String value) {
        int start = startAfterUser(value);
        String rest = start < 0 ? value : value.substring(0, start) + REPLACEMENT + value.substring(value.lastIndexOf('@'));
        return PARAMETER.matcher(rest).replaceAll("$1" + REPLACEMENT);
    }

    /** The index of the password between a user and a host; -1 if there is none. */
    private static int startAfterUser(String value) {
        int host = value.lastIndexOf('@');
        if (host < 0) {
            return -1;
        }
        Matcher user = USER.matcher(value);
        return user.find() && user.end() < host ? user.end() : -1;
    }
}
