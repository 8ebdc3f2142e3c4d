package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/** Sends requests to an OpenID Connect provider. */
record IdentityProvider(Connections connections) {
    /** The provider may have a public certificate although the store has a private one. */
    static IdentityProvider of(StoreSettings settings, Duration timeout) {
        return new IdentityProvider(new Connections(timeout,
                settings.caFile().map(it -> TrustedCertificates.trusting(it, true)).orElse(null), settings.environment()));
    }

    /** The addresses of its endpoints. */
    Json discover(String issuer) throws HttpTransport.NotDelivered {
        return send(issuer.replaceFirst("/+$", "") + "/.well-known/openid-configuration", null);
    }

    /** A rejection is returned too, with the field {@code error} (RFC 6749, section 5.2). */
    Json post(String endpoint, Map<String, String> form) throws HttpTransport.NotDelivered {
        return send(endpoint, form.entrySet().stream()
                .map(it -> it.getKey() + "=" + URLEncoder.encode(it.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&")));
    }

    private Json send(String url, @Nullable String form) throws HttpTransport.NotDelivered {
        URI target = secure(url);
        try {
            HttpURLConnection connection = connections.open(target);
            connection.setRequestProperty("Accept", "application/json");
            if (form != null) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(form.getBytes(StandardCharsets.UTF_8));
            }
            return read(connection);
        } catch (IOException e) {
            throw new HttpTransport.NotDelivered("the identity provider does not answer at " + connections.describe(url) + ": "
                    + (e instanceof UnknownHostException ? "unknown host" : e.getMessage()));
        }
    }

    private static Json read(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream stream = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] body = stream == null ? new byte[0] : BoundedInput.read(stream, BoundedInput.SETTINGS_BYTES_MAX);
            Json json = Json.parseOrMissing(body);
            // A rate limit says nothing about the login, so it must not look like its end.
            boolean isRejection = status == 429 ? json.text("error").equals("slow_down")
                    : status / 100 == 4 && json.has("error");
            if (status / 100 != 2 && !isRejection) {
                throw new IOException("HTTP status " + status);
            } else if (List.of("temporarily_unavailable", "server_error").contains(json.text("error"))) {
                throw new IOException(json.text("error"));
            }
            return json;
        }
    }

    private static URI secure(String url) {
        CommandFailure insecure = new CommandFailure(ExitCode.REJECTED, "The identity provider has the address " + url
                + ", which is not an https URL. Correct quarkus.raft-config.login.issuer of the store, or the provider.");
        try {
            URI uri = new URI(url);
            if (!Connections.isPrivate(uri)) {
                throw insecure;
            }
            return uri;
        } catch (URISyntaxException e) {
            throw insecure;
        }
    }
}
