package io.quarkiverse.raftconfig.it.cluster.updates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.cluster.node.ReleasedData;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Fleet;
import io.quarkiverse.raftconfig.it.cluster.fixtures.FleetOfTest;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** A store that the released version has kept at feature level 1 is updated while one member is down. */
@ExtendWith(FleetOfTest.class)
@Tag("update")
class FirstLevelIT {
    private static final int RAISED_LEVEL = 9;

    @Test
    void theStoreRaisesItselfWithoutTheAbsentMember(Fleet fleet) throws IOException {
        // given members of the released version on the data of the first release, of which one is down
        List<Replica> members = fleet.running(ReleasedApp.jar()).reopen(ReleasedData.FIRST);
        List<Replica> present = members.subList(0, 2);
        Replica absent = members.getLast();
        // Writes have to wait for the start of a member that is replaced, so that must be short.
        present.getFirst().prepareFor(ThreeReplicas.app());
        try (SteadyWrites writes = SteadyWrites.through(present)) {
            writes.awaitMore(50);
            absent.stop();
            writes.awaitMore(50);
            assertThat(present).map(FirstLevelIT::featureLevel).containsOnly(1);

            // when the others are replaced one by one. An orderly stop would first wait for the absent member
            for (Replica member : present) {
                member.kill();
                Updates.start(member, ThreeReplicas.app());
                writes.awaitMore(50);
                writes.report(member + " is updated");
            }

            // then they have raised the level
            present.forEach(FirstLevelIT::awaitRaisedLevel);

            // when the absent one comes back with the released version, then it learns of that, and can be updated too
            Updates.start(absent, ReleasedApp.jar());
            awaitRaisedLevel(absent);
            Updates.restart(absent, ThreeReplicas.app(), members, writes);
            writes.awaitMore(50);
            writes.stop();

            // and no write is lost, neither of this test nor of the first release
            writes.assertNoErrors();
            members.forEach(writes::assertNothingLostAt);
        }
        members.forEach(Updates::assertTakesPart);
        Updates.assertSame(members, "properties");
        Updates.assertSame(members, "revisions");
        assertThat(versions(absent.get(Operator.API + "properties?limit=1000").json()))
                .containsAll(versions(ReleasedData.FIRST.json("state.json").get("state")));
    }

    private static void awaitRaisedLevel(Replica member) {
        Operator.soon().untilAsserted(() -> assertThat(featureLevel(member)).as(member.id()).isEqualTo(RAISED_LEVEL));
    }

    private static int featureLevel(Replica member) {
        return member.status().json().required("featureLevel").intValue();
    }

    /** Without the values, because this version hides some that the first release has shown. */
    private static List<String> versions(JsonNode list) {
        return list.required("properties").valueStream()
                .map(it -> it.required("name") + " version " + it.required("version") + " of revision "
                        + it.required("revision"))
                .toList();
    }
}
