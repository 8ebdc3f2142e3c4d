package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The tokens that {@code raft-config login} has got for one store, in a file that only the user can read. They are sent only to
 * the addresses of that store, and to the provider that has issued them.
 */
final class SavedLogin {
    /** An access token is renewed a little early, so that it does not expire on its way. */
    private static final long MARGIN_MILLIS = 5_000;
    private static final long USUAL_LIFE_SECONDS = 60;

    private final Path file;
    private Json content;

    private SavedLogin(Path file, Json content) {
        this.file = file;
        this.content = content;
    }

    /**
     * @param endpoints from the discovery of the provider
     * @param tokens its response
     */
    static void create(StoreSettings store, String clientId, Json endpoints, Json tokens) {
        new SavedLogin(store.loginFile(),
                Json.EMPTY.with("addresses", store.addresses()).with("clientId", clientId)
                        .with("tokenEndpoint", endpoints.at("token_endpoint"))
                        .with("revocationEndpoint", endpoints.at("revocation_endpoint")))
                .save(tokens);
    }

    /** Null if the user has not logged in at all addresses of the store. */
    static @Nullable SavedLogin find(StoreSettings store) {
        SavedLogin saved = read(store.loginFile());
        return saved != null && saved.content.texts("addresses").containsAll(store.addresses()) ? saved : null;
    }

    /** Null if the file does not exist. */
    static @Nullable SavedLogin read(Path file) {
        try {
            return Files.exists(file)
                    ? new SavedLogin(file, Json.parseOrMissing(BoundedInput.read(file, BoundedInput.SETTINGS_BYTES_MAX)))
                    : null;
        } catch (IOException e) {
            throw CommandFailure.ofFile("read", file, e);
        }
    }

    String accessToken() {
        return content.text("accessToken");
    }

    boolean hasExpired() {
        return System.currentTimeMillis() > content.number("expiresAtMillis", 0) - MARGIN_MILLIS;
    }

    /** Gets a new access token. Returns false if the provider has ended the session. */
    boolean refresh(IdentityProvider provider) throws HttpTransport.NotDelivered {
        if (!content.has("refreshToken")) {
            return false;
        }
        Json tokens = provider.post(content.text("tokenEndpoint"), Map.of("grant_type", "refresh_token", "client_id",
                content.text("clientId"), "refresh_token", content.text("refreshToken")));
        if (tokens.has("access_token")) {
            save(tokens);
        }
        return tokens.has("access_token");
    }

    /** Returns false if the provider has not revoked the refresh token (RFC 7009). */
    boolean revoke(IdentityProvider provider) throws HttpTransport.NotDelivered {
        return !content.has("refreshToken") || (content.has("revocationEndpoint")
                && !provider.post(content.text("revocationEndpoint"), Map.of("client_id", content.text("clientId"), "token",
                        content.text("refreshToken"), "token_type_hint", "refresh_token")).has("error"));
    }

    /** Another run may read the file at the same time, so it is replaced as a whole. */
    private void save(Json tokens) {
        content = content.with("accessToken", tokens.at("access_token"))
                .with("expiresAtMillis", System.currentTimeMillis() + 1000 * tokens.number("expires_in", USUAL_LIFE_SECONDS))
                .with("refreshToken", tokens.has("refresh_token") ? tokens.at("refresh_token") : content.at("refreshToken"));
        try {
            // Only its owner can read a temporary file.
            Path next = Files.createTempFile(Files.createDirectories(Objects.requireNonNull(file.getParent())), "login", null);
            Files.writeString(next, content.toString());
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw CommandFailure.ofFile("write", file, e);
        }
    }
}
