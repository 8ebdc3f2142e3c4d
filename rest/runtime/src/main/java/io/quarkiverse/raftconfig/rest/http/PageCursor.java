package io.quarkiverse.raftconfig.rest.http;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

import org.jspecify.annotations.Nullable;

/**
 * Where the next page of a list begins. Opaque to clients.
 *
 * @param revision that all pages of the list show
 * @param after the last name of the previous page
 */
public record PageCursor(long revision, String after) {
    /** The cursor in {@code text}. Adds a violation if it is invalid. */
    static @Nullable PageCursor read(@Nullable String text, RequestChecks checks) {
        if (text == null) {
            return null;
        }
        try {
            String decoded = new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
            int colon = decoded.indexOf(':');
            if (colon > 0 && Character.isDigit(decoded.charAt(0))) {
                return new PageCursor(Long.parseLong(decoded.substring(0, colon)), decoded.substring(colon + 1));
            }
        } catch (IllegalArgumentException e) {
            // Not Base64, or not a number: a violation is added below.
        }
        checks.addViolation("after", "must be the next of a previous page");
        return null;
    }

    @Override
    public String toString() {
        return Base64.getUrlEncoder().withoutPadding()
                .encodeToString((revision + ":" + after).getBytes(StandardCharsets.UTF_8));
    }
}
