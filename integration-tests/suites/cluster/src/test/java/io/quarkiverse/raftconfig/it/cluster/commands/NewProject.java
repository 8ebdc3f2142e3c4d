package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage.ROOT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;

import org.jspecify.annotations.Nullable;

/** An empty Quarkus project with Quarkus REST, to which a reader has added what the README shows, and a test. */
final class NewProject {
    /** The version of Quarkus for the project, or null for that of the sample. With another one, it has no Dev UI. */
    static final @Nullable String OTHER_QUARKUS = System.getProperty("tutorials.quarkus");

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

    /**
     * Excludes the artifacts of Quarkus 3.40 that we could not resolve, and takes the properties of the platform from the
     * version of the sample.
     */
    private static final String UNRESOLVED = """
            <dependency>
                <groupId>io.quarkus</groupId><artifactId>quarkus-bom-quarkus-platform-properties</artifactId>
                <version>${sample-quarkus.version}</version><type>properties</type>
            </dependency>
            """ + without("quarkus-rest", "quarkus-rest-kotlin") + without("quarkus-vertx-http", "quarkus-devui")
            + without("quarkus-rest-jackson", "quarkus-rest-data-hibernate-json-types");

    private static String without(String artifact, String excluded) {
        return """
                <dependency>
                    <groupId>io.quarkus</groupId><artifactId>%s</artifactId><version>${quarkus.version}</version>
                    <exclusions><exclusion><groupId>io.quarkus</groupId><artifactId>%s</artifactId></exclusion></exclusions>
                </dependency>
                """.formatted(artifact, excluded);
    }

    private NewProject() {
    }

    /**
     * @param artifact replaces the one in the README
     * @param properties its whole {@code application.properties}
     */
    static Path write(Path directory, String artifact, String properties) throws IOException {
        List<String> excerpts = Tutorial.read("README.md").excerpts();
        String dependency = excerpts.get(0).replace("quarkus-raft-config-embedded", artifact);
        writeBuild(directory, "shop", dependency);
        write(directory.resolve("src/main/java/shop/PriceResource.java"), "package shop;\n" + IMPORTS + excerpts.get(1));
        write(directory.resolve("src/test/java/shop/PriceTest.java"), "package shop;\n" + TEST);
        write(directory.resolve("src/main/resources/application.properties"), properties);
        return directory;
    }

    /** The wrapper of Maven, and the POM of the sample with other {@code dependencies} in place of those of the extension. */
    static void writeBuild(Path directory, String name, String dependencies) throws IOException {
        write(directory.resolve("pom.xml"), withChosenQuarkus(Files.readString(ROOT.resolve("examples/orders/pom.xml")))
                .replaceAll("(?s)<profiles>.*</profiles>|<dependency>\\s*<groupId>io.quarkiverse.*?</dependency>", "")
                .replace("<artifactId>orders<", "<artifactId>" + name + "<")
                .replace("\n    <dependencies>\n", "<dependencies>" + dependencies));
        write(directory.resolve(".mvn/wrapper/maven-wrapper.properties"),
                Files.readString(ROOT.resolve(".mvn/wrapper/maven-wrapper.properties")));
        Files.copy(ROOT.resolve("mvnw"), directory.resolve("mvnw"), StandardCopyOption.COPY_ATTRIBUTES,
                StandardCopyOption.REPLACE_EXISTING);
    }

    private static String withChosenQuarkus(String pom) {
        String version = OTHER_QUARKUS;
        return version == null ? pom
                : pom.replaceFirst("<quarkus.version>(.*)</quarkus.version>", """
                        <quarkus.version>%s</quarkus.version>
                        <sample-quarkus.version>$1</sample-quarkus.version>
                        <quarkus.bootstrap.misaligned-platform-imports>warn</quarkus.bootstrap.misaligned-platform-imports>"""
                        .formatted(version))
                        .replaceFirst("<dependencyManagement>\\s*<dependencies>", "$0" + Matcher.quoteReplacement(UNRESOLVED));
    }

    static void write(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }
}
