package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.cluster.manifests.Manifests;

/** A real Kubernetes with the image of the store, and the shell of somebody who reads {@code docs/reference/kubernetes.md}. */
final class StoreOnKubernetes implements AutoCloseable {

    static final Path SERVICES = StorePage.ROOT.resolve("integration-tests/applications/payments/target");
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final List<String> ACCESS = StorePage.blocks("Reach its API");

    private final Kubernetes kubernetes = Kubernetes
            .start(Path.of(ThreeReplicas.required("kubernetes.directory")).toAbsolutePath());
    /** What the reader of the page needs of the repository. */
    private final Path clone = kubernetes.directory().resolve("clone");

    Kubernetes kubernetes() {
        return kubernetes;
    }

    /** Makes the image, the clone and the namespace {@code shop}. */
    void prepare() throws IOException {
        kubernetes.storeImages("raft-config", StorePage.ROOT.resolve("store"));
        Cluster.delete(clone);
        Files.createDirectories(clone);
        Files.createSymbolicLink(clone.resolve("store"), StorePage.ROOT.resolve("store"));
        Files.createSymbolicLink(clone.resolve("cli"), StorePage.ROOT.resolve("cli"));
        kubernetes.run("cp", "-r", Manifests.DIRECTORY.toString(), clone.toString());
        edit("registry.example.com/raft-config", "docker.io/library/raft-config");
        shell("kubectl create namespace shop");
    }

    void deployWithKustomize() {
        shell(StorePage.blocks("Deploy the store").getFirst());
    }

    /** Deploys a service with its generated manifest, into the namespace {@code shop}. */
    void deploy(String kind, String name) {
        Path target = SERVICES.resolve(name);
        kubernetes.images(name, target.resolve("quarkus-app"));
        asAdmin(StorePage.blocks("Connect a service on Kubernetes").get(1).replace("orders", name).replace("target",
                "'" + target + "'"));
        shell("kubectl -n shop rollout status " + kind + "/" + name);
        assertThat(shell("kubectl -n shop get pods --selector=raft-config.quarkiverse.io/follower=true")).contains(name);
        assertThat(bankOf("shop", name)).isEqualTo("old");
    }

    ServiceReads reads(String namespace, String service) {
        return new ServiceReads(kubernetes, address(namespace, service), "/payments");
    }

    /** Waits until the Service has a pod. */
    String bankOf(String namespace, String service) {
        return shell(
                "curl -sf --max-time 30 --retry 200 --retry-delay 1 --retry-all-errors http://" + address(namespace, service)
                        + "/payments");
    }

    String address(String namespace, String service) {
        return shell("kubectl -n " + namespace + " get service " + service + " -o jsonpath={.spec.clusterIP}");
    }

    /** With the forwarded port and the password of the page. */
    String asAdmin(String command) {
        String response = shell("""
                %s > /dev/null 2>&1 &
                trap "kill $!" EXIT
                curl -s -o /dev/null --retry 60 --retry-delay 1 --retry-connrefused http://127.0.0.1:8090/q/health/ready
                %s%s""".formatted(ACCESS.get(0).strip(), ACCESS.get(1), command));
        System.out.println(response);
        return response;
    }

    /** Changes {@code k8s/store/kustomization.yaml}. */
    void edit(String text, String replacement) throws IOException {
        write("k8s/store/kustomization.yaml",
                Files.readString(clone.resolve("k8s/store/kustomization.yaml")).replace(text, replacement));
    }

    /** @param file in the clone */
    void write(String file, String content) throws IOException {
        Files.writeString(clone.resolve(file), content);
    }

    String shell(String commands) {
        return kubernetes.run("env", "-C", clone.toString(), "timeout", String.valueOf(PATIENCE.toSeconds()), "sh", "-ec",
                commands);
    }

    @Override
    public void close() {
        kubernetes.close();
    }
}
