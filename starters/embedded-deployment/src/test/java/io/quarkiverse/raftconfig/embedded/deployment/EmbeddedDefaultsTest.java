package io.quarkiverse.raftconfig.embedded.deployment;

import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.containsString;

import java.util.logging.Level;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkus.test.QuarkusUnitTest;

/** An application with only this extension. */
class EmbeddedDefaultsTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClass(Prices.class).addAsManifestResource(
                    new StringAsset("quarkus.raft-config.peer.port-from-members=false"), "microprofile-config.properties"))
            .setLogRecordPredicate(record -> record.getLevel().intValue() >= Level.WARNING.intValue()
                    && record.getLoggerName().equals("io.quarkus.config"))
            .assertLogRecords(records -> assertThat(records).as("warnings of unknown settings").isEmpty());

    @Inject
    ConfigStore store;
    @Inject
    Prices prices;
    @Inject
    Config config;

    @ApplicationScoped
    static class Prices {
        @ConfigProperty(name = "discount", defaultValue = "0")
        int discount;

        int discount() {
            return discount;
        }
    }

    @Test
    void aPlainFieldChangesAndAWrongValueIsRejected() {
        assertThat(prices.discount()).isZero();

        store.put("discount", "20", WriteOptions.DEFAULTS.awaitingBeans());
        assertThatThrownBy(() -> store.put("discount", "twenty")).isInstanceOf(Refused.class);

        assertThat(prices.discount()).isEqualTo(20);
    }

    @Test
    void healthShowsTheLeaderAndTheCommitIndex() {
        get("/q/health").then().statusCode(200).body(containsString("leader"), containsString("commitIndex"));
    }

    @Test
    void servesTheApiAndTheConsole() {
        get("/raft-config/v1/status").then().statusCode(200);
        get("/raft-config/").then().statusCode(200);
    }

    @Test
    void theWeakestFileOfTheApplicationWins() {
        assertThat(config.getValue("quarkus.raft-config.peer.port-from-members", Boolean.class)).isFalse();
    }
}
