package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

import io.quarkiverse.raftconfig.it.cluster.manifests.Manifests;

/** A Deployment that follows a {@link KubernetesShop}, with the environment of {@code docs/reference/followers.md}. */
record KubernetesFollowers(Kubernetes kubernetes, KubernetesShop shop, String name) {

    private static final Path MANIFEST = Path.of("src/test/resources/kubernetes/followers.yaml");
    private static final Path PAGE = Manifests.DIRECTORY.resolveSibling("docs/reference/followers.md");

    /** As the page says: opens the port of the members, and creates the token. */
    static void allow(KubernetesShop shop) {
        shop.kubectl("set", "env", "statefulset/shop", "QUARKUS_RAFT_CONFIG_FOLLOWERS_PORT=7431");
        shop.awaitReady();
        List<String> output = shop.kubectl("exec", "shop-0", "--", "java", "-cp",
                "/deployments/lib/main/*:/deployments/lib/boot/*", "io.quarkiverse.raftconfig.tool.RaftConfigTool", "token")
                .lines().filter(it -> !it.contains(" ")).toList();
        shop.kubectl("create", "secret", "generic", "shop-follow-token", "--from-literal=token=" + output.getFirst());
    }

    /** Without pods. The directory {@code /data} is a volume that outlasts them. */
    KubernetesFollowers create(String... variables) {
        try {
            String manifest = Files.readString(MANIFEST).replace("NAME", name)
                    + Manifests.documentedEnvironment(PAGE).indent(10);
            shop.kubectl("apply", "--validate=strict", "-f", kubernetes.file(name + ".yaml", manifest).toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        shop.kubectl("set", "env", deployment(), "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1");
        Arrays.stream(variables).forEach(it -> shop.kubectl("set", "env", deployment(), it));
        return this;
    }

    KubernetesFollowers scale(int replicas) {
        shop.kubectl("scale", deployment(), "--replicas=" + replicas);
        return this;
    }

    KubernetesFollowers restart() {
        shop.kubectl("rollout", "restart", deployment());
        return this;
    }

    /** Returns when no pod is left. */
    KubernetesFollowers stop() {
        scale(0);
        shop.kubectl("wait", "--for=delete", "pod", selector(), "--timeout=120s");
        return this;
    }

    void awaitReady() {
        long begunAt = System.nanoTime();
        shop.kubectl("rollout", "status", deployment(), "--timeout=300s");
        KubernetesShop.print(name + " is ready", begunAt);
    }

    /** What {@code path} selects in the status of the Deployment. */
    String status(String path) {
        return shop.kubectl("get", deployment(), "-o", "jsonpath={.status." + path + "}");
    }

    /** Of all pods. */
    String logs() {
        return shop.kubectl("logs", selector(), "--tail=-1", "--ignore-errors");
    }

    ServiceReads reads() {
        return new ServiceReads(kubernetes, shop.service(name));
    }

    String banner() {
        return shop.curl("http://" + shop.service(name) + ServiceReads.PATH);
    }

    void delete() {
        shop.kubectl("delete", "--ignore-not-found", deployment());
    }

    private String deployment() {
        return "deployment/" + name;
    }

    private String selector() {
        return "--selector=app.kubernetes.io/name=" + name;
    }
}
