package io.quarkiverse.raftconfig.it.cluster.commands;

import static java.util.concurrent.TimeUnit.MINUTES;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Does what the page of the extension does in the Dev UI of a service without the HTTP API. */
final class DevUi {
    private DevUi() {
    }

    /** Returns the response, as JSON. */
    static String put(String port, String name, String value) throws Exception {
        CompletableFuture<String> response = new CompletableFuture<>();
        WebSocket socket = HttpClient.newHttpClient().newWebSocketBuilder()
                .buildAsync(URI.create("ws://localhost:" + port + "/q/dev-ui/json-rpc-ws"), new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean isLast) {
                        if (text.toString().contains("\"changed\"")) {
                            response.complete(text.toString());
                        }
                        from.request(1);
                        return CompletableFuture.completedFuture(null);
                    }
                }).get(1, MINUTES);
        try {
            socket.sendText(
                    """
                            {"jsonrpc": "2.0", "id": 1, "method": "quarkus-raft-config-core_put", "params": {"name": "%s", "value": "%s"}}
                            """
                            .formatted(name, value),
                    true).get(1, MINUTES);
            return response.get(1, MINUTES);
        } finally {
            socket.abort();
        }
    }
}
