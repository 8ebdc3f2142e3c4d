package io.quarkiverse.raftconfig.cli.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

/**
 * A server-sent event of a watch or a trial.
 *
 * @param id empty if it has none
 */
public record ServerSentEvent(String id, String name, Json data) {

    /** Null at the end of the stream. The store sends the data of an event in one line. */
    static @Nullable ServerSentEvent read(BufferedReader stream) throws IOException {
        String id = "";
        String name = "";
        String data = "";
        for (String line = stream.readLine(); line != null; line = stream.readLine()) {
            String value = line.substring(line.indexOf(':') + 1).strip();
            if (line.startsWith("id:")) {
                id = value;
            } else if (line.startsWith("event:")) {
                name = value;
            } else if (line.startsWith("data:")) {
                data = value;
            } else if (line.isEmpty() && !data.isEmpty()) {
                return new ServerSentEvent(id, name, Json.parse(data.getBytes(StandardCharsets.UTF_8)));
            }
        }
        return null;
    }
}
