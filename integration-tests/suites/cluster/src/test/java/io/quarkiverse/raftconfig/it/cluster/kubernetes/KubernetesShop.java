package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.awaitility.Awaitility;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.manifests.Manifests;
import io.restassured.path.json.JsonPath;

/** The shop in a namespace of a {@link Kubernetes}, where only pods that meet the standard "restricted" are accepted. */
final class KubernetesShop {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String API = "/raft-config/v1/";

    private final Kubernetes kubernetes;
    private final String namespace;
    private String adminPassword = Cluster.secret();
    /** Of the StatefulSet and its Service. */
    private final String name;
    private boolean logsIn;

    KubernetesShop(Kubernetes kubernetes, String namespace) {
        this(kubernetes, namespace, "shop");
    }

    KubernetesShop(Kubernetes kubernetes, String namespace, String name) {
        this.name = name;
        this.kubernetes = kubernetes;
        this.namespace = namespace;
        kubectl("create", "namespace", namespace);
        kubectl("label", "namespace", namespace, "pod-security.kubernetes.io/enforce=restricted");
        kubectl("create", "secret", "generic", "shop-peers", "--from-literal=secret=" + Cluster.secret());
    }

    /** Adds the two optional secrets. From now on, requests log in as {@code admin}. */
    void addSecretsKeyAndAdminPassword() {
        kubectl("patch", "secret", "shop-peers", "-p",
                "{\"stringData\": {\"secrets-key\": \"%s\", \"admin-password\": \"%s\"}}".formatted(Cluster.secret(),
                        adminPassword));
        logsIn = true;
    }

    String adminPassword() {
        return adminPassword;
    }

    String kubectl(String... arguments) {
        List<String> all = new ArrayList<>(List.of("kubectl", "--namespace=" + namespace));
        all.addAll(Arrays.asList(arguments));
        return kubernetes.run(all.toArray(String[]::new));
    }

    /** @param path of the manifest, or of a directory with a kustomization */
    void apply(Path path) {
        long begunAt = System.nanoTime();
        System.out.print(kubectl("apply", "--validate=strict", Files.isDirectory(path) ? "-k" : "-f", path.toString()));
        awaitReady();
        print("ready", begunAt);
    }

    void awaitReady() {
        kubectl("rollout", "status", "statefulset/" + name, "--timeout=" + PATIENCE.toSeconds() + "s");
    }

    ServiceWrites writes() {
        return new ServiceWrites(kubernetes, service(), logsIn ? "admin:" + adminPassword : "");
    }

    ServiceReads reads() {
        return new ServiceReads(kubernetes, service());
    }

    private String service() {
        return service(name);
    }

    /** The address of a Service of this namespace. */
    String service(String name) {
        return kubectl("get", "service", name, "-o", "jsonpath={.spec.clusterIP}");
    }

    /** Repeats the request until it succeeds, and returns the body. */
    String curl(String... arguments) {
        List<String> all = new ArrayList<>(
                List.of("curl", "-s", "--fail", "--max-time", "10", "--retry", "10", "--retry-delay", "1",
                        "--retry-all-errors"));
        if (logsIn) {
            all.addAll(List.of("-u", "admin:" + adminPassword));
        }
        all.addAll(Arrays.asList(arguments));
        return kubernetes.run(all.toArray(String[]::new));
    }

    private JsonPath get(String path) {
        return JsonPath.from(curl("http://" + service() + API + path));
    }

    void put(String name, String value) {
        curl("-X", "PUT", "-H", "Content-Type: text/plain", "-d", value, "http://" + service() + API + "properties/" + name);
    }

    /** Tries a write once, and returns the body of the response. */
    String tryToPut(String name, String value) {
        return kubernetes.run("curl", "-sS", "-H", logsIn ? "Authorization: " + basic() : "Authorization:", "-X", "PUT", "-H",
                "Content-Type: text/plain", "-d", value,
                "http://" + service() + API + "properties/" + name);
    }

    private String basic() {
        return "Basic " + Base64.getEncoder().encodeToString(("admin:" + adminPassword).getBytes(StandardCharsets.UTF_8));
    }

    /** Takes the password from a Secret that a page of the documentation has created anew. */
    void logInBySecret() {
        adminPassword = kubectl("get", "secret", "shop-peers", "-o",
                "go-template={{index .data \"admin-password\" | base64decode}}");
        logsIn = true;
    }

