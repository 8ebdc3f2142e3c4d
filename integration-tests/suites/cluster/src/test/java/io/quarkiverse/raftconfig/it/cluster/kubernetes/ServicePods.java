package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The pods of a service with a generated manifest. */
record ServicePods(Kubernetes kubernetes, String namespace, String name, int replicas) {

    private static final Duration PATIENCE = Duration.ofMinutes(8);

    /** Waits until all pods are in the Service. */
    void awaitReady() {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).untilAsserted(
                () -> assertThat(each("{.status.conditions[?(@.type==\"Ready\")].status}")).hasSize(replicas)
                        .containsOnly("True"));
    }

    /** By the uid of each pod, how often its container was started again. */
    Map<String, Integer> restarts() {
        Map<String, Integer> restarts = new TreeMap<>();
        each("{.metadata.uid} {.status.containerStatuses[0].restartCount}").stream().map(it -> it.split(" "))
                .forEach(it -> restarts.put(it[0], Integer.valueOf(it[1])));
        return restarts;
    }

    /**
     * For each pod, how often it has restarted since {@link #restarts()} returned {@code before}. Fails if one was replaced.
     */
    List<Integer> restartsSince(Map<String, Integer> before) {
        Map<String, Integer> now = restarts();
        assertThat(now.keySet()).as("the pods").isEqualTo(before.keySet());
        return now.entrySet().stream().map(it -> it.getValue() - before.getOrDefault(it.getKey(), 0)).toList();
    }

    /** What each pod returns for this path. */
    List<String> answers(String path) {
        return each("{.status.podIP}").stream()
                .map(it -> kubernetes.run("curl", "-sS", "--max-time", "10", "http://" + it + ":8080" + path)).toList();
    }

    private List<String> each(String template) {
        return kubernetes.run("kubectl", "--namespace=" + namespace, "get", "pods",
                "--selector=app.kubernetes.io/name=" + name, "-o", "jsonpath={range .items[*]}" + template + "{\"\\n\"}{end}")
                .lines().toList();
    }
}
