package io.quarkiverse.raftconfig.properties.name;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/**
 * Recognizes the properties that REST clients send as HTTP headers, and checks their values. Only the name counts, so members
 * also recognize those of the applications that follow them.
 */
public final class RestClientHeaderNames {

    /** As in Authorization, Cookie and Ocp-Apim-Subscription-Key. */
    private static final List<String> CREDENTIALS = List.of("auth", "cookie", "key", "token", "secret", "pass", "credential",
            "session", "signature", "jwt");
    /** Besides letters and digits (RFC 9110, section 5.6.2). */
    private static final String IN_NAMES = "!#$%&'*+-.^_`|~";

    private static final String HEADERS = ".headers.";

    private RestClientHeaderNames() {
    }

    /** @param bare as {@link ParsedName#bare} returns it */
    static boolean hasCredentials(String bare) {
        String header = headerOf(bare);
        return header != null && CREDENTIALS.stream().anyMatch(header::contains);
    }

    /** Why no request could have this header; null if one could, or if the property is no header. */
    public static @Nullable CodedReason problem(String name, String value) {
        String header = name.contains("headers.") ? headerOf(ParsedName.of(name).bare()) : null;
        if (header == null) {
            return null;
        } else if (!header.chars().allMatch(c -> Character.isLetterOrDigit(c) || IN_NAMES.indexOf(c) >= 0)) {
            return ReasonCode.INVALID_VALUE.of("must end with the name of an HTTP header: letters, digits and " + IN_NAMES);
        }
        return value.chars().anyMatch(c -> Character.isISOControl(c) && c != '\t') || value.startsWith(" ")
                || value.startsWith("\t")
                        ? ReasonCode.INVALID_VALUE
                                .of("is sent as an HTTP header, so it must be one line that does not begin with a space")
                        : null;
    }

    private static @Nullable String headerOf(String bare) {
        int at = bare.startsWith("quarkus.rest-client.") ? bare.lastIndexOf(HEADERS) : -1;
        return at < 0 ? null : bare.substring(at + HEADERS.length());
    }
}
