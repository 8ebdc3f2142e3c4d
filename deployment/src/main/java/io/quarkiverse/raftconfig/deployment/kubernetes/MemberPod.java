package io.quarkiverse.raftconfig.deployment.kubernetes;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

/**
 * Fills in what the application has left open in the generated pod of a member.
 *
 * @param wanted the pod of {@code k8s/}
 */
record MemberPod(ApplicationWorkload workload, PodSpec pod, PodSpec wanted) {

    private static final Logger LOG = Logger.getLogger("io.quarkiverse.raftconfig");

    /** The application may set these in its configuration. */
    private static final List<String> DEFAULTS = List.of("remove-gone-after", "replace-lost-after", "shutdown.majority-timeout",
            "startup.timeout", "peer.port", "health.ready-if-scaled-down");
    /** The StatefulSet decides these. What the configuration has is for another environment. */
    private static final List<String> IDENTITY = List.of("node-id", "members", "join", "data-dir");

    private static final long QUARKUS_GRACE_SECONDS = 10;
    /** For the pause before the stop, and for the application. */
    private static final long STOP_SECONDS = 30;

    void complete(boolean isOpenShift) {
        PodSettings settings = workload.settings(pod);
        completeSettings(settings, workload.settings(wanted));
        completeContainer(settings, workload.container(wanted));
        new MemberProbes(workload, settings, workload.container(wanted)).complete();
        completeSecurity(isOpenShift);
        completeGracePeriod(settings);
        if (pod.getTopologySpreadConstraints().isEmpty()) {
            pod.setTopologySpreadConstraints(wanted.getTopologySpreadConstraints());
        }
        fill(pod, wanted, PodSpec::getAffinity, PodSpec::setAffinity);
        fill(pod, wanted, PodSpec::getEnableServiceLinks, PodSpec::setEnableServiceLinks);
        if (pod.getServiceAccountName() == null) {
            // Otherwise the application uses the API of Kubernetes.
            fill(pod, wanted, PodSpec::getAutomountServiceAccountToken, PodSpec::setAutomountServiceAccountToken);
        }
    }

    private void completeGracePeriod(PodSettings settings) {
        long written = Objects.requireNonNullElse(pod.getTerminationGracePeriodSeconds(), QUARKUS_GRACE_SECONDS);
        long needed = settings.seconds("shutdown.majority-timeout").map(it -> it + STOP_SECONDS)
                .orElse(wanted.getTerminationGracePeriodSeconds());
        if (written == QUARKUS_GRACE_SECONDS) {
            pod.setTerminationGracePeriodSeconds(needed);
        } else if (written < needed) {
            LOG.warnf(
                    "The StatefulSet has terminationGracePeriodSeconds: %d, but a member may delay its stop for %d seconds to "
                            + "keep the majority. Kubernetes would kill it earlier. Raise the period, or lower %s",
                    written, needed,
                    key("shutdown.majority-timeout"));
        }
    }

    /** Without the options of the JVM, which would hide those of the image. */
    private static void completeSettings(PodSettings own, PodSettings wanted) {
        DEFAULTS.forEach(it -> own.setDefault(it, wanted.value(it).orElseThrow()));
        for (String name : IDENTITY) {
            if (own.has(name) && own.inEnvironment(name).isEmpty()) {
                LOG.warnf("The generated StatefulSet replaces %s, because each pod has a name and a volume of its own. "
                        + "To choose the value yourself, set the variable %s in the manifest", key(name),
                        PodSettings.variable(name));
            }
            own.add(wanted.inEnvironment(name).orElseThrow());
        }
        EnvVar secret = wanted.inEnvironment("peer.secret").orElseThrow();
        if (own.has("peer.secret") || own.has("peer.tls-configuration-name")) {
            secret.getValueFrom().getSecretKeyRef().setOptional(true);
        }
        own.add(secret);
        own.add(wanted.inEnvironment("peer.previous-secret").orElseThrow());
        // With a new key in place of its own, the application could not read its secrets.
        Stream.of("secrets.key", "admin-password").filter(it -> !own.has(it))
                .forEach(it -> own.add(wanted.inEnvironment(it).orElseThrow()));
        // Only run-java.sh reads this one, and only if the options have no size for the heap.
        wanted.container().getEnv().stream().filter(it -> it.getName().equals("JAVA_MAX_MEM_RATIO")).forEach(own::add);
    }

    private static void completeContainer(PodSettings settings, Container wanted) {
        Container own = settings.container();
        if (own.getPorts().stream().noneMatch(it -> "peer".equals(it.getName()))) {
            ContainerPort peer = wanted.getPorts().stream().filter(it -> it.getName().equals("peer")).findFirst().orElseThrow();
            settings.number("peer.port").ifPresent(peer::setContainerPort);
            own.getPorts().add(peer);
        }
        own.setResources(withRequests(own.getResources(), wanted.getResources().getRequests()));
        fill(own, wanted, Container::getLifecycle, Container::setLifecycle);
        fill(own, wanted, Container::getSecurityContext, Container::setSecurityContext);
    }

    /** A context of the application decides the user. Any user needs {@code fsGroup} to write to the volume. */
    private void completeSecurity(boolean isOpenShift) {
        // OpenShift chooses them for each project, and rejects pods with others.
        PodSecurityContext usual = isOpenShift
                ? wanted.getSecurityContext().edit().withRunAsUser(null).withRunAsGroup(null).withFsGroup(null).build()
                : wanted.getSecurityContext();
        PodSecurityContext own = Objects.requireNonNullElse(pod.getSecurityContext(), usual);
        fill(own, usual, PodSecurityContext::getFsGroup, PodSecurityContext::setFsGroup);
        fill(own, usual, PodSecurityContext::getSeccompProfile, PodSecurityContext::setSeccompProfile);
        pod.setSecurityContext(own);
    }

    private static <T, V> void fill(T own, T wanted, Function<T, V> getter, BiConsumer<T, V> setter) {
        if (getter.apply(own) == null) {
            setter.accept(own, getter.apply(wanted));
        }
    }

    /** A limit without a request is also the request. */
    private static ResourceRequirements withRequests(@Nullable ResourceRequirements own, Map<String, Quantity> wanted) {
        ResourceRequirements resources = own == null ? new ResourceRequirements() : own;
        Map<String, Quantity> requests = new LinkedHashMap<>(wanted);
        requests.keySet().removeAll(resources.getLimits().keySet());
        requests.putAll(resources.getRequests());
        return new ResourceRequirementsBuilder(resources).withRequests(requests).build();
    }
}
