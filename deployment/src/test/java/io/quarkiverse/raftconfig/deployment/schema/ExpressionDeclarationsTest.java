package io.quarkiverse.raftconfig.deployment.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import jakarta.inject.Named;
import jakarta.validation.constraints.Size;

import org.jboss.jandex.Index;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkus.scheduler.Scheduled;
import io.smallrye.config.PropertiesConfigSource;

/** Which properties an application reads by expressions alone. */
class ExpressionDeclarationsTest {
    @Test
    void inItsAnnotations() throws IOException {
        List<PropertyDeclaration> declarations = ExpressionDeclarations.ofAnnotations(Index.of(Jobs.class), false);

        assertThat(declarations).extracting(PropertyDeclaration::name).containsExactlyInAnyOrder("job.every", "job.cron",
                "job.delay",
                "job.standard", "job.path");
        assertThat(declarations).filteredOn(it -> it.name().equals("job.every")).first()
                .satisfies(it -> assertThat(it.declaredBy()).isEqualTo(Jobs.class.getName() + "#repeated()"))
                .satisfies(it -> assertThat(it.effect()).isEqualTo(ChangeEffect.RESTART));
    }

    @Test
    void inItsConfiguration() {
        List<PropertyDeclaration> declarations = ExpressionDeclarations.ofConfiguration(List.of(
                new PropertiesConfigSource(Map.of("%prod.quarkus.http.port", "${shop.port:8080}", "banner", "${shop.banner}!",
                        "price", "\\${shop.price}", "key", "${aes-gcm-nopadding::x}"), "application.properties", 250),
                new PropertiesConfigSource(Map.of("a", "${build.only}"), "Build system", 100),
                new PropertiesConfigSource(Map.of("a", "${default.only}"), "defaults", Integer.MIN_VALUE)),
                "banner"::equals);

        // then what is read live leads to what is live
        assertThat(declarations).extracting(it -> it.name() + " " + it.effect() + " " + it.declaredBy())
                .containsExactlyInAnyOrder("shop.port restart configuration#%prod.quarkus.http.port",
                        "shop.banner live configuration#banner");
    }

    @Named("${job.path}-{id}")
    static class Jobs {
        @Size(message = "${validatedValue} is too long")
        String name = "";

        @Scheduled(every = "${job.every}")
        @Scheduled(cron = "{job.cron}", delayed = "${job.delay:${job.standard}}")
        void repeated() {
        }
    }
}
