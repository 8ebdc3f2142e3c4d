package io.quarkiverse.raftconfig.cli.client;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

/**
 * One request with a large body, on a socket of its own. Another thread writes the body while the caller waits for the
 * response, because a store may reject a request before its end, and close the connection soon after. The HTTP clients of Java
 * lose that response, and have no timeout for a receiver that stops reading.
 */
final class Upload implements AutoCloseable {
    private static final int PART_BYTES = 16 << 10;
    private static final long ABANDONED = -1;

    private final Connections connections;
    private final Body body;
    private final Socket tcp = new Socket();
    /** The bytes of the body that the writing thread has begun to send. */
    private final AtomicLong begun = new AtomicLong();
    /** With TLS, this is on top of {@link #tcp}. */
    private Socket socket = tcp;
    private String head = "";
    private volatile @Nullable IOException fileFailure;

    Upload(Connections connections, Body body) {
        this.connections = connections;
        this.body = body;
    }

    /** Sends nothing of the request yet. */
    void connect(String method, URI target, Map<String, String> headers) throws IOException {
        // Unlike URI, this class knows the host of a name with an underscore.
        URL url = target.toURL();
        int port = url.getPort() < 0 ? url.getDefaultPort() : url.getPort();
        String host = url.getPort() < 0 ? url.getHost() : url.getHost() + ":" + port;
        InetSocketAddress proxy = connections.proxyAddress(target);
        tcp.connect(proxy == null ? new InetSocketAddress(url.getHost(), port)
                : new InetSocketAddress(proxy.getHostString(), proxy.getPort()), connections.connectMillis());
        tcp.setSoTimeout((int) connections.timeout().toMillis());

        Map<String, String> all = new LinkedHashMap<>(headers);
        all.put("Content-Length", String.valueOf(body.length()));
        all.put("Connection", "close");
        String path = url.getFile();
        if (url.getProtocol().equals("https")) {
            if (proxy != null) {
                openTunnel(url.getHost() + ":" + port, connections.proxyLogin(target));
            }
            socket = connections.secure(tcp, url.getHost().replaceAll("[\\[\\]]", ""), port);
        } else if (proxy != null) {
            all.putAll(connections.proxyLogin(target));
            path = "http://" + host + path;
        }
        head = head(method, path, host, all);
    }

    private void openTunnel(String authority, Map<String, String> login) throws IOException {
        tcp.getOutputStream().write(head("CONNECT", authority, authority, login).getBytes(StandardCharsets.UTF_8));
        int status = RawResponse.read(tcp.getInputStream()).status();
        if (status != HttpURLConnection.HTTP_OK) {
            throw new IOException("the proxy has rejected the tunnel with HTTP status " + status);
        }
    }

    private static String head(String method, String path, String host, Map<String, String> headers) {
        StringBuilder head = new StringBuilder(method + " " + path + " HTTP/1.1\r\nHost: " + host + "\r\n");
        // Some firewalls reject a request without this header, which Java adds to the other requests.
        head.append("User-Agent: Java/").append(System.getProperty("java.version")).append("\r\n");
        headers.forEach((name, value) -> head.append(name).append(": ").append(value.replaceAll("[\r\n]", " ")).append("\r\n"));
        return head.append("\r\n").toString();
    }

    /**
     * Returns as soon as a response begins.
     *
     * @param responseMillis how long the receiver may be silent once it has the whole request
     * @throws HttpTransport.CutOff if there is no response, and the receiver can't get the whole request
     */
    RawResponse send(int responseMillis) throws IOException {
        InputStream in = new BufferedInputStream(socket.getInputStream());
        Thread writer = new Thread(this::write, "upload");
        writer.setDaemon(true);
        writer.start();
        try {
            awaitResponseOrLastPart(in);
        } catch (IOException e) {
            if (fileFailure != null) {
                throw CommandFailure.ofFile("read", String.valueOf(body.origin()), fileFailure);
            } else if (begun.getAndSet(ABANDONED) == body.length()) {
                throw e;
            }
            throw new HttpTransport.CutOff(e instanceof SocketTimeoutException);
        }
        socket.setSoTimeout(responseMillis);
        return RawResponse.read(in);
    }

    /** Waits for as long as the upload makes progress within each timeout of the socket. */
    private void awaitResponseOrLastPart(InputStream in) throws IOException {
        in.mark(1);
        for (long seen = 0; seen < body.length(); seen = begun.get()) {
            try {
                if (in.read() < 0) {
                    throw new EOFException("it closed the connection without a response");
                }
                in.reset();
                return;
            } catch (SocketTimeoutException e) {
                if (begun.get() == seen) {
                    throw e;
                }
            }
        }
    }

    private void write() {
        try (InputStream content = body.content().open()) {
            boolean isOpen = tryToWrite(head.getBytes(StandardCharsets.UTF_8));
            for (long start = 0; isOpen && start < body.length(); start += PART_BYTES) {
                int length = (int) Math.min(PART_BYTES, body.length() - start);
                byte[] part = content.readNBytes(length);
                if (part.length < length) {
                    throw new EOFException("it became shorter while it was sent");
                }
                isOpen = begun.compareAndSet(start, start + length) && tryToWrite(part);
            }
        } catch (IOException e) {
            fileFailure = e;
            close();
        }
    }

    /** The caller of {@link #send} notices a broken connection by itself, after any response that has arrived. */
    private boolean tryToWrite(byte[] bytes) {
        try {
            OutputStream out = socket.getOutputStream();
            out.write(bytes);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** This also ends the writing thread. Closing the socket of TLS would wait for that thread. */
    @Override
    public void close() {
        try {
            tcp.close();
        } catch (IOException e) {
            // Nothing more is read or written.
        }
    }
}
