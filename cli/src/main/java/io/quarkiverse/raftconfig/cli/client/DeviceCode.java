package io.quarkiverse.raftconfig.cli.client;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.api.problems.ProblemView;

/**
 * A code of the device flow (RFC 8628), from its request until a person has confirmed it. It always has PKCE (RFC 7636): some
 * providers require that, and the others must ignore it (RFC 8628, section 3.1).
 */
final class DeviceCode {
    private static final long DEFAULT_INTERVAL_SECONDS = 5;
    private static final long DEFAULT_LIFE_SECONDS = 600;
    private static final long FAILURE_PAUSE_SECONDS_MAX = 30;
    private static final int VERIFIER_BYTES = 32;

    private final IdentityProvider provider;
    private final String tokenEndpoint;
    private final String clientId;
    private final String verifier = newVerifier();
    private final Json code;

    /**
     * Asks the provider for a code.
     *
     * @param offer the store's login settings
     * @param endpoints from the discovery of the provider
     */
    DeviceCode(IdentityProvider provider, ProblemView.Login offer, Json endpoints) throws HttpTransport.NotDelivered {
        this.provider = provider;
        this.tokenEndpoint = endpoints.text("token_endpoint");
        this.clientId = offer.clientId();
        Map<String, String> form = new HashMap<>(Map.of("client_id", clientId, "scope",
                String.join(" ", offer.scopes()), "code_challenge",
                challenge(verifier), "code_challenge_method", "S256"));
        if (offer.audience() != null) {
            form.put("audience", offer.audience());
        }
        this.code = provider.post(endpoints.text("device_authorization_endpoint"), form);
        if (!code.has("device_code")) {
            throw rejected(code, "The client " + clientId + " must be public, and allow the device flow. "
                    + "Also check quarkus.raft-config.login.scopes and quarkus.raft-config.login.audience of the store.");
        }
    }

    String userCode() {
        return code.text("user_code");
    }

    /** Where the person confirms the code. Some providers have kept {@code verification_url} from a draft of the RFC. */
    String address() {
        return Stream.of("verification_uri_complete", "verification_uri", "verification_url").map(code::text)
                .filter(it -> !it.isEmpty()).findFirst()
                .orElseThrow(() -> new CommandFailure(ExitCode.REJECTED,
                        "The identity provider has sent a code, but no address at which to confirm it.",
                        "Check quarkus.raft-config.login.issuer of the store."));
    }

    /**
     * Polls until the code is confirmed, rejected or expired (section 3.5). The person may be in the middle of their login, so
     * a failed request only makes the next one wait longer.
     *
     * @param onOutage gets the cause of the first failed request in a row
     * @throws HttpTransport.NotDelivered if the last request before the expiry has failed
     */
    Json awaitTokens(Consumer<String> onOutage) throws HttpTransport.NotDelivered {
        long intervalSeconds = Math.max(1, code.number("interval", DEFAULT_INTERVAL_SECONDS));
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(code.number("expires_in", DEFAULT_LIFE_SECONDS));
        long pauseSeconds = intervalSeconds;
        HttpTransport.NotDelivered outage = null;
        while (System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(pauseSeconds));
            try {
                Json answer = provider.post(tokenEndpoint, Map.of("grant_type", "urn:ietf:params:oauth:grant-type:device_code",
                        "client_id", clientId, "device_code", code.text("device_code"), "code_verifier", verifier));
                if (answer.has("access_token")) {
                    return answer;
                } else if (answer.text("error").equals("slow_down")) {
                    intervalSeconds += DEFAULT_INTERVAL_SECONDS;
                } else if (!answer.text("error").equals("authorization_pending")) {
                    throw rejected(answer, "Run the command again, and confirm the code.");
                }
                outage = null;
                pauseSeconds = intervalSeconds;
            } catch (HttpTransport.NotDelivered e) {
                if (outage == null) {
                    onOutage.accept(String.valueOf(e.getMessage()));
                }
                outage = e;
                pauseSeconds = Math.max(intervalSeconds, Math.min(2 * pauseSeconds, FAILURE_PAUSE_SECONDS_MAX));
            }
        }
        if (outage != null) {
            throw outage;
        }
        throw new CommandFailure(ExitCode.REJECTED, "The code has expired. Run the command again, and confirm the new code.");
    }

    private static CommandFailure rejected(Json answer, String wayOut) {
        return new CommandFailure(ExitCode.REJECTED, "The identity provider has rejected the login: "
                + answer.text(answer.has("error_description") ? "error_description" : "error"), wayOut);
    }

    private static String newVerifier() {
        byte[] random = new byte[VERIFIER_BYTES];
        new SecureRandom().nextBytes(random);
        return base64(random);
    }

    private static String challenge(String verifier) {
        try {
            return base64(MessageDigest.getInstance("SHA-256").digest(verifier.getBytes(StandardCharsets.US_ASCII)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java has SHA-256", e);
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
