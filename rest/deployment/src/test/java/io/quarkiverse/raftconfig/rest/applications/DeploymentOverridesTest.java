package io.quarkiverse.raftconfig.rest.applications;

import static io.quarkiverse.raftconfig.rest.imports.Imports.IMPORT;
import static io.restassured.RestAssured.when;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.not;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.StreamSupport;

import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.rest.imports.Imports;
import io.quarkus.arc.Unremovable;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.response.ValidatableResponse;

/** A member's own application with a file of {@code quarkus.config.locations}, and with code that lists names. */
@Tag("applications")
class DeploymentOverridesTest {
    private static final Path PRODUCTION = Path.of("target", "deployment-overrides", "production.properties").toAbsolutePath();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Connector.class, Imports.class).addAsResource(new StringAsset("""
                    login.enabled=false
                    greeting=Hello
                    hosts=a,b
                    db.url=postgres://ann:canary@db/orders
                    quarkus.config.locations=%s
                    """.formatted(PRODUCTION.toUri())), "application.properties"))
            .setBeforeAllCustomizer(DeploymentOverridesTest::writeProductionFile);

    private static void writeProductionFile() {
        try {
            Files.createDirectories(PRODUCTION.getParent());
            Files.writeString(PRODUCTION, "login.enabled=true\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ValidatableResponse dryRun(String file, String parameters) {
        return Imports.file("properties", file).accept("text/plain").post(IMPORT + "?dryRun=true&" + parameters).then();
    }

    @Test
    void anOverrideIsDriftAndAPackagedValueIsNot() {
        dryRun("login.enabled=false\ngreeting=Hi", "source=git").statusCode(409)
                .body(containsString("! login.enabled is overridden by production.properties in the deployment of "))
                .body(not(containsString("greeting")));
    }

    @Test
    void soItIsForAnImportWithoutASource() {
        String file = "login.enabled=false\ngreeting=Hi";

        dryRun(file, "mode=merge").statusCode(409).body(containsString("! login.enabled is overridden by "));
        dryRun(file, "drift=keep").statusCode(200).body(containsString("~ greeting"), not(containsString("~ login.enabled")));
        dryRun(file, "drift=overwrite").statusCode(200).body(containsString("~ login.enabled"));
    }

    @Test
    void aNewPropertyIsShownAsAChangeOfTheDeployedValue() {
        dryRun("login.enabled=false\ngreeting=Hi\nhosts[0]=a", "source=git&drift=overwrite").statusCode(200).body(endsWith("""
                ~ greeting: "Hello" -> "Hi" (after a restart, replaces the value from application.properties)
                ~ hosts[0]: "a,b" -> "a" (after a restart, replaces the value from application.properties)
                ~ login.enabled: "true" -> "false" (after a restart, replaces the value from production.properties)
                """));
    }

    @Test
    void otherNodesGetOnlyPackagedValuesWithoutAPassword() {
        String applications = IMPORT.replace("import", "applications");
        String name = when().get(applications).path("applications[0].name");

        when().get(applications + "/" + name + "/schema").then().statusCode(200).body(not(containsString("canary")))
                .body("deployed.find { it.name == 'greeting' }.value", equalTo("Hello"))
                .body("deployed.find { it.name == 'login.enabled' }.masked", equalTo(true))
                .body("deployed.find { it.name == 'db.url' }.masked", equalTo(true));
        dryRun("db.url=postgres://db/other", "source=git").statusCode(200).body(containsString("~ db.url: (hidden) -> "));
    }

    @Test
    void theEffectOfANameThatCodeMayListIsUnknown() {
        dryRun("connector.table.include.list=orders\ngreting=Hi", "unused=reject").statusCode(200).body(endsWith("""
                + connector.table.include.list: "orders" (effect unknown)
                + greting: "Hi" (effect unknown, did you mean greeting?)
                """));
    }

    /** Finds its settings by their prefix, as Debezium does. */
    @Singleton
    @Unremovable
    public static class Connector {
        @ConfigProperty(name = "login.enabled")
        boolean hasLogin;

        @ConfigProperty(name = "greeting")
        String greeting;

        @ConfigProperty(name = "db.url")
        String url;

        @ConfigProperty(name = "hosts")
        List<String> hosts;

        List<String> settings() {
            return StreamSupport.stream(ConfigProvider.getConfig().getPropertyNames().spliterator(), false)
                    .filter(name -> name.startsWith("connector.")).toList();
        }
    }
}
