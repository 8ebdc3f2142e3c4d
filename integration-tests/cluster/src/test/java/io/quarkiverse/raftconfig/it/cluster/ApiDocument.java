package io.quarkiverse.raftconfig.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;

import io.restassured.filter.Filter;
import io.restassured.response.Response;

/** The OpenAPI document of the HTTP API, and what clients have met of it. */
final class ApiDocument {
    static final String BASE = "/raft-config/v1";

    private static final Path FILE = Path
            .of("../../rest/deployment/src/main/resources/io/quarkiverse/raftconfig/rest/deployment/openapi.yaml");
    private static final String TYPE = "urn:raft-config:problem:";
    /** In the description of an answer, for each problem that it may be. */
    private static final Pattern PROBLEM = Pattern.compile("`([a-z-]+)`: ");

    private final JsonNode document;
    /** By verb and path, such as {@code GET /properties/{name}}: by status, which problems there may be, or none. */
    private final SortedMap<String, SortedMap<Integer, Set<String>>> operations = new TreeMap<>();
    /** By replica, which operations succeeded. */
    private final SortedMap<String, Set<String>> done = new TreeMap<>();
    private final Set<String> problems = new TreeSet<>();
    private final Set<String> undocumented = new TreeSet<>();

    private ApiDocument(JsonNode document) {
        this.document = document;
        for (Map.Entry<String, JsonNode> path : document.get("paths").properties()) {
            for (Map.Entry<String, JsonNode> verb : path.getValue().properties()) {
                SortedMap<Integer, Set<String>> answers = new TreeMap<>();
                verb.getValue().get("responses").properties()
                        .forEach(it -> answers.put(Integer.valueOf(it.getKey()), problemsOf(it.getValue())));
                operations.put(verb.getKey().toUpperCase(java.util.Locale.ROOT) + " " + path.getKey(), answers);
            }
        }
    }

    static ApiDocument read() {
        try {
            return new ApiDocument(new ObjectMapper(new YAMLFactory()).readTree(FILE.toFile()));
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + FILE, e);
        }
    }

    /** Such as <code>GET /properties/{name}</code>. */
    Set<String> operations() {
        return operations.keySet();
    }

    private Set<String> problemsOf(JsonNode answer) {
        JsonNode described = answer.has("$ref") ? document.at(answer.get("$ref").textValue().substring(1)) : answer;
        return described.path("content").has("application/problem+json")
                ? PROBLEM.matcher(described.get("description").textValue()).results().map(it -> it.group(1))
                        .collect(Collectors.toCollection(TreeSet::new))
                : Set.of();
    }

    /** @param asked notes what is met there */
    Filter noting(String asked) {
        return (request, specification, context) -> {
            Response response = context.next(request, specification);
            met(asked, request.getMethod() + " " + URI.create(request.getURI()).getRawPath().substring(BASE.length()),
                    response);
            return response;
        };
    }

    private void met(String asked, String call, Response response) {
        int status = response.statusCode();
        String problem = response.contentType().startsWith("application/problem+json")
                ? response.jsonPath().getString("type").substring(TYPE.length())
                : "";
        String operation = operations.keySet().stream()
                .filter(it -> call.matches(it.replaceAll("\\{\\w+}", "[^/]+"))).findFirst().orElse("");
        Set<String> possible = operations.getOrDefault(operation, new TreeMap<>(Map.of(405, Set.of("method-not-allowed"))))
                .get(status);
        if (possible == null || !(possible.isEmpty() ? problem.isEmpty() : possible.contains(problem))) {
            undocumented.add(call + ": " + status + " " + problem);
        }
        if (status < 300) {
            done.computeIfAbsent(asked, it -> new TreeSet<>()).add(operation);
        }
        problems.add(problem);
    }

    /** Each operation has succeeded at each of {@code asked}, each problem was met, and nothing else was. */
    void assertAllMet(String... asked) {
        assertThat(undocumented).as("what the document does not have").isEmpty();
        // Callers of an open API have no names, so they can't propose anything: see ApprovalsTest.
        Set<String> possible = new TreeSet<>(operations.keySet());
        possible.removeAll(Set.of("DELETE /proposals/{revision}", "POST /proposals/{revision}/approval"));
        for (String it : asked) {
            assertThat(done.get(it)).as("what was done by " + it).isEqualTo(possible);
        }
        Set<String> documented = new TreeSet<>(Set.of(""));
        document.at("/components/schemas/RaftConfigProblem/properties/type/enum")
                .forEach(it -> documented.add(it.asText().substring(TYPE.length())));
        // It should not happen.
        documented.remove("internal-error");
        // An open API rejects no caller: the module "secured" tests these responses.
        documented.remove("unauthorized");
        documented.remove("forbidden");
        documented.remove("authentication-unavailable");
        assertThat(problems).isEqualTo(documented);
    }
}
