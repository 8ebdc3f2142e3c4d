package io.quarkiverse.raftconfig.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

import io.restassured.RestAssured;

/** A client that reads only the first byte of the response. */
public final class SlowReader implements AutoCloseable {
    private final Socket socket = new Socket();

    /** @param path below {@code /raft-config/v1/} */
    public void ask(String path) throws IOException {
        // A small receive buffer.
        socket.setReceiveBufferSize(16 << 10);
        socket.connect(new InetSocketAddress("localhost", RestAssured.port));
        String request = "GET /raft-config/v1/" + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        assertThat((char) socket.getInputStream().read()).isEqualTo('H');
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
