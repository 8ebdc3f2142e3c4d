package io.quarkiverse.raftconfig.reason;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.TrialFailed;

/** The catalogue of reasons, and the exceptions that carry them. {@code PromisesTest} keeps the codes stable. */
class ReasonCodeTest {
    private static final Path OPENAPI = Path
            .of("../rest/deployment/src/main/resources/io/quarkiverse/raftconfig/rest/deployment/openapi.yaml");
    private static final Pattern QUOTED = Pattern.compile("`(\\w+)`");

    @Test
    void theHttpReferenceListsEachCodeWithItsArguments() throws IOException {
        JsonNode schema = new ObjectMapper().valueToTree(new Yaml().load(Files.readString(OPENAPI)))
                .at("/components/schemas/RaftConfigReasonCode");
        List<String> rows = schema.get("description").textValue().lines().toList();

        assertThat(schema.get("enum")).extracting(JsonNode::textValue)
                .containsExactlyElementsOf(Stream.of(ReasonCode.values()).map(ReasonCode::id).toList());
        for (ReasonCode code : ReasonCode.values()) {
            assertThat(rows).as(code.id()).filteredOn(row -> row.startsWith("| `" + code.id() + "` |"))
                    .map(row -> QUOTED.matcher(row.split("\\|", -1)[2]).results().map(it -> it.group(1)).toList())
                    .containsExactly(code.arguments());
        }
        assertThat(ContextArguments.ALL).allMatch(name -> rows.stream().anyMatch(row -> row.startsWith("| `" + name + "` |")));
    }

    @Test
    void noMessageHasAdviceForOneClient() {
        assertThat(ReasonCode.values()).allSatisfy(code -> assertThat(code.template()).doesNotContainPattern(
                "(?<![\\w.-])\\w+=|(GET|PUT|POST|PATCH|DELETE)\\b|If-Match|Content-Type|parameter|curl|WriteOptions| --|console"));
    }

    @Test
    void anArgumentIsNotATemplate() {
        assertThat(ReasonCode.BELONGS_TO_SKIPPED.of("{text}$1", "is missing")).isEqualTo(new CodedReason("belongs-to-skipped",
                Map.of("name", "{text}$1"), "belongs together with {text}$1, which is missing"));
    }

    @Test
    void theJavaApiNamesItsOwnWayOutAndKeepsTheCode() {
        CodedViolation reserved = ReasonCode.NAME_RESERVED.of("a").at("b");
        Refused refused = CodedExceptions.refused(List.of(reserved));
        assertThat(refused).hasMessageEndingWith("use WriteOptions.withAt or withUntil").hasNoCause();
        assertThat(CodedExceptions.violationsOf(refused)).containsExactly(reserved);

        CodedReason unjudged = ReasonCode.TRIAL_UNJUDGED.of("nothing has used the values");
        TrialFailed failed = CodedExceptions.create(unjudged, TrialFailed::new);
        assertThat(failed).hasMessageEndingWith("use WriteOptions.acceptingUnjudged");
        assertThat(CodedExceptions.reasonOf(failed)).isEqualTo(unjudged);
    }

    @Test
    void anExceptionWithoutCodesKeepsItsText() {
        assertThat(CodedExceptions.violationsOf(new Refused(List.of(new Refused.Violation("a", "is wrong")))))
                .containsExactly(new CodedReason("unspecified", Map.of(), "is wrong").at("a"));
        assertThat(CodedExceptions.reasonOf(new TrialFailed("no"))).isNull();
    }
}
