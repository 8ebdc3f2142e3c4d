package io.quarkiverse.raftconfig.rest.docs;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/** Parses the curl commands of the documentation. */
public record Curl(String verb, String url, Map<String, String> headers, @Nullable String body) {

    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");

    /** Finds the curl commands in a shell script. */
    public static List<Curl> all(String shell) {
        return shell.replaceAll("\\\\\n\\s*", "").lines().filter(it -> it.startsWith("curl ")).map(Curl::of).toList();
    }

    private static Curl of(String command) {
        List<String> words = new ArrayList<>();
        WORD.matcher(command).results().forEach(it -> words.add(
                it.group(1) != null ? it.group(1) : it.group(2) != null ? it.group(2) : it.group(3)));
        String verb = null;
        String url = null;
        String body = null;
        Map<String, String> headers = new LinkedHashMap<>();
        for (int i = 1; i < words.size(); i++) {
            switch (words.get(i)) {
                case "-X" -> verb = words.get(++i);
                case "-d", "--data-binary" -> body = words.get(++i);
                case "-H" -> {
                    String[] header = words.get(++i).split(": ", 2);
                    headers.put(header[0], header[1]);
                }
                case "-i", "-fOJ", "-N" -> {
                    // Options for the output only.
                }
                default -> {
                    if (url != null || words.get(i).startsWith("-")) {
                        throw new IllegalArgumentException("unexpected: " + words.get(i) + " in " + command);
                    }
                    url = words.get(i);
                }
            }
        }
        if (url == null) {
            throw new IllegalArgumentException("no URL in " + command);
        }
        return new Curl(verb != null ? verb : body == null ? "GET" : "POST", url, headers, body);
    }

    /** @param server replaces {@code http://localhost:8080} */
    HttpResponse<String> play(String server) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url.replace("http://localhost:8080", server)));
        headers.forEach(request::header);
        return HttpClient.newHttpClient().send(request.method(verb, body == null ? HttpRequest.BodyPublishers.noBody()
                : HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
    }
}
