package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** A token that the owner of {@code orders} has made covers no shared secrets. */
class TokensOfOwnersTest {

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode member = installation.member();
    private final StringBuilder sent = new StringBuilder();

    private WiredNode start() {
        return installation.startOrdersWithTokenOfOwner(bytes -> sent.append(new String(bytes, StandardCharsets.ISO_8859_1)));
    }

    @Test
    void itsHolderGetsNoSharedSecretInAnyForm() {
        // given secrets from before the token and after it, planned ones, and one in clear text from a member without a key
        installation.json(member, put("mail.password", "canary-1"));
        installation.get(member.node().propose(new Transaction("", null, "key",
                List.of(new Transaction.Change("old.password", "canary-2", Expectation.none()))), 5_000));
        WiredNode holder = start();
        installation.json(member, put("%prod.mail.pin", "canary-3").query("secret", true).query("until", "1h"));
        installation.json(member, put("later.password", "canary-4").query("at", "1h"));
        installation.json(member, put("%orders.shop.password", 5).query("await", "applied"));

        // then it has only their names, and its own secret
        Map<String, String> stored = new HashMap<>(holder.stored());
        stored.remove("%orders.shop.password");
        assertThat(stored).hasSize(5)
                .allSatisfy((name, value) -> assertThat(value).isEqualTo("${encrypted:1:00000000:withheld}"));
        assertThat(member.stored().values()).anyMatch(it -> it.matches("\\w{64} orders prod \\w{8} own-secrets"));
        assertThat(sent).doesNotContain("canary").doesNotContain(member.stored().values().toArray(String[]::new));
        assertThat(holder.config().getValue("shop.password", String.class)).isEqualTo("5");
        assertThat(installation.json(holder, Exchange.get("status")).at("/secrets/problem").isNull()).isTrue();
    }

    @Test
    void aSharedSecretThatItsApplicationReadsIsRejected() {
        start();

        assertThat(installation.send(member, put("shop.password", 1)).toString()).contains("422",
                "have a token without shared secrets: orders");

        // but not once the application has its own value
        installation.json(member, put("%orders.shop.password", 2).query("await", "applied"));
        assertThat(installation.send(member, put("shop.password", 1)).status()).isEqualTo(201);

        // which it then has to keep
        assertThat(installation.send(member, new Exchange("DELETE", "properties/%orders.shop.password")).toString())
                .contains("422", "hides the shared secret shop.password");
    }

    @Test
    void theMemberShowsItsDeployedValuesButNoSecret() {
        start();
        installation.json(member, put("%orders.shop.limit", 5).query("await", "applied"));
        installation.json(member, put("%orders.shop.pin", 5).query("secret", true));

        Map<String, String> shown = new HashMap<>();
        installation.json(member, Exchange.get("applications/orders/schema")).get("deployed")
                .forEach(it -> shown.put(it.get("name").asText(), it.has("masked") ? "masked" : it.get("value").asText()));

        assertThat(shown).containsEntry("shop.limit", Installation.DEPLOYED_VALUE)
                .containsEntry("shop.sizes[1]", Installation.DEPLOYED_VALUE).containsEntry("shop.password", "masked")
                .containsEntry("shop.pin", "masked");
    }
}
