package io.quarkiverse.raftconfig.api;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The proxy that the variables {@code https_proxy}, {@code http_proxy} and {@code no_proxy} choose, as they do for curl.
 *
 * @param variable that has named it
 * @param login the user, a colon and the password; null for none
 */
public record HttpProxy(String variable, String host, int port, @Nullable String login) {

    /** As in curl. */
    private static final int DEFAULT_PORT = 1080;
    /** [http://][USER:PASSWORD@]HOST[:PORT][/PATH] */
    private static final Pattern ADDRESS = Pattern
            .compile("(?i)(?:http://|(?!\\w+://))(?:(.*)@)?([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?(?:/.*)?");
    /** Four decimal numbers up to 255. */
    private static final Pattern IPV4 = Pattern.compile("(?:(?:25[0-5]|(?:2[0-4]|1\\d|[1-9])?\\d)(?:\\.(?!$)|$)){4}");
    private static final Pattern NETWORK = Pattern.compile("([^/]+)/(\\d{1,3})");
    private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})+");

    /**
     * Null if no variable names one for {@code target}. This machine is always reached without a proxy.
     *
     * @throws IllegalArgumentException if the variable is invalid. The message omits its value, which may have a password
     */
    public static @Nullable HttpProxy of(URI target, Map<String, String> environment) {
        String variable = variableFor(target, environment);
        if (variable == null || isLoopback(target) || isInNoProxy(target, environment)) {
            return null;
        }
        Matcher address = ADDRESS.matcher(environment.getOrDefault(variable, "").strip());
        int port = !address.matches() ? 0 : address.group(3) == null ? DEFAULT_PORT : Integer.parseInt(address.group(3));
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException(
                    "The variable " + variable + " must have the form http://HOST:PORT or http://USER:PASSWORD@HOST:PORT");
        }
        return new HttpProxy(variable, address.group(2), port, address.group(1) == null ? null : decoded(address.group(1)));
    }

    /** As {@link #of}. If the variable is not set, the system properties decide, such as {@code https.proxyHost}. */
    public static Proxy select(URI target, Map<String, String> environment) {
        HttpProxy proxy = of(target, environment);
        if (proxy != null) {
            return new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host, proxy.port));
        }
        ProxySelector ofJdk = ProxySelector.getDefault();
        return ofJdk == null || variableFor(target, environment) != null ? Proxy.NO_PROXY
                : ofJdk.select(target).stream().findFirst().orElse(Proxy.NO_PROXY);
    }

    public static boolean isLoopback(URI target) {
        String host = hostOf(target);
        return host.equals("localhost") || host.equals("::1") || (host.startsWith("127.") && IPV4.matcher(host).matches());
    }

    /** A CGI program gets the header Proxy as HTTP_PROXY, so curl ignores that variable. */
    private static @Nullable String variableFor(URI target, Map<String, String> environment) {
        return isSecure(target) ? firstSet(environment, "https_proxy", "HTTPS_PROXY") : firstSet(environment, "http_proxy");
    }

    private static @Nullable String firstSet(Map<String, String> environment, String... variables) {
        return Stream.of(variables).filter(it -> !environment.getOrDefault(it, "").isBlank()).findFirst().orElse(null);
    }

    private static boolean isSecure(URI target) {
        return "https".equalsIgnoreCase(target.getScheme());
    }

    /** {@link URI#getHost} is null for a name with an underscore. */
    private static String hostOf(URI uri) {
        return String.valueOf(uri.getRawAuthority()).replaceAll(".*@|:\\d*$|[\\[\\]]", "").toLowerCase(Locale.ROOT);
    }

    private static boolean isInNoProxy(URI target, Map<String, String> environment) {
        String variable = firstSet(environment, "no_proxy", "NO_PROXY");
        int port = target.getPort() >= 0 ? target.getPort() : isSecure(target) ? 443 : 80;
        return variable != null && Stream.of(environment.getOrDefault(variable, "").toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .anyMatch(it -> matches(it, hostOf(target), port));
    }

    private static boolean matches(String entry, String host, int port) {
        Matcher network = NETWORK.matcher(entry);
        if (network.matches()) {
            byte[] first = address(network.group(1));
            byte[] wanted = address(host);
            int hostBits = first.length * Byte.SIZE - Integer.parseInt(network.group(2));
            return first.length > 0 && wanted.length == first.length && hostBits >= 0
                    && new BigInteger(1, first).xor(new BigInteger(1, wanted)).bitLength() <= hostBits;
        }
        String domain = entry.replaceAll("^\\*?\\.|:" + port + "$|[\\[\\]]", "");
        return entry.equals("*") || host.equals(domain) || (!domain.isEmpty() && host.endsWith("." + domain));
    }

    /** Empty unless {@code text} is an IP address. It never looks up a name. */
    private static byte[] address(String text) {
        try {
            return IPV4.matcher(text).matches() ? InetAddress.getByName(text).getAddress()
                    : text.contains(":") ? InetAddress.getByName("[" + text + "]").getAddress() : new byte[0];
        } catch (UnknownHostException e) {
            return new byte[0];
        }
    }

    /** Decodes only %XX. A plus sign and a single percent sign stay. */
    private static String decoded(String login) {
        return ESCAPES.matcher(login.contains(":") ? login : login + ":")
                .replaceAll(it -> Matcher.quoteReplacement(URLDecoder.decode(it.group(), StandardCharsets.UTF_8)));
    }

    /** The header {@code Proxy-Authorization}; null without a login. */
    @Nullable
    public String authorization() {
        return login == null ? null : "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "the proxy " + host + ":" + port + " of " + variable;
    }
}
