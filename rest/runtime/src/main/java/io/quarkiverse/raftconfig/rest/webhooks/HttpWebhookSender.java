package io.quarkiverse.raftconfig.rest.webhooks;

import java.io.IOException;
import java.io.InputStream;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import javax.net.ssl.SSLException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.rest.http.Json;

/**
 * Posts events as <a href="https://www.standardwebhooks.com">Standard Webhooks</a> specifies. It calls only allowed hosts,
 * follows no redirect, and reads no body of a response. No thread waits for an endpoint. Thread-safe.
 */
public final class HttpWebhookSender implements WebhookSender {

    private final AllowedHosts hosts;
    private final SecretEncryption encryption;
    private final ProxySelector proxies;
    /** Created for the first event, because it starts a thread. */
    private @Nullable HttpClient client;

    /** @param environment the variables of this process, which may name a proxy */
    public HttpWebhookSender(AllowedHosts hosts, SecretEncryption encryption, Map<String, String> environment) {
        this.hosts = hosts;
        this.encryption = encryption;
        this.proxies = new EnvironmentProxy(environment);
    }

    @Override
    public CompletionStage<DeliveryResult> send(Webhook webhook, WebhookEvent event, Duration timeout) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        Property clear = encryption.clear(webhook.stored().secret());
        WebhookSecret secret = clear == null ? null : WebhookSecret.parse(clear.value());
        if (secret == null || !hosts.allow(secret.url())) {
            return CompletableFuture.completedFuture(
                    new DeliveryResult(secret == null ? DeliveryResult.KEY_MISSING : DeliveryResult.HOST_NOT_ALLOWED, now));
        }
        byte[] body = Json.bytes(webhook.format().body(event));
        HttpRequest request = HttpRequest.newBuilder(secret.url()).timeout(timeout)
                .header("Content-Type", "application/json")
                .header("User-Agent", "quarkus-raft-config")
                .header("webhook-id", event.id())
                .header("webhook-timestamp", String.valueOf(now.getEpochSecond()))
                .header("webhook-signature", secret.sign(event.id(), now.getEpochSecond(), body))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body)).build();
        // With a stream, the response is complete when its headers are there, even if its body never ends.
        return CompletableFuture.completedFuture(request)
                .thenCompose(it -> client().sendAsync(it, HttpResponse.BodyHandlers.ofInputStream()))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .handle((response, failure) -> failure == null ? result(response, now)
                        : new DeliveryResult(error(failure), now));
    }

    private synchronized HttpClient client() {
        if (client == null) {
            client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).followRedirects(HttpClient.Redirect.NEVER)
                    .proxy(proxies).build();
        }
        return client;
    }

    private static DeliveryResult result(HttpResponse<InputStream> response, Instant at) {
        try {
            response.body().close();
        } catch (IOException e) {
            // Only the status counts.
        }
        return new DeliveryResult(String.valueOf(response.statusCode()), at,
                response.headers().firstValue("Retry-After").map(it -> retryAfter(it, at)).orElse(Duration.ZERO));
    }

    /** @param header has seconds or a date */
    private static Duration retryAfter(String header, Instant now) {
        try {
            return header.matches("\\d{1,9}") ? Duration.ofSeconds(Long.parseLong(header))
                    : Duration.between(now, ZonedDateTime.parse(header, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant());
        } catch (DateTimeException e) {
            return Duration.ZERO;
        }
    }

    /** Not the message of the exception, which may have the URL, or bytes of the response. */
    private static String error(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof HttpTimeoutException || cause instanceof TimeoutException) {
                return DeliveryResult.TIMEOUT;
            } else if (cause instanceof SSLException) {
                return DeliveryResult.TLS_FAILED;
            }
        }
        return DeliveryResult.UNREACHABLE;
    }
}
