package io.quarkiverse.raftconfig.it.cluster.api;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;

/**
 * A tinyproxy on loopback that needs a login, and allows only some hosts.
 * <p>
 * Clients reach this machine without a proxy, so the hosts need other names, and tinyproxy has no table of names. But it can
 * pass a request on by its host: a plain one to its server, and a tunnel to a gateway in this class.
 */
final class CompanyProxy implements AutoCloseable {
    static final String PASSWORD = "canary-of-the-proxy";

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final int port = Ports.free();
    private final Map<String, Integer> secureHosts;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ServerSocket gateway = new ServerSocket(0, 0, LOOPBACK);
    private final Process process;

    /** Each map has the ports on loopback of the allowed hosts. */
    CompanyProxy(Path directory, Map<String, Integer> secureHosts, Map<String, Integer> plainHosts) throws IOException {
        this.secureHosts = secureHosts;
        Files.createDirectories(directory);
        Files.write(directory.resolve("allowed"),
                Stream.concat(secureHosts.keySet().stream(), plainHosts.keySet().stream()).toList());
        Files.writeString(directory.resolve("tinyproxy.conf"), """
                Listen 127.0.0.1
                Port %s
                Timeout 600
                BasicAuth store %s
                Filter "allowed"
                FilterDefaultDeny Yes
                Upstream http 127.0.0.1:%s
                """.formatted(port, PASSWORD, gateway.getLocalPort()) + plainHosts.entrySet().stream()
                .map(it -> "Upstream http 127.0.0.1:" + it.getValue() + " \"" + it.getKey() + "\"\n")
                .collect(Collectors.joining()));
        process = new Shell(directory).start("exec tinyproxy -d -c tinyproxy.conf", directory.resolve("tinyproxy.log"));
        threads.execute(this::accept);
        soon().ignoreExceptions().untilAsserted(() -> new Socket(LOOPBACK, port).close());
    }

    String urlWithoutLogin() {
        return "http://127.0.0.1:" + port;
    }

    String url() {
        return "http://store:" + PASSWORD + "@127.0.0.1:" + port;
    }

    private void accept() {
        try {
            while (true) {
                Socket proxy = gateway.accept();
                threads.execute(() -> tunnel(proxy));
            }
        } catch (IOException e) {
            // The gateway was closed.
        }
    }

    private void tunnel(Socket proxy) {
        try (proxy; Socket server = new Socket(LOOPBACK, Objects.requireNonNull(secureHosts.get(hostOfRequest(proxy))))) {
            proxy.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            threads.execute(() -> copy(server, proxy));
            copy(proxy, server);
        } catch (IOException e) {
            // The client sees that.
        }
    }

    /** Reads the head of a request such as {@code CONNECT chat.test:443 HTTP/1.1}, and nothing after it. */
    private static String hostOfRequest(Socket proxy) throws IOException {
        InputStream in = proxy.getInputStream();
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the request has no end");
            }
            head.append((char) next);
        }
        return head.substring("CONNECT ".length(), head.indexOf(":"));
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // The other direction has ended.
        }
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        gateway.close();
        threads.shutdownNow();
    }
}
