package io.quarkiverse.raftconfig.runtime.extensions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.fleet.checks.model.StandaloneValues;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.runtime.schema.HypotheticalConfig;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.StandalonePlanner;
import io.quarkiverse.raftconfig.runtime.source.CollectionSyntax;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.NameListingInterceptor;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** The file that replaces the store gives the application the same values, or its differences are listed. */
class StandalonePlannerTest {
    private static final String POOL = "quarkus.datasource.";
    private static final Map<String, String> WITH_PROVIDER = Map.of(POOL + "credentials-provider", "db",
            POOL + "credentials-provider-name", "raft-config", POOL + "jdbc.url", "jdbc:a", POOL + "username", "ann",
            POOL + "password", "locked");

    private final List<ConfigSource> deployed = new ArrayList<>();

    @Test
    void hasTheValueOfTheStrongestProfileAndNothingThatIsProtected() {
        inJar(Map.of("tax", "19", "%prod.fee", "1", "total", "${tax}+${fee}"));

        StandaloneValues file = plan("tax=1", "%prod.tax=2", "%eu.tax=3", "%dev.tax=4", "fee=5", "quarkus.http.port=1");

        assertThat(file.profile()).isEqualTo("eu");
        assertThat(file.stored()).containsExactly(entry("fee", "fee"), entry("tax", "%eu.tax"));
        assertThat(file.differences()).isEmpty();
    }

    @Test
    void keepsDollarsAndAValueThatTheEnvironmentOverrides() {
        inEnvironment(Map.of("TAX", "7"));

        StandaloneValues file = plan("tax=16", "label=$$ \\$ ${tax}", "pay.password=a$$b");

        assertThat(file.stored()).containsOnlyKeys("label", "pay.password", "tax");
        assertThat(file.differences()).isEmpty();
    }

    @Test
    void givesEachSecretAVariableOfItsOwn() {
        StandaloneValues file = plan("a-b.password=1", "a.b.password=2", "keys.\"A.B\".password=3");

        assertThat(file.variables()).containsExactly(entry("a-b.password", "STORED_A_B_PASSWORD"),
                entry("a.b.password", "STORED_A_B_PASSWORD_2"), entry("keys.\"A.B\".password", "STORED_KEYS_A_B_PASSWORD"));
        assertThat(file.differences()).isEmpty();
    }

    @Test
    void listsAValueThatWinsOnlyAgainstTheStoreAndThoseThatReferToIt() {
        // SmallRye Config looks no further than the strongest profile that has the name.
        inEnvironment(Map.of("_PROD_TAX", "canary"));
        inJar(Map.of("total", "${tax}%"));

        StandaloneValues file = plan("tax=16");

        assertThat(file.differences()).containsOnlyKeys("tax", "total");
        assertThat(file.differences().get("tax")).contains(EnvConfigSource.NAME).doesNotContain("canary");
    }

    @Test
    void listsAReferenceToASettingOfTheExtension() {
        inJar(Map.of("quarkus.raft-config.node-id", "a", "consumer", "${quarkus.raft-config.node-id}"));

        assertThat(plan().differences()).containsOnlyKeys("consumer");
    }

    @Test
    void listsASettingThatTheNextBuildWouldFixToAStoredValue() {
        inJar(Map.of("root", "/old", "quarkus.http.root-path", "${root}"));
        deployed.add(new PropertiesConfigSource(Map.of("quarkus.http.root-path", "/old"), "build", Integer.MAX_VALUE));

        assertThat(plan("root=/new").differences()).containsOnlyKeys("quarkus.http.root-path");
        assertThat(plan("root=/old").differences()).isEmpty();
    }

    @Test
    void givesAPoolTheLoginOfTheProvider() {
        inJar(WITH_PROVIDER);

        StandaloneValues file = plan("db.user=ben", "db.password=canary");

        assertThat(file.settings()).containsExactly(entry(POOL + "credentials-provider", ""),
                entry(POOL + "credentials-provider-name", ""), entry(POOL + "password", "${db.password}"),
                entry(POOL + "username", "${db.user}"));
        assertThat(file.differences()).isEmpty();
        assertThat(plan().settings()).containsOnlyKeys(POOL + "credentials-provider", POOL + "credentials-provider-name");
    }

    @Test
    void listsADeployedPasswordWithoutRevealingWhetherItIsTheStoredOne() {
        inJar(WITH_PROVIDER);
        inEnvironment(Map.of("QUARKUS_DATASOURCE_PASSWORD", "canary"));

        Map<String, String> differences = plan("db.user=ben", "db.password=other").differences();

        assertThat(differences).containsKey(POOL + "password")
                .isEqualTo(plan("db.user=ben", "db.password=canary").differences());
    }

    private void inJar(Map<String, String> properties) {
        deployed.add(new PropertiesConfigSource(properties, "jar", 250));
    }

    private void inEnvironment(Map<String, String> variables) {
        deployed.add(new EnvConfigSource(variables, EnvConfigSource.ORDINAL));
    }

    private StandaloneValues plan(String... stored) {
        var source = new RaftConfigSource(DecryptedState.EMPTY::seen, name -> name.startsWith("quarkus."), name -> false,
                new CollectionSyntax(name -> false, name -> false, name -> false), 270, true, Runnable::run);
        var reads = new ConfigReadTracker();
        var listing = new NameListingInterceptor();
        listing.protects(source);
        SmallRyeConfig config = new SmallRyeConfigBuilder().addDefaultInterceptors().withProfiles(List.of("prod", "eu"))
                .withInterceptors(reads, listing).withSources(source).withSources(deployed).build();
        ClassLoader application = getClass().getClassLoader();
        Schema schema = Schema.of(application);
        var credentials = new CredentialsConfigValidator(new StoredCredentialsProvider(config, false));
        List<Change> changes = Stream.of(stored).map(it -> it.split("=", 2))
                .map(it -> new Change(it[0], it[1], Expectation.none())).toList();
        return new StandalonePlanner(schema, config, source,
                new HypotheticalConfig(schema, config, source, reads, ConfigBuilderSettings.PLAIN, application),
                () -> List.of(credentials)).plan(DecryptedState.EMPTY.after(changes), name -> name.endsWith("password"));
    }
}
