package io.quarkiverse.raftconfig.rest.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** Clients read names and values as they are stored. {@code OtherApplicationsIT} asks a real Spring Boot too. */
class ClientDialectTest {
    private static final List<String> PIECES = List.of("$", "$", "${", "{", "}", "\\", "a", ":", "\"", " ");

    @Test
    void quarkusReadsRandomTextsAsTheyAreStored() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            // given a text with parts of expressions
            String stored = IntStream.range(0, 1 + random.nextInt(10))
                    .mapToObj(it -> PIECES.get(random.nextInt(PIECES.size()))).collect(Collectors.joining());

            // when the configuration of Quarkus gets the text from a source, then it returns the stored one
            SmallRyeConfig config = new SmallRyeConfigBuilder().addDefaultInterceptors()
                    .withSources(new PropertiesConfigSource(Map.of("x", ClientDialect.QUARKUS.value(stored)), "spring", 450))
                    .build();
            assertThat(config.getConfigValue("x").getValue()).as(stored).isEqualTo(stored);
        }
    }

    @Test
    void springReplacesNoExpression() {
        assertThat(ClientDialect.SPRING.value("${a${b}} for $5, $$ or \\$")).isEqualTo("\\${a\\${b}} for $5, $$ or \\$");
    }

    @Test
    void keysForSpringAreInBrackets() {
        Map.of("fees.card", "fees.card",
                "fees.\"a.b\"", "fees[a.b]",
                "fees.\"a.b/c\"[0].\"d\".max-size", "fees[a.b/c][0][d].max-size",
                "fees.a/b.c d", "fees[a/b][c d]",
                "fees[registry.url].x", "fees[registry.url].x",
                "client/url.x", "client/url.x",
                "\"a.b\".c", "[a.b].c").forEach((stored, sent) -> {
                    assertThat(ClientDialect.SPRING.name(stored)).isEqualTo(sent);
                    assertThat(ClientDialect.QUARKUS.name(stored)).isEqualTo(stored);
                });
    }
}
