package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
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
 */
record HttpProxy(String variable, URI uri) {
    /** As in curl. */
    private static final int USUAL_PORT = 1080;
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final Pattern NETWORK = Pattern.compile("(" + IPV4 + ")/(\\d|[12]\\d|3[012])");

    /** Null if no variable names one for {@code target}. This machine is always reached without a proxy. */
    static @Nullable HttpProxy of(URI target, Map<String, String> environment) {
        // A CGI program gets the header Proxy as HTTP_PROXY, so curl ignores that variable.
        List<String> variables = "https".equals(target.getScheme()) ? List.of("https_proxy", "HTTPS_PROXY")
                : List.of("http_proxy");
        String variable = variables.stream().filter(it -> !environment.getOrDefault(it, "").isBlank()).findFirst().orElse(null);
        String host = hostOf(target);
        String exceptions = environment
                .getOrDefault(environment.getOrDefault("no_proxy", "").isBlank() ? "NO_PROXY" : "no_proxy", "");
        if (variable == null || isLoopback(target) || Stream.of(exceptions.toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .anyMatch(it -> matches(it, host, target.getPort()))) {
            return null;
        }
        return new HttpProxy(variable, parse(variable, environment.getOrDefault(variable, "").strip()));
    }

    static boolean isLoopback(URI target) {
        String host = hostOf(target);
        return host.equals("localhost") || host.equals("::1") || (host.startsWith("127.") && IPV4.matcher(host).matches());
    }

    /** {@link URI#getHost} is null for a name with an underscore. */
    private static String hostOf(URI uri) {
        return String.valueOf(uri.getRawAuthority()).replaceAll(".*@|:\\d*$|[\\[\\]]", "").toLowerCase(Locale.ROOT);
    }

    private static boolean matches(String exception, String host, int port) {
        Matcher network = NETWORK.matcher(exception);
        if (network.matches()) {
            int hostBits = Integer.SIZE - Integer.parseInt(network.group(3));
            return IPV4.matcher(host).matches() && number(host) >> hostBits == number(network.group(1)) >> hostBits;
        }
        String domain = exception.replaceAll("^\\*?\\.|:" + port + "$|[\\[\\]]", "");
        return exception.equals("*") || host.equals(domain) || (!domain.isEmpty() && host.endsWith("." + domain));
    }

    private static long number(String address) {
        return Stream.of(address.split("\\.")).mapToLong(Long::parseLong).reduce(0, (high, low) -> high << Byte.SIZE | low);
    }

    /** An error never repeats the value, which may have a password. */
    private static URI parse(String variable, String value) {
        CommandFailure invalid = CommandFailure.usage("The variable " + variable + " must have the form http://HOST:PORT or "
                + "http://USER:PASSWORD@HOST:PORT. To connect without a proxy, add the store to no_proxy.");
        try {
            URI uri = new URI(value.contains("://") ? value : "http://" + value);
            if (!"http".equals(uri.getScheme()) || uri.getHost() == null || uri.getPort() > 65535) {
                throw invalid;
            }
            return uri;
        } catch (URISyntaxException e) {
            throw invalid;
        }
    }

    HttpURLConnection open(URI target) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) target.toURL()
                .openConnection(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(uri.getHost(), port())));
        String login = uri.getUserInfo();
        if (login != null && "https".equals(target.getScheme())) {
            connection.setAuthenticator(new ProxyLogin(login));
        } else if (login != null) {
            connection.setRequestProperty("Proxy-Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
        }
        return connection;
    }

    private int port() {
        return uri.getPort() < 0 ? USUAL_PORT : uri.getPort();
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "the proxy " + uri.getHost() + ":" + port() + " of " + variable;
    }

    /** Answers the proxy once, and never the store. */
    private static final class ProxyLogin extends Authenticator {
        private final String[] userAndPassword;
        private boolean hasAnswered;

        ProxyLogin(String login) {
            this.userAndPassword = (login.contains(":") ? login : login + ":").split(":", 2);
        }

        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            if (getRequestorType() != RequestorType.PROXY || hasAnswered) {
                return null;
            }
            hasAnswered = true;
            return new PasswordAuthentication(userAndPassword[0], userAndPassword[1].toCharArray());
        }
    }
}
