package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/** A required property has two stored values. Either can be removed, but two writes at the same moment must leave one. */
class RacingWritesTest {
    private static final String OF_SHOP = Installation.REQUIRED;
    private static final String OF_ORDERS = "shop.region";
    private static final PropertyDeclaration REGION = new PropertyDeclaration(OF_ORDERS, ValueType.of(Integer.class), false,
            false, "orders", "region", false, null, List.of(), null, true, Set.of(DeclarationTrait.INJECTED));

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode leader = installation.leader();
    private final WiredNode member = installation.member();

    @BeforeEach
    void storeBothValues() {
        Stream.of(OF_SHOP, "%prod." + OF_SHOP, OF_ORDERS, "%orders." + OF_ORDERS)
                .forEach(name -> installation.json(leader, Exchange.put(name, "1")));
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void theApplicationOfTheMembersCanStillStart(boolean throughLeader) {
        List<Integer> statuses = race(throughLeader ? leader : member, delete(OF_SHOP), member, delete("%prod." + OF_SHOP));

        assertThat(statuses).containsExactlyInAnyOrder(200, 422);
    }

    @Test
    void anotherApplicationCanStillStart() {
        installation.startOrders(REGION);

        List<Integer> statuses = race(leader, delete(OF_ORDERS), leader, delete("%orders." + OF_ORDERS));

        assertThat(statuses).containsExactlyInAnyOrder(200, 422);
    }

    @Test
    void writesOfAFollowerAreCheckedAgainToo() {
        WiredNode orders = installation.startOrders(REGION);

        List<Integer> statuses = race(orders, delete(OF_ORDERS), orders, delete("%orders." + OF_ORDERS));

        assertThat(statuses).containsExactlyInAnyOrder(200, 422);
    }

    @Test
    void aTransactionIsCheckedAgainIfAnotherWriteChangesItsBranch() {
        installation.json(leader, Exchange.put("shop.switch", "on"));
        Exchange transaction = new Exchange("POST", "transactions").query("timeout", "60s").body("application/json", """
                {"compare": [{"name": "shop.switch", "value": "on"}], "success": [{"name": "other", "value": "1"}],
                 "failure": [{"name": "shop.name", "value": null}, {"name": "%prod.shop.name", "value": null}]}""");
        // given a write of the switch that is in the log, but can't be committed yet
        List<Runnable> disks = installation.nodes().stream().filter(it -> !it.equals(member)).map(installation::hangDisk)
                .toList();
        var switched = Exchange.put("shop.switch", "off").send(leader.api(), installation.time()).answer();
        installation.time().passMillis(20);

        var sent = transaction.send(member.api(), installation.time()).answer();
        installation.time().passMillis(40);
        disks.forEach(Runnable::run);

        assertThat(installation.get(switched).status()).isEqualTo(200);
        assertThat(installation.get(sent).status()).isEqualTo(422);
    }

    @Test
    void aWriteThatIsStillFineIsMadeOnceWithItsKey() {
        long before = installation.revision();
        installation.json(leader, delete("%prod." + OF_SHOP));
        installation.json(leader, Exchange.put("%prod." + OF_SHOP, "2"));
        Exchange removal = delete(OF_SHOP).header("Idempotency-Key", "once");

        List<Integer> statuses = race(leader, Exchange.put("%prod." + OF_SHOP, "3"), member, removal);

        assertThat(statuses).containsExactly(200, 200);
        assertThat(installation.send(leader, removal).status()).isEqualTo(200);
        assertThat(installation.revision()).isEqualTo(before + 4);
    }

    private List<Integer> race(WiredNode one, Exchange first, WiredNode other, Exchange second) {
        var both = List.of(first.send(one.api(), installation.time()).answer(),
                second.send(other.api(), installation.time()).answer());
        return both.stream().map(answer -> installation.get(answer).status()).toList();
    }

    private static Exchange delete(String name) {
        return new Exchange("DELETE", "properties/" + name).query("timeout", "60s");
    }
}
