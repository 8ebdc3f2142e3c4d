package io.quarkiverse.raftconfig.it.cluster.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;

/** What a cluster on Kubernetes stands on, in {@code k8s/}. Every field there is one that Kubernetes knows. */
class ManifestsTest {
    private static final Map<String, String> SHOP = Map.of("app.kubernetes.io/name", "shop");

    @Test
    void theKustomizationNamesEveryFile() throws IOException {
        // when the kustomization is read
        JsonNode kustomization = Manifests.kustomization();

        // then it holds nothing but what this test knows, and leaves no file out
        assertThat(kustomization.fieldNames()).toIterable().containsExactlyInAnyOrder("apiVersion", "kind", "resources",
                "configurations", "labels", "images");
        assertThat(kustomization.path("resources")).extracting(JsonNode::asText).containsExactlyInAnyOrderElementsOf(
                Manifests.files().stream().filter(file -> !file.matches("(kustomization|renaming).yaml")).toList());
        assertThat(Manifests.all()).hasSize(10);
    }

    @Test
    void theReplicasFindEachOtherBeforeTheyAreReady() throws IOException {
        // given the service that gives each replica a name
        Service peers = Manifests.one(Service.class, "shop-peers");
        StatefulSet set = Manifests.one(StatefulSet.class, "shop");

        // then the names are those of the set, resolve before there is a leader, and all replicas start at once
        assertThat(peers.getSpec().getClusterIP()).isEqualTo("None");
        assertThat(peers.getSpec().getPublishNotReadyAddresses()).isTrue();
        assertThat(peers.getSpec().getSelector()).isEqualTo(SHOP);
        assertThat(set.getSpec().getServiceName()).isEqualTo(peers.getMetadata().getName());
        assertThat(set.getSpec().getPodManagementPolicy()).isEqualTo("Parallel");
        assertThat(set.getSpec().getReplicas()).isEqualTo(3);
        assertThat(set.getSpec().getSelector().getMatchLabels()).isEqualTo(SHOP);
        assertThat(set.getSpec().getTemplate().getMetadata().getLabels()).containsAllEntriesOf(SHOP);
    }

    @Test
    void thePodsFindEachOtherByTheirService() throws IOException {
        StatefulSet set = Manifests.one(StatefulSet.class, "shop");

        // then the pods of the first start are the voters, each under its own name
        assertThat(variable("QUARKUS_RAFT_CONFIG_DISCOVERY_SERVICE").getValue()).isEqualTo(set.getSpec().getServiceName());
        assertThat(variable("QUARKUS_RAFT_CONFIG_DISCOVERY_REPLICAS").getValue())
                .isEqualTo(set.getSpec().getReplicas().toString());
        assertThat(variable("QUARKUS_RAFT_CONFIG_PEER_PORT").getValue()).isEqualTo(Integer.toString(port("peer")));
        assertThat(variable("QUARKUS_RAFT_CONFIG_NODE_ID").getValueFrom().getFieldRef().getFieldPath())
                .isEqualTo("metadata.name");
    }

    @Test
    void aPodThatStopsStillAnswersUntilItsServiceDoesNotNameIt() throws IOException {
        int pause = Integer.parseInt(shop().getLifecycle().getPreStop().getExec().getCommand().get(1));
        assertThat(pause).isPositive().isLessThan(pod().getTerminationGracePeriodSeconds().intValue() / 2);
    }

    @Test
    void theReplicasTalkOverTlsWithASecretThatIsNotInTheseFiles() throws IOException {
        // given where the secret comes from, and the one before it while it is changed
        SecretKeySelector secret = variable("QUARKUS_RAFT_CONFIG_PEER_SECRET").getValueFrom().getSecretKeyRef();
        SecretKeySelector previous = variable("QUARKUS_RAFT_CONFIG_PEER_PREVIOUS_SECRET").getValueFrom().getSecretKeyRef();

        // then a pod can't start without the first, and the documented command creates it
        assertThat(secret.getOptional()).isNull();
        assertThat(Files.readString(Manifests.DIRECTORY.resolveSibling("docs/how-to/embed.md")))
                .contains("kubectl create secret generic " + secret.getName() + " --from-literal=" + secret.getKey() + "=");
        assertThat(previous.getName()).isEqualTo(secret.getName());
        assertThat(previous.getOptional()).isTrue();

        // and nothing allows plain text
        assertThat(shop().getEnv()).extracting(EnvVar::getName).doesNotContain("QUARKUS_RAFT_CONFIG_PEER_INSECURE");
    }

