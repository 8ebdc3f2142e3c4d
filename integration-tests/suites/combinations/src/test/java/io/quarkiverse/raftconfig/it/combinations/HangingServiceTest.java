package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** The application {@code orders} hangs, and its token does not cover shared secrets. */
class HangingServiceTest {
    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode orders = installation.startOrdersWithTokenOfOwner(frame -> {
    });

    @Test
    void aSharedSecretThatItHasNeverReadIsWrittenAtOnce() {
        // given that it has missed the check of another shared value
        orders.hang();
        installation.send(installation.member(), put("shop.limit", 7));
        Instant before = installation.now();

        assertThat(write("smtp.password").status()).isEqualTo(201);
        assertThat(installation.now()).isBefore(before.plusMillis(500));
    }

    @Test
    void aSharedSecretThatItDeclaresIsRejected() {
        orders.hang();

        assertThat(write("shop.limit").toString()).contains("422", "secret-reader-silent", "orders");
    }

    @Test
    void aSharedSecretThatItHasLookedUpSinceItsStartIsRejected() {
        assertThat(orders.config().getOptionalValue("smtp.password", String.class)).isEmpty();
        installation.time().passMillis(2_000);
        orders.hang();

        assertThat(write("smtp.password").toString()).contains("422", "secret-reader-silent", "orders");
        assertThat(write("%prod.smtp.password").toString()).contains("422", "secret-reader-silent");
        assertThat(write("ldap.password").status()).isEqualTo(201);
    }

    @Test
    void aNameToWhichADeployedValueRefersCountsAsUsed() {
        WiredNode mounting = installation.startOrdersMounting(Map.of("shop.limit", "${smtp.password:5}"));
        installation.time().passMillis(2_000);

        assertThat(installation.member().fleet().knownApplications().buildConstraints())
                .hasEntrySatisfying(mounting.build(), it -> assertThat(it.used().mayInclude("smtp.password")).isTrue());
    }

    private Answer write(String name) {
        return installation.send(installation.member(), put(name, "canary").query("secret", true).query("unchecked", "reject"));
    }
}
