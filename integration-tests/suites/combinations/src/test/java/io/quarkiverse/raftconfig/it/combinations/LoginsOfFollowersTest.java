package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** The login of the follower {@code orders} reads {@code shop.admins}, which the members can't know by themselves. */
class LoginsOfFollowersTest {
    private static final String OWN = "%orders.shop.admins";
    private static final long LONG_MILLIS = 120_000;

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode orders = startOrders("shop.admins");

    @Test
    void eachMemberReservesAllNamesThatReachTheLogin() {
        for (WiredNode member : List.of(installation.leader(), installation.member())) {
            assertThat(List.of(OWN, OWN + "[0]", "shop.admins", "%prod.shop.admins"))
                    .allMatch(member.names()::isForAdministrators);
            assertThat(List.of("%billing.shop.admins", "%orders.shop.limit", "shop.limit"))
                    .noneMatch(member.names()::isForAdministrators);
        }
    }

    @Test
    void anotherApplicationCantWriteThem() {
        WiredNode billing = installation.startBilling();

        Answer answer = installation.send(billing, Exchange.put(OWN, "mallory"));

        assertThat(answer.toString()).contains("need an administrator");
        assertThat(installation.leader().stored()).doesNotContainKey(OWN);
    }

    @Test
    void theyStayReservedWhileTheServiceIsDownAndMembersLoseTheirMemory() {
        installation.stop(orders);
        installation.time().passMillis(LONG_MILLIS);

        installation.restartOthers();

        assertThat(installation.nodes()).hasSize(3).allMatch(it -> it.names().isForAdministrators(OWN));
    }

    @Test
    void aReleaseThatNoLongerReadsANameFreesIt() {
        installation.stop(orders);

        startOrders("shop.group");

        assertThat(installation.member().names().isForAdministrators(OWN)).isFalse();
        assertThat(installation.member().names().isForAdministrators("%orders.shop.group")).isTrue();
    }

    @Test
    void theHolderOfItsTokenCanWriteThem() {
        installation.json(orders, Exchange.put(OWN, "olga"));

        assertThat(installation.leader().stored()).containsEntry(OWN, "olga");
    }

    @Test
    void theAddressOfARestClientIsReservedAlthoughTheMembersLackThatClient() {
        orders.loginReads("quarkus.rest-client.auth.*");
        installation.time().passMillis(2_000);

        assertThat(installation.member().names().isForAdministrators("%orders.quarkus.rest-client.auth.url")).isTrue();
    }

    @Test
    void anApplicationWithoutStoredPropertiesCanBeRetiredToo() {
        WiredNode billing = installation.start("billing", List.of(), false, Map.of());
        billing.loginReads("staff");
        installation.time().passMillis(2_000);
        installation.stop(billing);
        installation.time().passMillis(LONG_MILLIS);
        assertThat(installation.leader().names().isForAdministrators("staff")).isTrue();

        installation.json(installation.leader(), new Exchange("DELETE", "applications/billing"));

        assertThat(installation.leader().names().isForAdministrators("staff")).isFalse();
    }

    @Test
    void aRetirementFreesThem() {
        installation.json(installation.leader(), Exchange.put("%orders.shop.limit", "1"));
        installation.stop(orders);
        installation.time().passMillis(LONG_MILLIS);

        installation.json(installation.leader(), new Exchange("DELETE", "applications/orders"));
        installation.time().passMillis(1_000);

        assertThat(installation.nodes()).noneMatch(it -> it.names().isForAdministrators("shop.admins"));
    }

    private WiredNode startOrders(String readByLogin) {
        WiredNode started = installation.start("orders", List.of(readByLogin), true, Map.of());
        started.loginReads(readByLogin);
        installation.time().passMillis(2_000);
        return started;
    }
}