    @Test
    void theFirstStartHasTimeToFindAllMembers() throws IOException {
        // given the time that a start may wait
        long start = Duration.parse("PT" + variable("QUARKUS_RAFT_CONFIG_STARTUP_TIMEOUT").getValue()).toSeconds();

        // then it is long, and Kubernetes waits longer still before it kills the pod
        Probe startup = shop().getStartupProbe();
        assertThat(start).isGreaterThanOrEqualTo(300);
        assertThat((long) startup.getPeriodSeconds() * startup.getFailureThreshold()).isGreaterThan(start);
    }

    @Test
    void anExecutableGetsNoOptionsOfAJvmAndAsMuchTimeToStart() throws IOException {
        JsonNode executable = Manifests.patch("native").at("/spec/template/spec/containers/0");
        Probe startup = shop().getStartupProbe();

        assertThat(executable.path("name").asText()).isEqualTo(shop().getName());
        assertThat(executable.path("env").findValuesAsText("name")).containsExactlyInAnyOrderElementsOf(
                shop().getEnv().stream().map(EnvVar::getName).filter(it -> it.startsWith("JAVA_")).toList());
        assertThat(
                executable.at("/startupProbe/periodSeconds").asInt() * executable.at("/startupProbe/failureThreshold").asInt())
                .isEqualTo(startup.getPeriodSeconds() * startup.getFailureThreshold());
    }

    @Test
    void aPodStaysInItsServiceWithoutAMajority() throws IOException {
        assertThat(variable("QUARKUS_RAFT_CONFIG_HEALTH_READINESS").getValue()).isEqualTo("once");
        assertThat(variable("QUARKUS_RAFT_CONFIG_HEALTH_READY_IF_SCALED_DOWN").getValue()).isEqualTo("true");
    }

    @Test
    void aPodLeavesItsServiceBeforeTheStoreRestartsIt() throws IOException {
        Probe readiness = shop().getReadinessProbe();
        long drain = Duration.parse("PT" + variable("QUARKUS_RAFT_CONFIG_RESTART_DRAIN_TIME").getValue()).toSeconds();

        assertThat(variable("QUARKUS_RAFT_CONFIG_RESTART_SUPERVISED").getValue()).isEqualTo("true");
        assertThat(drain).isGreaterThan((long) readiness.getPeriodSeconds() * readiness.getFailureThreshold());
    }

    @Test
    void eachProbeAsksItsOwnQuestion() throws IOException {
        assertThat(path(shop().getStartupProbe())).isEqualTo("/q/health/started");
        assertThat(path(shop().getReadinessProbe())).isEqualTo("/q/health/ready");
        assertThat(path(shop().getLivenessProbe())).isEqualTo("/q/health/live");
    }

    @Test
    void whatAReplicaMustNotLoseIsOnItsOwnVolume() throws IOException {
        StatefulSet set = Manifests.one(StatefulSet.class, "shop");
        String dataDir = variable("QUARKUS_RAFT_CONFIG_DATA_DIR").getValue();

        // then the data directory lies on a claimed volume
        VolumeMount mount = shop().getVolumeMounts().stream().filter(each -> dataDir.startsWith(each.getMountPath() + "/"))
                .findFirst().orElseThrow();
        assertThat(set.getSpec().getVolumeClaimTemplates()).extracting(claim -> claim.getMetadata().getName())
                .containsExactly(mount.getName());
        assertThat(set.getSpec().getVolumeClaimTemplates().getFirst().getSpec().getAccessModes())
                .containsExactly("ReadWriteOnce");

        // and that volume outlives the pod, the scaling and the set
        assertThat(set.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenDeleted()).isEqualTo("Retain");
        assertThat(set.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenScaled()).isEqualTo("Retain");
    }

