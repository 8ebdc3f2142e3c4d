package io.quarkiverse.raftconfig.it.cluster.updates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.util.List;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Operator;
import io.quarkiverse.raftconfig.it.cluster.fixtures.SteadyWrites;
import io.quarkiverse.raftconfig.it.http.Reply;

/** Steps and checks of a rolling update. */
final class Updates {
    private static final String API = Operator.API;

    private Updates() {
    }

    /**
     * Stops it in order and starts it with {@code app}. Writes go through it again once it is ready, as behind a load balancer.
     */
    static void restart(Replica replica, Path app, List<Replica> replicas, SteadyWrites writes) {
        assertTakesPart(replica);
        replica.stop();
        writes.awaitMore(20);
        writes.goThrough(replicas.stream().filter(it -> it != replica).toList());
        start(replica, app);
        writes.goThrough(replicas);
    }

    static void start(Replica replica, Path app) {
        replica.useApp(app);
        replica.start();
        replica.awaitReady(Cluster.START_TIMEOUT);
    }

    static void assertTakesPart(Replica replica) {
        JsonNode status = replica.status().json();
        assertThat(status.path("degraded").isNull()).as("%s takes part: %s", replica, status).isTrue();
    }

    /** @param what a list of the API, whose first 1,000 entries are compared */
    static void assertSame(List<Replica> replicas, String what) {
        long revision = replicas.stream().mapToLong(it -> it.api().revision()).max().orElseThrow();
        String path = API + what + "?limit=1000&consistency=local&minRevision=" + revision;
        JsonNode expected = replicated(replicas.getFirst().get(path));
        assertThat(expected.path(what)).as("%s", expected).isNotEmpty();
        for (Replica replica : replicas) {
            assertThat(replicated(replica.get(path))).as("%s at %s", what, replica).isEqualTo(expected);
        }
    }

    /** A replica only lists the trials that it has seen since its start. */
    private static JsonNode replicated(Reply list) {
        return ((ObjectNode) list.json()).without("tried");
    }
}
