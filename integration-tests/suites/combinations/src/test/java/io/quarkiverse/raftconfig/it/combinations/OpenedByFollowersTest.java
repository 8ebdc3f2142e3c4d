package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;

import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/** The follower {@code orders} has opened settings of which the members know nothing. */
class OpenedByFollowersTest {

    private static final String URL = "quarkus.mongodb.connection-string";
    private static final String FIXED = "quarkus.mongodb.health.enabled";

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode member = installation.member();

    private WiredNode start() {
        return installation.startOrders(setting(URL, URI.class, DeclarationTrait.OPENED),
                setting(FIXED, String.class, DeclarationTrait.FIXED));
    }

    private static PropertyDeclaration setting(String name, Class<?> type, DeclarationTrait phase) {
        return new PropertyDeclaration(name, ValueType.of(type), true, false, "Mongo", "setting()", true, null, List.of())
                .with(phase);
    }

    private String write(String name, String value) {
        return installation.send(member, put(name, value).query("application", "orders").query("await", "applied")).toString();
    }

    @Test
    void theApplicationDecidesWhatIsStored() {
        WiredNode orders = start();

        assertThat(write(URL, "mongodb://db")).startsWith("201").contains("restart");
        assertThat(orders.config().getValue(URL, String.class)).isEqualTo("mongodb://db");
        assertThat(write(FIXED, "false")).startsWith("422").contains("is fixed by the build");
        assertThat(write("quarkus.mongodb.conection-string", "a")).startsWith("422").contains("Did you mean %orders." + URL);
        assertThat(write("quarkus.http.port", "1")).startsWith("422").contains("quarkus.raft-config.open");
        assertThat(installation.send(member, put(URL, "mongodb://db")).status()).isEqualTo(422);
    }

    @Test
    void whileItIsDownOnlyAStoredSettingChangesWithoutAConfirmation() {
        assertThat(write(URL, "mongodb://db")).startsWith("422").contains("unknown=accept");

        installation.json(member, put("%orders." + URL, "mongodb://db").query("unknown", "accept"));
        installation.json(member, put("%orders." + FIXED, "false").query("unknown", "accept"));
        assertThat(installation.send(member, put("%orders.quarkus.mongodb.tls", "false").query("unknown", "accept")).status())
                .isEqualTo(422);

        assertThat(write(URL, "mongodb://other")).startsWith("200");
        assertThat(start().config().getOptionalValue(FIXED, String.class)).isEmpty();
    }

    @Test
    void aUrlWithAPasswordIsEncryptedAndCheckedWithoutIt() {
        WiredNode orders = start();

        assertThat(write(URL, "mongodb://ann:canary@d b")).startsWith("422").doesNotContain("canary");
        assertThat(write(URL, "mongodb://ann:can ary@db")).startsWith("201").doesNotContain("can ary");

        assertThat(member.stored().get("%orders." + URL)).matches(EncryptedValue::isEncrypted);
        assertThat(orders.config().getValue(URL, String.class)).isEqualTo("mongodb://ann:can ary@db");
    }

    @Test
    void aSettingWaitsForItsApprovalAndSurvivesARestore() {
        // given
        String size = "quarkus.mongodb.pool.max-size";
        Installation guarded = new Installation(Safeguard.APPROVED);
        WiredNode orders = guarded.startOrders(setting(size, Integer.class, DeclarationTrait.OPENED));
        assertThat(guarded.send(guarded.member(), put("%orders." + size, "many")).status()).isEqualTo(422);
        JsonNode proposed = guarded.json(guarded.member(), put("%orders." + size, "7"));
        assertThat(orders.config().getOptionalValue(size, String.class)).isEmpty();

        // when
        guarded.json(guarded.member(),
                new Exchange("POST", "proposals/" + proposed.at("/proposal/revision") + "/approval").by("ben"));
        Installation restored = guarded.emptyOne();
        restored.restore(guarded.send(guarded.leader(), new Exchange("GET", "backup")).body().getBytes());

        // then
        assertThat(restored.startOrders(setting(size, Integer.class, DeclarationTrait.OPENED)).config().getValue(size,
                String.class))
                .isEqualTo("7");
    }

    @Test
    void anImportLeavesOutWhatIsNotOpened() {
        start();

        for (String prefix : List.of("", "%orders.")) {
            Exchange file = new Exchange("POST", "import").query("skip", "refused").query("dryRun", true)
                    .header("If-Match", "*")
                    .body("text/plain", prefix + URL + "=mongodb://db\n" + prefix + FIXED + "=a\n" + prefix + "quarkus.a.b=c");
            JsonNode imported = installation.json(member, prefix.isEmpty() ? file.query("application", "orders") : file);

            assertThat(imported.get("changes").findValuesAsText("name")).containsExactly("%orders." + URL);
            assertThat(imported.get("skipped")).hasSize(2);
        }
    }
}