    @Test
    void aPodMayDoNoMoreThanItMust() throws IOException {
        PodSpec pod = pod();
        assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
        assertThat(pod.getSecurityContext().getRunAsUser()).isPositive();
        assertThat(pod.getSecurityContext().getSeccompProfile().getType()).isEqualTo("RuntimeDefault");
        assertThat(pod.getAutomountServiceAccountToken()).isFalse();
        assertThat(pod.getEnableServiceLinks()).isFalse();
        for (Container container : pod.getContainers()) {
            assertThat(container.getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
            assertThat(container.getSecurityContext().getAllowPrivilegeEscalation()).isFalse();
            assertThat(container.getSecurityContext().getCapabilities().getDrop()).containsExactly("ALL");
            assertThat(container.getSecurityContext().getCapabilities().getAdd()).isEmpty();
        }
    }

    @Test
    void aPodRunsTheImagesOfQuarkusAndOpensTheDataOfEarlierPods() throws IOException {
        // given the user that all data was written as since 0.1.0, which is readable for that user alone
        PodSecurityContext context = pod().getSecurityContext();
        assertThat(context.getRunAsUser()).isEqualTo(1001);

        // then its group is the one that may execute run-java.sh in an image from Dockerfile.jvm
        assertThat(context.getRunAsGroup()).isZero();

        // and data that another user wrote is opened by its group, also if another user owns the root of the volume
        assertThat(context.getFsGroup()).isEqualTo(1001);
        assertThat(context.getFsGroupChangePolicy()).isEqualTo("Always");

        // and the pod that recovers a replica, in the documentation, is the same user
        assertThat(Files.readString(Manifests.DIRECTORY.resolveSibling("docs/reference/members.md")))
                .contains("runAsUser: 1001, runAsGroup: 0, fsGroup: 1001,");
    }

    @Test
    void maintenanceTakesOneReplicaAtATime() throws IOException {
        PodDisruptionBudget budget = Manifests.one(PodDisruptionBudget.class, "shop");
        assertThat(budget.getSpec().getMaxUnavailable()).isEqualTo(new IntOrString(1));
        assertThat(budget.getSpec().getSelector().getMatchLabels()).isEqualTo(SHOP);
    }

    @Test
    void onlyReplicasReachThePeerPort() throws IOException {
        NetworkPolicy policy = Manifests.one(NetworkPolicy.class, "shop");
        assertThat(policy.getSpec().getPodSelector().getMatchLabels()).isEqualTo(SHOP);
        assertThat(policy.getSpec().getPolicyTypes()).containsExactly("Ingress");

        // when the rules for the peer port are read
        var toPeerPort = policy.getSpec().getIngress().stream()
                .filter(rule -> rule.getPorts().isEmpty() || rule.getPorts().stream()
                        .anyMatch(port -> Arrays.<Object> asList("peer", port("peer")).contains(port.getPort().getValue())))
                .toList();

        // then there is one, which allows only the pods of the set
        assertThat(toPeerPort).hasSize(1);
        assertThat(toPeerPort.getFirst().getFrom()).hasSize(1);
        assertThat(toPeerPort.getFirst().getFrom().getFirst().getPodSelector().getMatchLabels()).isEqualTo(SHOP);
        assertThat(toPeerPort.getFirst().getFrom().getFirst().getNamespaceSelector()).isNull();
        assertThat(toPeerPort.getFirst().getFrom().getFirst().getIpBlock()).isNull();
    }

    /** OVN-Kubernetes takes a rule with a named port for all ports or, in later versions, ignores the rule. */
    @Test
    void policiesHaveTheNumbersOfThePorts() throws IOException {
        assertThat(inAllManifests("(?ms)^kind: NetworkPolicy$(.*?)(?:^---|\\z)").flatMap(it -> matches("port: (.*)", it)))
                .containsOnly(String.valueOf(port("http")), String.valueOf(port("peer")), "7431");
    }

    /** Istio's ambient mode sends all traffic between pods to that port, so it gets around the rules for the others. */
    @Test
    void onlyTheComponentForIstioOpensItsTunnel() throws IOException {
        assertThat(Files.readString(Manifests.DIRECTORY.resolve("ambient/kustomization.yaml"))).contains("port: 15008");
        assertThat(inAllManifests("port: (15008)")).hasSize(1);
    }

    /** CRI-O 1.34 and Podman reject a short name if several registries could have it. */
    @Test
    void imagesNameTheirRegistry() throws IOException {
        // given the names that a kustomization replaces
        List<String> replaced = inAllManifests("- name: (\\S+)\\s+newName:").toList();
        Stream<String> images = inAllManifests("(?m)^(?: *image:|FROM) (\\S+)")
                .filter(it -> !replaced.contains(it.replaceFirst(":.*", "")));

        // then all other names begin with a host, and so do the replacements
        assertThat(Stream.concat(images, inAllManifests("newName: (\\S+)"))).hasSizeGreaterThan(5)
                .allMatch(it -> it.matches("[\\w-]+(\\.[\\w-]+)+/.+"));
    }

    /** The store is generated from the chart. So all that the other tests show of the shop also holds for the chart. */
    @Test
    void theStoreHasAllThatTheShopHas() throws IOException {
        List<String> ofShop = new ArrayList<>();
        for (JsonNode file : Manifests.kustomization().path("resources")) {
            ofShop.addAll(Manifests.fields(file.asText()));
        }

        // The store has its own image and resources, and a longer pause before its stop. Its key and its passwords are in
        // Secrets of their own. It needs no value to start, so it is restored while it runs.
        assertThat(ofShop.stream().map(it -> it.replace("shop", "raft-config"))
                .filter(it -> !it.matches(".*/(QUARKUS_RAFT_CONFIG_STARTUP_BACKUP_IF_PRESENT|raft-config-restore)/.*"))
                .filter(it -> !it.matches(".*/(memory|cpu|image|preStop/exec/command/1)=.*"))
                .filter(it -> !it.matches(".*/QUARKUS_RAFT_CONFIG_(SECRETS_KEY/valueFrom|ADMIN_PASSWORD)/.*")))
                .hasSizeGreaterThan(150).isSubsetOf(Manifests.fields("store/members.yaml"));
    }

    /** The first group of each match, in the Dockerfile of the store and in all files below {@code k8s/} but the chart. */
    private static Stream<String> inAllManifests(String pattern) throws IOException {
        List<String> texts = new ArrayList<>(List.of(Files.readString(Manifests.DIRECTORY.resolveSibling("store/Dockerfile"))));
        try (Stream<Path> files = Files.walk(Manifests.DIRECTORY)) {
            for (Path file : files.filter(it -> Files.isRegularFile(it) && !it.startsWith(Manifests.DIRECTORY.resolve("chart")))
                    .toList()) {
                texts.add(Files.readString(file));
            }
        }
        return texts.stream().flatMap(text -> matches(pattern, text));
    }

    private static Stream<String> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1));
    }

    private static PodSpec pod() throws IOException {
        return Manifests.one(StatefulSet.class, "shop").getSpec().getTemplate().getSpec();
    }

    private static Container shop() throws IOException {
        return pod().getContainers().getFirst();
    }

    private static int port(String name) {
        try {
            return shop().getPorts().stream().filter(port -> port.getName().equals(name)).map(ContainerPort::getContainerPort)
                    .findFirst().orElseThrow();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static EnvVar variable(String name) throws IOException {
        return shop().getEnv().stream().filter(variable -> variable.getName().equals(name)).findFirst().orElseThrow();
    }

    private static String path(Probe probe) {
        assertThat(probe.getHttpGet().getPort()).isEqualTo(new IntOrString("http"));
        return probe.getHttpGet().getPath();
    }
}