    /** Waits until the check at {@code /q/health/<path>} of this pod is down, because the pod knows no leader. */
    void awaitDownWithoutLeader(String pod, String path) {
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).ignoreExceptions()
                .untilAsserted(() -> assertThat(kubernetes.run("curl", "-s", "--max-time", "10",
                        "http://" + pod(pod, ".status.podIP") + ":8080/q/health/" + path))
                        .contains("DOWN", "no leader is known"));
    }

    String leader() {
        return get("status").getString("leader");
    }

    /** What {@code path} selects in the pod. */
    String pod(String pod, String path) {
        return kubectl("get", "pod", pod, "--ignore-not-found", "-o", "jsonpath={" + path + "}");
    }

    /** Waits until another pod of this name is ready, or its container has been started again. */
    void replaced(String pod, Runnable event) {
        String life = ".metadata.uid}{.status.containerStatuses[*].restartCount";
        String before = pod(pod, life);
        event.run();
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).until(() -> !pod(pod, life).equals(before)
                && pod(pod, ".status.conditions[?(@.type==\"Ready\")].status").equals("True"));
    }

    void deleteByForce(String pod) {
        kubectl("delete", "pod", pod, "--force", "--grace-period=0");
    }

    /** One pod after the other. */
    void restart() {
        kubectl("rollout", "restart", "statefulset/" + name);
        awaitReady();
    }

    /** Runs commands of the documentation in the directory of the cluster. Fails if one of them does. */
    void shell(String commands) {
        System.out.print(kubernetes.run("sh", "-ec", """
                cd '%s'
                kubectl() { command kubectl --namespace=%s "$@"; }
                %s""".formatted(kubernetes.directory(), namespace, commands)));
    }

    /** Runs the real command. Returns its output, and then its exit code. */
    String command(String arguments) {
        String output = kubernetes.run("env", "RAFT_CONFIG_STORE=http://" + service(), "sh", "-c",
                "timeout 900 \"$0\" " + arguments + " < /dev/null; echo exit code $?",
                Manifests.DIRECTORY.resolveSibling("cli/raft-config").toString());
        System.out.print(output);
        return output.strip();
    }

    /** {@code kill -9} of the process in the container. */
    void killProcess(String pod) {
        String container = pod(pod, ".status.containerStatuses[0].containerID").replace("containerd://", "");
        kubernetes.run("ctr", "--namespace=k8s.io", "tasks", "kill", "--signal=SIGKILL", container);
    }

    void awaitMembers(int voters, int learners) {
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).ignoreExceptions().untilAsserted(() -> {
            JsonPath members = get("members");
            assertThat(members.getList("committed.members.findAll { it.voter }")).hasSize(voters);
            assertThat(members.getList("committed.members.findAll { !it.voter }")).hasSize(learners);
        });
    }

    /** A pod is ready when it has reached the leader. Its connections to the others may take longer. */
    void awaitConnected(String... pods) {
        for (String from : pods) {
            for (String to : pods) {
                String status = "http://" + pod(from, ".status.podIP") + ":8080" + API + "nodes/" + to + "/status";
                Awaitility.await().atMost(PATIENCE).untilAsserted(() -> curl(status));
            }
        }
    }

    void scale(int replicas) {
        kubectl("scale", "statefulset/" + name, "--replicas=" + replicas);
    }

    /** Waits until so many pods are ready, and no others are left. */
    void awaitPods(int count) {
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).until(() -> {
            String ready = kubectl("get", "pods", "--selector=app.kubernetes.io/name=shop", "-o",
                    "jsonpath={.items[*].status.conditions[?(@.type==\"Ready\")].status}");
            return ready.equals(String.join(" ", Collections.nCopies(count, "True")));
        });
    }

    /** Scales to 0. Returns how long that takes. */
    Duration stop() {
        long begunAt = System.nanoTime();
        scale(0);
        kubectl("wait", "--for=delete", "pod", "--selector=app.kubernetes.io/name=shop",
                "--timeout=" + PATIENCE.toSeconds() + "s");
        return print("all pods have stopped", begunAt);
    }

    /** The volumes of these pods, which don't run, are lost. */
    void deleteVolumes(String... pods) {
        for (String pod : pods) {
            kubectl("delete", "persistentvolumeclaim", "data-" + pod);
        }
    }

    /** Where the volume of this claim is on this machine. */
    Path volume(String claim) {
        String volume = kubectl("get", "persistentvolumeclaim", claim, "-o", "jsonpath={.spec.volumeName}");
        return Path.of(kubectl("get", "persistentvolume", volume, "-o", "jsonpath={.spec.local.path}"));
    }

    void restore(Path backup) {
        String response = kubernetes.run("curl", "-sS", "--fail-with-body", "--retry", "10", "--retry-connrefused", "-H",
                "Content-Type: application/octet-stream",
                "--data-binary", "@" + backup, "http://" + service() + API + "restore");
        assertThat(response).contains("revision");
    }

    /** All values that {@link ServiceWrites} can have written. */
    Map<String, String> written() {
        Map<String, String> values = new TreeMap<>();
        get("properties?prefix=load.&limit=1000").<Map<String, Object>> getList("properties")
                .forEach(it -> values.put(String.valueOf(it.get("name")), String.valueOf(it.get("value"))));
        return values;
    }

    /** Runs a pod of the documentation to its end, and returns what it prints. */
    String runToEnd(String name, String manifest) {
        kubectl("apply", "-f", kubernetes.file(name + ".yaml", manifest).toString());
        kubectl("wait", "--for=jsonpath={.status.phase}=Succeeded", "pod/" + name, "--timeout=60s");
        String output = kubectl("logs", name);
        kubectl("delete", "pod", name);
        return output;
    }

    static Duration print(String what, long begunAt) {
        Duration took = Duration.ofNanos(System.nanoTime() - begunAt);
        System.out.printf("%s after %.1f s%n", what, took.toMillis() / 1000.0);
        return took;
    }
}
