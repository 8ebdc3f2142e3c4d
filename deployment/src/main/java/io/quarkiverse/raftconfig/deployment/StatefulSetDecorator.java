package io.quarkiverse.raftconfig.deployment;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.dekorate.kubernetes.decorator.ApplicationContainerDecorator;
import io.dekorate.kubernetes.decorator.Decorator;
import io.dekorate.kubernetes.decorator.NamedResourceDecorator;
import io.dekorate.kubernetes.decorator.ResourceProvidingDecorator;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesListBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.client.utils.Serialization;

/**
 * Adds to a generated StatefulSet what the nodes need, as {@code k8s/} has it, unless the application has configured it. These
 * files are in the jar of this module; there, {@code shop} stands for the name of the application.
 */
final class StatefulSetDecorator extends Decorator<KubernetesListBuilder> {
    private static final Logger LOG = Logger.getLogger("io.quarkiverse.raftconfig");
    private static final Pattern DOCUMENTS = Pattern.compile("^---$", Pattern.MULTILINE);
    private static final String OPENSHIFT = "openshift";
    private static final String HEADLESS = "-peers";
    private static final String FOUNDERS = "QUARKUS_RAFT_CONFIG_DISCOVERY_REPLICAS";
    private static final String VERSION = "app.kubernetes.io/version";

    /** The times of a generated probe, if the application has set none. */
    private static final Probe QUARKUS_DEFAULTS = new ProbeBuilder().withInitialDelaySeconds(5).withPeriodSeconds(10)
            .withTimeoutSeconds(10).withSuccessThreshold(1).withFailureThreshold(3).build();

    private final String target;
    private final Workload workload;

    /** @param target as in {@code quarkus.kubernetes.deployment-target} */
    StatefulSetDecorator(String target, Workload workload) {
        this.target = target;
        this.workload = workload;
    }

    /** After those that make the StatefulSet, and those that configure it. */
    @Override
    @SuppressWarnings({ "unchecked", "rawtypes" })
    public Class<? extends Decorator>[] after() {
        return new Class[] { ResourceProvidingDecorator.class, NamedResourceDecorator.class,
                ApplicationContainerDecorator.class };
    }

    @Override
    public void visit(KubernetesListBuilder list) {
        if (workload.statefulSet(list.buildItems()).isEmpty()) {
            LOG.warnf(
                    "The generated manifest %s.yml has no StatefulSet, so its pods lose their data. This is fine for followers. "
                            + "For members of a cluster of quarkus-raft-config, %s",
                    target, way());
            return;
        }
        List<HasMetadata> items = new ArrayList<>();
        for (HasMetadata item : list.buildItems()) {
            if (item instanceof StatefulSet set && workload.owns(set)) {
                String name = set.getMetadata().getName();
                int first = items.size();
                items.add(completed(set, (StatefulSet) template("statefulset.yaml", name).get(0)));
                template("services.yaml", name).stream().filter(it -> it.getMetadata().getName().endsWith(HEADLESS))
                        .forEach(items::add);
                items.addAll(template("poddisruptionbudget.yaml", name));
                items.subList(first, items.size())
                        .forEach(it -> it.getMetadata().setNamespace(set.getMetadata().getNamespace()));
            } else if (item instanceof Service service && workload.owns(service)) {
                items.add(new ServiceBuilder(service).editSpec().removeFromSelector(VERSION).endSpec().build());
            } else {
                items.add(item);
            }
        }
        list.withItems(items);
    }

    /** Quarkus ignores the kind of deployment for other targets than these two. */
    private String way() {
        return switch (target) {
            case "kubernetes", OPENSHIFT -> "set quarkus." + target + ".deployment-kind=StatefulSet";
            default -> "use kubernetes.yml, with quarkus.kubernetes.deployment-kind=StatefulSet";
        };
    }

