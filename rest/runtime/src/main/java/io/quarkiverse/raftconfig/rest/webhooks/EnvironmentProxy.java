package io.quarkiverse.raftconfig.rest.webhooks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the proxy by the variables {@code https_proxy}, {@code http_proxy} and {@code no_proxy}, which the JDK ignores.
 * Without them, the JDK's system properties apply, such as {@code https.proxyHost}.
 */
final class EnvironmentProxy extends ProxySelector {

    /** The JDK does not send a login to the proxy of an HTTPS request, so that part is ignored. */
    private static final Pattern ADDRESS = Pattern
            .compile("(?:http://)?(?:.*@)?([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?/?");

    private final Map<String, String> environment;

    EnvironmentProxy(Map<String, String> environment) {
        this.environment = environment;
    }

    /** @throws IllegalArgumentException if the variable names no HTTP proxy. The request then fails, and does not bypass it */
    @Override
    public List<Proxy> select(URI target) {
        String proxy = variable(target.getScheme().toLowerCase(Locale.ROOT) + "_proxy");
        if (proxy.isEmpty()) {
            ProxySelector ofJdk = ProxySelector.getDefault();
            return ofJdk == null ? List.of(Proxy.NO_PROXY) : ofJdk.select(target);
        } else if (isException(target.getHost().toLowerCase(Locale.ROOT))) {
            return List.of(Proxy.NO_PROXY);
        }
        Matcher address = ADDRESS.matcher(proxy);
        if (!address.matches()) {
            throw new IllegalArgumentException("a proxy must have the form http://HOST:PORT");
        }
        return List.of(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(address.group(1),
                address.group(2) == null ? 80 : Integer.parseInt(address.group(2)))));
    }

    private boolean isException(String host) {
        return Stream.of(("localhost,127.0.0.1,[::1]," + variable("no_proxy")).toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .map(it -> it.replaceFirst("^\\*?\\.", ""))
                .anyMatch(it -> it.equals("*") || host.equals(it) || host.endsWith("." + it));
    }

    private String variable(String name) {
        return environment.getOrDefault(name, environment.getOrDefault(name.toUpperCase(Locale.ROOT), "")).strip();
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
        // The webhook shows that it was unreachable.
    }
}
