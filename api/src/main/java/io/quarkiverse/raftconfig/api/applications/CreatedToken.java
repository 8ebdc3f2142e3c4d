package io.quarkiverse.raftconfig.api.applications;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.Inline;

/** The only response that has the token itself. */
public record CreatedToken(
        @Inline TokenView stored,
        String token,
        @Nullable String follow,
        List<String> sharedSecrets) {

    /** Leaves out what must not get into a log. */
    @Override
    public String toString() {
        return "CreatedToken";
    }
}
