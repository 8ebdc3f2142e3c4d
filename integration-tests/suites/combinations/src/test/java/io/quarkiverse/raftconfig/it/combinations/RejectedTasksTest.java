package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/** For a while, the workers of all nodes and applications reject tasks at random. No task may be lost. */
class RejectedTasksTest {
    private static final int WRITES = 12;

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode orders = installation.startOrders(new PropertyDeclaration("orders.kept", ValueType.of(String.class),
            false, false, "orders", "kept", false, null, List.of(), null, false, Set.of(DeclarationTrait.INJECTED)));
    private final Endpoints endpoints = new Endpoints(installation);
    private final String webhook = endpoints.add(null, "standard");
    private double chance;
    private int rejected;

    @ParameterizedTest
    @ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8 })
    void afterwardsEachPlanEventAndReportIsDelivered(long seed) {
        // given observers, and a follower that keeps a value
        SplittableRandom random = new SplittableRandom(seed);
        Executor pool = installation.rejectTasks(() -> random.nextDouble() < chance && ++rejected > 0);
        List<String> onMember = observe(installation.member(), pool);
        List<String> onFollower = observe(orders, pool);
        orders.startReports();

        // when temporary values are written while most tasks are rejected, and then all
        List<String> expected = new ArrayList<>();
        chance = 0.6;
        for (int i = 0; i < WRITES; i++) {
            installation.json(installation.member(), put("temporary." + i, 1).query("until", "10s"));
            expected.addAll(List.of("temporary." + i, "temporary." + i));
            installation.time().passMillis(random.nextInt(1_500));
        }
        installation.json(installation.member(), put("orders.kept", 7));
        expected.add("orders.kept");
        chance = 1;
        installation.time().passMillis(20_000);
        assertThat(installation.member().stored()).containsKey("temporary." + (WRITES - 1));
        chance = 0;
        installation.time().passMillis(5_000);

        // then
        assertThat(rejected).isGreaterThan(WRITES);
        assertThat(installation.member().stored().keySet()).noneMatch(name -> name.contains("temporary"));
        assertThat(onMember).containsExactlyInAnyOrderElementsOf(expected).isEqualTo(onFollower);
        assertThat(endpoints.events(webhook).stream().filter(it -> it.type().toString().equals("properties.changed"))
                .flatMap(it -> it.data().path("names").valueStream()).map(it -> it.asText()))
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(orders.condition().outdatedNodes()).containsExactly(orders.id());
        assertThat(installation.json(installation.member(), Exchange.get("applications")).toString()).contains(orders.id());
    }

    /** The names in the events that {@code node} gets from now on. */
    private static List<String> observe(WiredNode node, Executor pool) {
        List<String> names = new ArrayList<>();
        node.observe(pool, event -> event.revision().changes().forEach(it -> names.add(it.name())));
        return names;
    }
}
