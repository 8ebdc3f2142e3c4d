package io.quarkiverse.raftconfig.rest.webhooks;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The URL of a webhook, and the key with which its events are signed. Anyone with the URL of a chat can post to it, so both
 * are secret.
 *
 * @param signingKey as the libraries of Standard Webhooks take it
 */
record WebhookSecret(String signingKey, URI url) {

    private static final String KEY_PREFIX = "whsec_";
    private static final int KEY_BYTES = 32;
    private static final String ALGORITHM = "HmacSHA256";

    static WebhookSecret create(URI url, SecureRandom random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return new WebhookSecret(KEY_PREFIX + Base64.getEncoder().encodeToString(key), url);
    }

    /** The reverse of {@link #text}. */
    static WebhookSecret parse(String text) {
        String[] parts = text.split(" ", 2);
        return new WebhookSecret(parts[0], URI.create(parts[1]));
    }

    /** Part of the format. */
    String text() {
        return signingKey + " " + url;
    }

    /** The header {@code webhook-signature}. */
    String sign(String id, long epochSeconds, byte[] body) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(signingKey.substring(KEY_PREFIX.length())), ALGORITHM));
            mac.update((id + "." + epochSeconds + ".").getBytes(StandardCharsets.UTF_8));
            return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return AllowedHosts.originOf(url);
    }
}
