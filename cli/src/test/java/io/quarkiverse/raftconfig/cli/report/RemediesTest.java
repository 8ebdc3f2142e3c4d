package io.quarkiverse.raftconfig.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

/** The command depends on no other module, so the compiler can't tell whether a store sends its codes. */
class RemediesTest {
    private static final Path OPENAPI = Path
            .of("../rest/deployment/src/main/resources/io/quarkiverse/raftconfig/rest/deployment/openapi.yaml");

    @Test
    void eachCodeIsInTheCatalogueOfTheApi() throws IOException {
        String values = schemaOfCodes().replaceFirst("(?s).*\n {6}enum:", "");

        assertThat(List.of(values.split("[^a-z-]+"))).containsAll(Remedies.BY_CODE.keySet());
    }

    @Test
    void eachArgumentIsAlwaysSentWithItsCode() throws IOException {
        List<String> catalogue = schemaOfCodes().lines().toList();

        Remedies.BY_CODE.forEach((code, sentences) -> Pattern.compile("\\{(\\w+)}").matcher(sentences.toString()).results()
                .forEach(argument -> assertThat(catalogue).as("%s of %s", argument.group(), code)
                        .anyMatch(row -> row.contains("| `" + code + "` |") && row.contains("`" + argument.group(1) + "`"))));
    }

    private static String schemaOfCodes() throws IOException {
        String document = Files.readString(OPENAPI);
        return document.substring(document.indexOf("\n    RaftConfigReasonCode:") + 1).split("\n {4}\\w", 2)[0];
    }
}
