package io.quarkiverse.raftconfig.it;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Requests every route of the OpenAPI document without a login, in many spellings of its path. */
public final class PathSpellings {
    private static final String DOCUMENT = "rest/deployment/src/main/resources/"
            + "io/quarkiverse/raftconfig/rest/deployment/openapi.yaml";
    private static final Set<String> REJECTIONS = Set.of("400", "401", "403", "404");
    private static final int PATIENCE_MILLIS = 20_000;
    private static final int FAULTS_MAX = 3;
    /** Each is applied to each segment. */
    private static final List<UnaryOperator<String>> SPELLINGS = List.of(
            segment -> segment + ";",
            segment -> segment + ";x",
            segment -> segment + ";x=1;y=2",
            segment -> segment + "%3Bx",
            segment -> ";x/" + segment,
            segment -> "%" + Integer.toHexString(segment.charAt(0)) + segment.substring(1),
            segment -> "%" + Integer.toHexString(segment.charAt(0)) + segment.substring(1) + ";x",
            segment -> "%2F" + segment,
            segment -> "/" + segment,
            segment -> "/" + segment + ";x",
            segment -> "./" + segment,
            segment -> "x/../" + segment,
            segment -> "x/%2e%2e/" + segment,
            segment -> "x/..;/" + segment,
            segment -> segment + ".",
            segment -> segment.toUpperCase(Locale.ROOT));

    private PathSpellings() {
    }

    /**
     * Returns the first requests that were not rejected, with their status. Each request announces a body and never sends
     * it. So a server that reads the body answers with status 100, or not at all.
     *
     * @param api the path of the API on loopback, such as {@code /raft-config/v1}
     */
    public static List<String> notRejected(int port, String api) throws IOException {
        List<String> faults = new ArrayList<>();
        for (String request : requests(api)) {
            String status = statusOf(port, request);
            if (!REJECTIONS.contains(status) && !isUnknownToTheRouter(port, request, status)) {
                faults.add(request + ": " + status);
            }
            if (faults.size() == FAULTS_MAX) {
                break;
            }
        }
        return faults;
    }

    /** Vert.x answers a write with 405 instead of 404 if the application has a route for all reads, such as its files. */
    private static boolean isUnknownToTheRouter(int port, String request, String status) throws IOException {
        return status.equals("405") && request.contains("/raft-config/")
                && statusOf(port, request.replace("/raft-config/", "/unknown/")).equals(status);
    }

    private static Set<String> requests(String api) throws IOException {
        Set<String> requests = new LinkedHashSet<>();
        String path = "";
        for (String line : Files.readAllLines(document())) {
            if (line.matches("  /\\S+:")) {
                path = api + line.substring(2, line.length() - 1).replaceAll("\\{\\w+}", "a");
            } else if (line.matches("    (get|put|post|patch|delete):")) {
                String method = line.substring(4, line.length() - 1).toUpperCase(Locale.ROOT);
                spellingsOf(path).forEach(spelling -> requests.add(method + " " + spelling));
            }
        }
        if (!requests.contains("PUT " + api + "/properties/a;x")) {
            throw new AssertionError("The routes were not found in " + DOCUMENT);
        }
        return requests;
    }

    private static List<String> spellingsOf(String path) {
        List<String> spellings = new ArrayList<>(List.of(path, path + "/", path.replaceAll("/[^/]+", "$0;x")));
        String[] segments = path.split("/", -1);
        for (int i = 1; i < segments.length; i++) {
            for (UnaryOperator<String> spelling : SPELLINGS) {
                String[] changed = segments.clone();
                changed[i] = spelling.apply(segments[i]);
                spellings.add(String.join("/", changed));
            }
        }
        return spellings;
    }

    private static Path document() {
        for (Path directory = Path.of("").toAbsolutePath(); directory != null; directory = directory.getParent()) {
            if (Files.exists(directory.resolve(DOCUMENT))) {
                return directory.resolve(DOCUMENT);
            }
        }
        throw new AssertionError("The test does not run within the project, so it can't find " + DOCUMENT);
    }

    /** On a plain socket, because HTTP clients correct some spellings. */
    private static String statusOf(int port, String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write((request + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                    + "Content-Length: 100\r\nExpect: 100-continue\r\n\r\n").getBytes(US_ASCII));
            String line = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine();
            return line == null ? "closed without an answer" : line.split(" ", -1)[1];
        } catch (SocketTimeoutException e) {
            return "no answer";
        }
    }
}
