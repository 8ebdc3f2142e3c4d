package io.quarkiverse.raftconfig.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.pollinterval.FibonacciPollInterval.fibonacci;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Sends requests to one member of a store that applications share. A change is written as {@code name=value}, and a removal as
 * {@code name}.
 */
record Operator(Replica member) {
    static final String API = "/raft-config/v1/";
    static final String DRY_RUN = "dryRun=true";

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    static ConditionFactory soon() {
        return Awaitility.await().atMost(PATIENCE).pollDelay(Duration.ZERO).pollInSameThread();
    }

    /** Repeats {@code request} until all applications have checked it: on a busy machine, one may answer too late. */
    static Reply complete(Callable<Reply> request) {
        // Late checks go on, so quick repetitions would make the next ones late too.
        return soon().pollInterval(fibonacci()).until(request, Operator::isComplete);
    }

    static boolean isComplete(Reply reply) {
        return !reply.json().has("unchecked") && !reply.json().has("partlyChecked")
                && !reply.body().contains("can't be checked");
    }

    static JsonNode accepted(Reply reply) {
        assertThat(reply.isSuccess()).as("%s", reply.body()).isTrue();
        return reply.json();
    }

    /** @return the violations */
    static String rejected(Reply reply) {
        assertThat(reply.status()).as("%s", reply.body()).isEqualTo(422);
        return reply.json().path("violations").toString();
    }

    static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    /** The element of {@code list} with this name, or a missing node. */
    static JsonNode named(String name, JsonNode list) {
        return list.valueStream().filter(it -> it.path("name").asText().equals(name)).findFirst()
                .orElse(JsonNodeFactory.instance.missingNode());
    }

    /** A dry run that all applications have checked. */
    Reply verdict(String... changes) {
        return complete(() -> patch(DRY_RUN, changes));
    }

    /** What the verdict says about a change that it accepts. */
    JsonNode usage(String change) {
        return accepted(verdict(change)).at("/changes/0");
    }

    /** @return the revision */
    long write(String... changes) {
        return accepted(patch("", changes)).path("revision").asLong();
    }

    /** A write that all applications have checked. If one was late, it is rolled back and repeated. */
    Reply checkedWrite(String... changes) {
        long before = get("properties").path("revision").asLong();
        return complete(() -> {
            Reply reply = patch("", changes);
            if (!isComplete(reply)) {
                accepted(rollBack(before));
            }
            return reply;
        });
    }

    Reply patch(String query, String... changes) {
        return patchWithKey(UUID.randomUUID(), query, changes);
    }

    Reply patchWithKey(UUID key, String query, String... changes) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        for (String change : changes) {
            String[] parts = change.split("=", 2);
            body.put(parts[0], parts.length == 1 ? null : parts[1]);
        }
        return send(key, "PATCH", "properties", query, body.toString(), "application/merge-patch+json");
    }

    Reply importFile(String query, String file) {
        String path = API + "import?timeout=30s&" + query;
        return soon().until(() -> member.ask(PATIENCE, "POST", path, file, "If-Match", "*"), it -> it.status() < 503);
    }

    Reply rollBack(long revision) {
        return send(UUID.randomUUID(), "POST", "rollbacks", "", "{\"toRevision\": " + revision + "}", "application/json");
    }

    /** Repeats the request while a node is too busy to answer. */
    JsonNode get(String path) {
        return accepted(soon().until(() -> member.get(API + path), it -> it.status() != 409 && it.status() < 503));
    }

    /** Its entry in the list of applications, or a missing node. */
    JsonNode application(String name) {
        return named(name,
                soon().until(() -> get("applications"), it -> it.path("missingMembers").isEmpty()).path("applications"));
    }

    private Reply send(UUID key, String method, String path, String query, String body, String type) {
        return soon().until(() -> member.ask(PATIENCE, method, API + path + "?timeout=30s&" + query, body, "Content-Type", type,
                "If-Match", "*", "Idempotency-Key", key.toString()), it -> it.status() < 503);
    }
}
