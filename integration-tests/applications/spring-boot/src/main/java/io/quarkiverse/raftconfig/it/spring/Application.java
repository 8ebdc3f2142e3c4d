package io.quarkiverse.raftconfig.it.spring;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

import com.sun.net.httpserver.HttpServer;

import tools.jackson.databind.json.JsonMapper;

/** Shows what it has read, as JSON. The path {@code /at-start} has one value as it was before any refresh. */
@SpringBootApplication
public class Application {
    public static void main(String[] arguments) {
        SpringApplication.run(Application.class, arguments);
    }

    @Bean
    HttpServer server(Orders orders, @Value("${server.port}") int port) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", exchange -> {
            // A copy, because the bean itself is a proxy or is bound again meanwhile.
            byte[] json = JsonMapper.shared().writeValueAsBytes(
                    Map.of("texts", orders.getTexts(), "fees", orders.getFees(), "tags", orders.getTags()));
            exchange.sendResponseHeaders(200, json.length);
            exchange.getResponseBody().write(json);
            exchange.close();
        });
        byte[] atStart = String.valueOf(orders.getTexts().get("state")).getBytes(StandardCharsets.UTF_8);
        server.createContext("/at-start", exchange -> {
            exchange.sendResponseHeaders(200, atStart.length);
            exchange.getResponseBody().write(atStart);
            exchange.close();
        });
        server.start();
        return server;
    }
}
