package io.quarkiverse.raftconfig.rest.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.eclipse.microprofile.openapi.models.Components;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.tags.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;

import io.quarkiverse.raftconfig.rest.ApiOperations;
import io.quarkiverse.raftconfig.rest.docs.Curl;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.openapi.api.SmallRyeOpenAPI;

/** The OpenAPI document matches the API. */
class ApiDocumentTest {
    private static final Path PROBLEMS = Path.of("../runtime/src/main/java/io/quarkiverse/raftconfig/rest/http/Problem.java");
    private static final String PROBLEM_TYPE = "urn:raft-config:problem:";

    private final OpenAPI document = ApiDocument.read();

    @Test
    void listsThePathsAndMethodsOfTheApi() {
        SortedSet<String> documented = new TreeSet<>();
        document.getPaths().getPathItems().forEach(
                (path, item) -> item.getOperations().keySet().forEach(verb -> documented.add(verb + " " + path)));

        // If you change one, change the other too.
        assertThat(documented).isEqualTo(ApiOperations.all(""));
    }

    @Test
    void listsTheProblemsOfTheApi() throws IOException {
        // given the problem types in the code
        Set<String> told = matches("new Problem\\(\\d+, \"([a-z-]+)\"|violated\\(\\d+, \"([a-z-]+)\"",
                Files.readString(PROBLEMS)).map(it -> it.group(1) == null ? it.group(2) : it.group(1))
                .collect(Collectors.toCollection(TreeSet::new));

        // when they are compared with the document
        Schema problem = Objects.requireNonNull(document.getComponents().getSchemas().get("RaftConfigProblem"));
        Set<Object> types = new TreeSet<>(Objects.requireNonNull(problem.getProperties().get("type")).getEnumeration());

        // then they are the same
        assertThat(types).isEqualTo(told.stream().map(it -> PROBLEM_TYPE + it).collect(Collectors.toSet()));
    }

    @Test
    void hasNoMissingOrUnusedComponents() {
        // given the components in the document
        SortedSet<String> there = new TreeSet<>();
        Components components = document.getComponents();
        components.getParameters().keySet().forEach(it -> there.add("parameters/" + it));
        components.getHeaders().keySet().forEach(it -> there.add("headers/" + it));
        components.getResponses().keySet().forEach(it -> there.add("responses/" + it));
        components.getSchemas().keySet().forEach(it -> there.add("schemas/" + it));

        // when they are compared with the references
        String whole = SmallRyeOpenAPI.builder().withConfig(new SmallRyeConfigBuilder().build()).enableModelReader(false)
                .enableStandardStaticFiles(false).enableAnnotationScan(false).enableStandardFilter(false)
                .withInitialModel(document).build().toJSON();
        SortedSet<String> used = matches("\"#/components/(\\w+/\\w+)\"", whole).map(it -> it.group(1))
                .collect(Collectors.toCollection(TreeSet::new));

        // then they are the same
        assertThat(there).isEqualTo(used);
    }

    /** A second entry would replace the first one. */
    @Test
    void hasNoDuplicateKeys() throws IOException {
        var strict = new ObjectMapper(new YAMLFactory()).enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
        assertThat(strict.readTree(text()).get("paths")).isNotEmpty();
    }

    @Test
    void usesItsOwnPrefixForAllNames() {
        forEachOperation(it -> assertThat(it.getOperationId()).startsWith("raftConfig"));
        Components components = document.getComponents();
        assertThat(components.getParameters().keySet()).allMatch(it -> it.startsWith("RaftConfig"));
        assertThat(components.getHeaders().keySet()).allMatch(it -> it.startsWith("RaftConfig"));
        assertThat(components.getResponses().keySet()).allMatch(it -> it.startsWith("RaftConfig"));
        assertThat(components.getSchemas().keySet()).allMatch(it -> it.startsWith("RaftConfig"));
        assertThat(document.getTags()).extracting(Tag::getName).allMatch(it -> it.startsWith("Raft Config: "));
    }

    @Test
    void describesEachOperation() {
        Set<String> tags = document.getTags().stream().map(Tag::getName).collect(Collectors.toSet());
        Set<String> ids = new TreeSet<>();
        forEachOperation(operation -> {
            assertThat(ids.add(operation.getOperationId())).as(operation.getOperationId() + " is there once").isTrue();
            assertThat(operation.getSummary()).as(operation.getOperationId()).isNotBlank();
            assertThat(tags).as(operation.getOperationId()).containsAll(operation.getTags());
            assertThat(operation.getTags()).as(operation.getOperationId()).hasSize(1);
            assertThat(operation.getResponses().getAPIResponses().keySet()).as(operation.getOperationId())
                    .anyMatch(it -> it.startsWith("2"));
        });
    }

    @Test
    void hasWorkingSampleCommands() {
        document.getPaths().getPathItems().forEach((path, item) -> item.getOperations().forEach((verb, operation) -> {
            // given the sample commands of an operation
            List<Curl> commands = commands(operation);
            assertThat(commands).as(operation.getOperationId()).isNotEmpty();

            for (Curl command : commands) {
                // then they call this operation, with a supported type of body
                assertThat(command.verb()).as(command.url()).isEqualTo(verb.toString());
                assertThat(command.url()).matches(Pattern.quote("$API") + path.replaceAll("\\{\\w+}", "[^/?]+") + "(\\?.*)?");
                if (operation.getRequestBody() != null) {
                    assertThat(operation.getRequestBody().getContent().getMediaTypes().keySet()).as(command.url())
                            .contains(command.headers().get("Content-Type"));
                }
            }
        }));
    }

    private static List<Curl> commands(Operation operation) {
        Object samples = operation.getExtensions().get("x-codeSamples");
        return samples instanceof List<?> list
                ? list.stream().flatMap(it -> Curl.all(String.valueOf(((Map<?, ?>) it).get("source"))).stream()).toList()
                : List.of();
    }

    private void forEachOperation(Consumer<Operation> check) {
        document.getPaths().getPathItems().values().forEach(it -> it.getOperations().values().forEach(check));
    }

    private static Stream<MatchResult> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results();
    }

    private static String text() throws IOException {
        try (InputStream file = ApiDocument.file()) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
