package io.quarkiverse.raftconfig.rest.webhooks;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.security.KeyStore;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.net.ssl.SSLException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.api.HttpProxy;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;

/**
 * Posts events as <a href="https://www.standardwebhooks.com">Standard Webhooks</a> specifies. It calls only allowed hosts,
 * follows no redirect, and reads no body of a response. No thread waits for an endpoint. Thread-safe.
 */
public final class HttpWebhookSender implements WebhookSender {

    private static final String DISABLED_SCHEMES_PROPERTY = "jdk.http.auth.tunneling.disabledSchemes";

    private final AllowedHosts hosts;
    private final SecretEncryption encryption;
    private final Map<String, String> environment;
    private final Supplier<@Nullable KeyStore> privateAuthorities;
    /** Created for the first event, because it starts a thread. */
    private @Nullable HttpClient client;
    private @Nullable KeyStore authoritiesOfClient;

    /**
     * @param environment the variables of this process, which may name a proxy
     * @param privateAuthorities are trusted besides those of the JVM. It returns another object after they were reloaded
     */
    public HttpWebhookSender(AllowedHosts hosts, SecretEncryption encryption, Map<String, String> environment,
            Supplier<@Nullable KeyStore> privateAuthorities) {
        this.hosts = hosts;
        this.encryption = encryption;
        this.environment = withUpperCase(environment);
        this.privateAuthorities = privateAuthorities;
        // By default, Java sends a proxy no password for a tunnel. It reads this when it creates its first client.
        if (!hosts.isEmpty() && System.getProperty(DISABLED_SCHEMES_PROPERTY) == null
                && Stream.of("https_proxy", "HTTPS_PROXY").anyMatch(it -> environment.getOrDefault(it, "").contains("@"))) {
            System.setProperty(DISABLED_SCHEMES_PROPERTY, "");
        }
    }

    /** Unlike the command, the store reads {@code HTTP_PROXY} too. An update must not let webhooks bypass that proxy. */
    static Map<String, String> withUpperCase(Map<String, String> environment) {
        Map<String, String> both = new HashMap<>(environment);
        both.putIfAbsent("http_proxy", environment.getOrDefault("HTTP_PROXY", ""));
        return both;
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
        HttpProxy proxy;
        try {
            proxy = HttpProxy.of(secret.url(), environment);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(new DeliveryResult(DeliveryResult.PROXY_INVALID, now));
        }
        byte[] body = webhook.format().body(event);
        HttpRequest.Builder request = HttpRequest.newBuilder(secret.url()).timeout(timeout)
                .header("Content-Type", "application/json")
                .header("User-Agent", "quarkus-raft-config")
                .header("webhook-id", event.id())
                .header("webhook-timestamp", String.valueOf(now.getEpochSecond()))
                .header("webhook-signature", secret.sign(event.id(), now.getEpochSecond(), body))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        // The client passes this header only to the proxy, and not through its tunnel.
        Optional.ofNullable(proxy).map(HttpProxy::authorization).ifPresent(it -> request.header("Proxy-Authorization", it));
        boolean usesProxy = HttpProxy.select(secret.url(), environment).type() == Proxy.Type.HTTP;
        // With a stream, the response is complete when its headers are there, even if its body never ends.
        return CompletableFuture.completedFuture(client())
                .thenCompose(it -> it.sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream()))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .handle((response, failure) -> failure == null ? result(response, now)
                        : new DeliveryResult(error(failure, usesProxy), now));
    }

    private synchronized HttpClient client() {
        KeyStore authorities = privateAuthorities.get();
        if (client == null || !Objects.equals(authorities, authoritiesOfClient)) {
            client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).followRedirects(HttpClient.Redirect.NEVER)
                    .sslContext(TrustedAuthorities.context(authorities)).proxy(new Proxies()).build();
            authoritiesOfClient = authorities;
        }
        return client;
    }

    private static DeliveryResult result(HttpResponse<InputStream> response, Instant at) {
        // If a proxy answers the request for a tunnel with 407, there is no body.
        if (response.body() != null) {
            try {
                response.body().close();
            } catch (IOException e) {
                // Only the status counts.
            }
        }
        return new DeliveryResult(String.valueOf(response.statusCode()), at,
                response.headers().firstValue("Retry-After").map(it -> retryAfter(it, at)).filter(it -> !it.isNegative())
                        .orElse(Duration.ZERO));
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
    private static String error(Throwable failure, boolean usesProxy) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof HttpTimeoutException || cause instanceof TimeoutException) {
                return DeliveryResult.TIMEOUT;
            } else if (cause instanceof SSLException) {
                return DeliveryResult.TLS_FAILED;
            } else if (usesProxy && (cause instanceof ConnectException || isRefusedTunnel(cause))) {
                return DeliveryResult.PROXY_FAILED;
            }
        }
        return DeliveryResult.UNREACHABLE;
    }

    /** The client has no exception of its own for this. */
    private static boolean isRefusedTunnel(Throwable failure) {
        return String.valueOf(failure.getMessage()).startsWith("Tunnel failed");
    }

    private final class Proxies extends ProxySelector {
        @Override
        public List<Proxy> select(URI target) {
            return List.of(HttpProxy.select(target, environment));
        }

        @Override
        public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
            // The result of the request shows that.
        }
    }
}