    private static List<HasMetadata> template(String file, String name) {
        try (InputStream in = Objects.requireNonNull(StatefulSetDecorator.class.getResourceAsStream("/k8s/" + file), file)) {
            String yaml = new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("shop", name);
            List<HasMetadata> resources = new ArrayList<>();
            for (String document : DOCUMENTS.split(yaml, -1)) {
                resources.add(Serialization.unmarshal(document, HasMetadata.class));
            }
            return resources;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private StatefulSet completed(StatefulSet set, StatefulSet template) {
        StatefulSetSpec spec = set.getSpec();
        StatefulSetSpec wanted = template.getSpec();
        // 1 is the default of quarkus.kubernetes.replicas.
        Integer replicas = spec.getReplicas() == null || spec.getReplicas() == 1 ? wanted.getReplicas() : spec.getReplicas();
        return new StatefulSetBuilder(set).editSpec()
                .withReplicas(replicas)
                // The selector of a StatefulSet can't be changed, so it must not have the version.
                .editSelector().removeFromMatchLabels(VERSION).endSelector()
                .withServiceName(wanted.getServiceName())
                .withPodManagementPolicy(wanted.getPodManagementPolicy())
                .withPersistentVolumeClaimRetentionPolicy(wanted.getPersistentVolumeClaimRetentionPolicy())
                .withVolumeClaimTemplates(merged(wanted.getVolumeClaimTemplates(), spec.getVolumeClaimTemplates(),
                        it -> it.getMetadata().getName()))
                .editTemplate().withSpec(completed(spec.getTemplate().getSpec(), wanted.getTemplate().getSpec(), replicas))
                .endTemplate()
                .endSpec().build();
    }

    private PodSpec completed(PodSpec pod, PodSpec wanted, int replicas) {
        List<Container> containers = new ArrayList<>(pod.getContainers());
        Container own = workload.container(pod);
        containers.set(containers.indexOf(own), completed(own, wanted.getContainers().get(0), replicas));
        PodSpecBuilder builder = new PodSpecBuilder(pod).withContainers(containers)
                .withEnableServiceLinks(wanted.getEnableServiceLinks())
                .withTerminationGracePeriodSeconds(Math.max(wanted.getTerminationGracePeriodSeconds(),
                        Objects.requireNonNullElse(pod.getTerminationGracePeriodSeconds(), 0L)))
                .withVolumes(merged(wanted.getVolumes(), pod.getVolumes(), it -> it.getName()));
        if (pod.getTopologySpreadConstraints().isEmpty()) {
            builder.withTopologySpreadConstraints(wanted.getTopologySpreadConstraints());
        }
        if (pod.getAffinity() == null) {
            builder.withAffinity(wanted.getAffinity());
        }
        if (pod.getServiceAccountName() == null) {
            // Otherwise the application uses the API of Kubernetes.
            builder.withAutomountServiceAccountToken(wanted.getAutomountServiceAccountToken());
        }
        if (pod.getSecurityContext() == null) {
            builder.withSecurityContext(wanted.getSecurityContext());
            if (target.equals(OPENSHIFT)) {
                // OpenShift chooses them for each project, and rejects pods with others.
                builder.editSecurityContext().withRunAsUser(null).withRunAsGroup(null).withFsGroup(null).endSecurityContext();
            }
        }
        return builder.build();
    }

    private static Container completed(Container container, Container wanted, int replicas) {
        ContainerBuilder builder = new ContainerBuilder(container)
                .withPorts(merged(wanted.getPorts().stream().filter(it -> it.getName().equals("peer")).toList(),
                        container.getPorts(), it -> it.getName()))
                .withEnv(merged(
                        wanted.getEnv().stream().filter(it -> !it.getName().equals(ReadinessDecorator.VARIABLE))
                                .map(it -> it.getName().equals(FOUNDERS) ? founders(it, replicas) : it)
                                .toList(),
                        container.getEnv(), it -> it.getName()))
                .withVolumeMounts(merged(wanted.getVolumeMounts(), container.getVolumeMounts(), it -> it.getName()))
                .withResources(withRequests(container.getResources(), wanted.getResources().getRequests()))
                .withStartupProbe(timed(container.getStartupProbe(), wanted.getStartupProbe()))
                .withReadinessProbe(timed(container.getReadinessProbe(), wanted.getReadinessProbe()))
                .withLivenessProbe(timed(container.getLivenessProbe(), wanted.getLivenessProbe()))
                .withLifecycle(container.getLifecycle() == null ? wanted.getLifecycle() : container.getLifecycle())
                .withSecurityContext(container.getSecurityContext() == null ? wanted.getSecurityContext()
                        : container.getSecurityContext());
        if (container.getStartupProbe() == null) {
            LOG.warn("The generated Kubernetes manifest has no startup probe, so an update does not wait for the nodes of "
                    + "quarkus-raft-config. Add the extension quarkus-smallrye-health");
        }
        return builder.build();
    }

    /** A limit without a request is also the request. */
    private static ResourceRequirements withRequests(@Nullable ResourceRequirements own, Map<String, Quantity> wanted) {
        ResourceRequirements resources = own == null ? new ResourceRequirements() : own;
        Map<String, Quantity> requests = new LinkedHashMap<>(wanted);
        requests.keySet().removeAll(resources.getLimits().keySet());
        requests.putAll(resources.getRequests());
        return new ResourceRequirementsBuilder(resources).withRequests(requests).build();
    }

    /** The path and the port are those of the application, and so are the times that it has set. */
    private static @Nullable Probe timed(@Nullable Probe own, Probe wanted) {
        return own == null ? null
                : new ProbeBuilder(own)
                        .withInitialDelaySeconds(time(own, wanted, Probe::getInitialDelaySeconds))
                        .withPeriodSeconds(time(own, wanted, Probe::getPeriodSeconds))
                        .withTimeoutSeconds(time(own, wanted, Probe::getTimeoutSeconds))
                        .withSuccessThreshold(time(own, wanted, Probe::getSuccessThreshold))
                        .withFailureThreshold(time(own, wanted, Probe::getFailureThreshold)).build();
    }

    private static @Nullable Integer time(Probe own, Probe wanted, Function<Probe, Integer> field) {
        return Objects.equals(field.apply(own), field.apply(QUARKUS_DEFAULTS)) ? field.apply(wanted) : field.apply(own);
    }

    /** The cluster is founded when all founders run. */
    private static EnvVar founders(EnvVar wanted, int replicas) {
        return new EnvVar(wanted.getName(), String.valueOf(Math.min(replicas, Integer.parseInt(wanted.getValue()))), null);
    }

    /** Those of the application, and the wanted ones that it does not have. */
    private static <T> List<T> merged(List<T> wanted, List<T> own, Function<T, String> name) {
        List<T> merged = new ArrayList<>(own);
        wanted.stream().filter(it -> own.stream().noneMatch(other -> name.apply(other).equals(name.apply(it))))
                .forEach(merged::add);
        return merged;
    }
}
