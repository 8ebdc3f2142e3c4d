package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage.ROOT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** An empty Quarkus project with Quarkus REST, to which a reader has added what the README shows, and a test. */
final class NewProject {
    private static final String IMPORTS = """
            import jakarta.validation.constraints.Max;
            import jakarta.ws.rs.GET;
            import jakarta.ws.rs.Path;
            import org.eclipse.microprofile.config.inject.ConfigProperty;
            """;
    private static final String TEST = """
            import static io.restassured.RestAssured.get;
            import static org.junit.jupiter.api.Assertions.*;
            import io.quarkiverse.raftconfig.*;

            @io.quarkus.test.junit.QuarkusTest
            class PriceTest {
                @jakarta.inject.Inject
                ConfigStore store;

                @org.junit.jupiter.api.Test
                void aFieldChangesAndAWrongValueIsRejected() {
                    assertEquals("200 EUR", get("/price").asString().strip());
                    store.put("shop.discount-percent", "20", WriteOptions.DEFAULTS.awaitingBeans());
                    assertThrows(Refused.class, () -> store.put("shop.discount-percent", "150"));
                    assertEquals("160 EUR", get("/price").asString().strip());
                }
            }
            """;

    private NewProject() {
    }

    /**
     * @param artifact replaces the one in the README
     * @param properties its whole {@code application.properties}
     */
    static Path write(Path directory, String artifact, String properties) throws IOException {
        List<String> excerpts = Tutorial.read("README.md").excerpts();
        String dependency = excerpts.get(0).replace("quarkus-raft-config-embedded", artifact);
        // The POM of the sample, without its profile and with only this dependency of the extension.
        write(directory.resolve("pom.xml"), Files.readString(ROOT.resolve("examples/orders/pom.xml"))
                .replaceAll("(?s)<profiles>.*</profiles>|<dependency>\\s*<groupId>io.quarkiverse.*?</dependency>", "")
                .replace("<artifactId>orders<", "<artifactId>shop<")
                .replace("\n    <dependencies>\n", "<dependencies>" + dependency));
        write(directory.resolve("src/main/java/shop/PriceResource.java"), "package shop;\n" + IMPORTS + excerpts.get(1));
        write(directory.resolve("src/test/java/shop/PriceTest.java"), "package shop;\n" + TEST);
        write(directory.resolve("src/main/resources/application.properties"), properties);
        write(directory.resolve(".mvn/wrapper/maven-wrapper.properties"),
                Files.readString(ROOT.resolve(".mvn/wrapper/maven-wrapper.properties")));
        Files.copy(ROOT.resolve("mvnw"), directory.resolve("mvnw"), StandardCopyOption.COPY_ATTRIBUTES);
        return directory;
    }

    private static void write(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }
}
