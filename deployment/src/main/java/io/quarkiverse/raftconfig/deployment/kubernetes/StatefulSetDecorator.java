package io.quarkiverse.raftconfig.deployment.kubernetes;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.dekorate.kubernetes.decorator.ApplicationContainerDecorator;
import io.dekorate.kubernetes.decorator.Decorator;
import io.dekorate.kubernetes.decorator.NamedResourceDecorator;
import io.dekorate.kubernetes.decorator.ResourceProvidingDecorator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesListBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.Serialization;

/**
 * Adds to a generated StatefulSet what the nodes need, as {@code k8s/} has it, unless the application has configured it. These
 * files are in the jar of this module; there, {@code shop} stands for the name of the application.
 */
final class StatefulSetDecorator extends Decorator<KubernetesListBuilder> {
    private static final Logger LOG = Logger.getLogger("io.quarkiverse.raftconfig");
    private static final Pattern DOCUMENTS = Pattern.compile("^---$", Pattern.MULTILINE);
    private static final String OPENSHIFT = "openshift";
    private static final String VERSION = "app.kubernetes.io/version";

    private final String target;
    private final ApplicationWorkload workload;
    private final FragmentDecorator fragment;

    StatefulSetDecorator(ApplicationWorkload workload, FragmentDecorator fragment) {
        this.target = workload.target();
        this.workload = workload;
        this.fragment = fragment;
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
        List<HasMetadata> items = new ArrayList<>(list.buildItems());
        StatefulSet set = workload.statefulSet(items).orElse(null);
        if (set == null) {
            if (workload.followers(items).isEmpty()) {
                LOG.warnf(
                        "The generated manifest %s.yml has no StatefulSet. A Deployment of several members is several separate "
                                + "stores, and each loses its data with its pod. This is fine for followers. For members of a "
                                + "cluster of quarkus-raft-config, %s",
                        target, way());
            }
            return;
        }
        items.stream().filter(workload::owns).forEach(StatefulSetDecorator::selectAllVersions);
        if (settings(set).follows()) {
            fragment.replicas().ifPresent(set.getSpec()::setReplicas);
        } else {
            fragment.restoreClaims(set);
            complete(set, template("statefulset.yaml", StatefulSet.class).getSpec());
            Stream.concat(headlessService(set, items).stream(), budget(set, items).stream()).forEach(it -> {
                it.getMetadata().setNamespace(set.getMetadata().getNamespace());
                items.add(it);
            });
        }
        new DeploymentExtras(workload).addTo(set, items);
        new Autoscalers(workload).retarget(items, set.getSpec(), voters(settings(set)));
        list.withItems(items);
    }

    private static int voters(PodSettings settings) {
        return settings.follows() ? 0
                : Math.max(settings.number("voters").orElse(0), settings.number("discovery.replicas").orElse(0));
    }

    /** The selector of a StatefulSet can't be changed, and during an update it has pods of two versions. */
    private static void selectAllVersions(HasMetadata item) {
        if (item instanceof StatefulSet set) {
            set.setSpec(set.getSpec().edit().editSelector().removeFromMatchLabels(VERSION).endSelector().build());
        } else if (item instanceof Service service) {
            service.setSpec(service.getSpec().edit().removeFromSelector(VERSION).build());
        }
    }

    /** Quarkus ignores the kind of deployment for other targets than these two. */
    private String way() {
        return switch (target) {
            case "kubernetes", OPENSHIFT -> "set quarkus." + target + ".deployment-kind=StatefulSet";
            default -> "use kubernetes.yml, with quarkus.kubernetes.deployment-kind=StatefulSet";
        };
    }

    /** The first resource of the file. */
    private <T> T template(String file, Class<T> kind) {
        try (InputStream in = Objects.requireNonNull(StatefulSetDecorator.class.getResourceAsStream("/k8s/" + file), file)) {
            String yaml = new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("shop", workload.name());
            return Serialization.unmarshal(DOCUMENTS.split(yaml, -1)[0], kind);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private PodSettings settings(StatefulSet set) {
        return workload.settings(set.getSpec().getTemplate().getSpec());
    }

    private void complete(StatefulSet set, StatefulSetSpec wanted) {
        StatefulSetSpec spec = set.getSpec();
        if ("OrderedReady".equals(spec.getPodManagementPolicy())) {
            throw workload.cannotKeep("with podManagementPolicy: OrderedReady, the first pod would wait for the others forever",
                    "Remove that line");
        }
        spec.setPodManagementPolicy(wanted.getPodManagementPolicy());
        if (spec.getPersistentVolumeClaimRetentionPolicy() == null) {
            spec.setPersistentVolumeClaimRetentionPolicy(wanted.getPersistentVolumeClaimRetentionPolicy());
        }
        completeReplicas(spec, settings(set), wanted.getReplicas());
        completeServiceName(spec, settings(set), wanted.getServiceName());
        warnOfOrdinals(spec);
        ManifestNotes notes = new ManifestNotes(workload, spec.getTemplate().getSpec());
        new MemberPod(workload, spec.getTemplate().getSpec(), wanted.getTemplate().getSpec())
                .complete(target.equals(OPENSHIFT));
        new MemberVolumes(workload, spec, wanted).complete();
        LOG.info(notes.describe(set.getMetadata().getNamespace()));
    }

    private void warnOfOrdinals(StatefulSetSpec spec) {
        int start = spec.getOrdinals() == null ? 0 : Objects.requireNonNullElse(spec.getOrdinals().getStart(), 0);
        if (start > 0) {
            LOG.warnf("The StatefulSet has ordinals.start: %d, but a new store needs the pod %s-0, and would "
                    + "wait for it forever. Remove ordinals", start, workload.name());
        }
    }

    /** The cluster is founded when all founders run. */
    private void completeReplicas(StatefulSetSpec spec, PodSettings settings, int usual) {
        Optional<Integer> founders = settings.number("discovery.replicas");
        // Quarkus writes 1 if the application has set nothing.
        if (Objects.requireNonNullElse(spec.getReplicas(), 1) == 1
                && !workload.hasSetting("replicas")) {
            spec.setReplicas(Math.max(usual, founders.orElse(usual)));
        }
        fragment.replicas().ifPresent(it -> raiseReplicas(spec, it));
        int replicas = spec.getReplicas();
        if (replicas > 0 && replicas < founders.orElse(0)) {
            throw workload.cannotKeep("it has " + replicas + " replicas, but " + key("discovery.replicas") + " is "
                    + founders.orElseThrow() + ", so they would never form a cluster", "Raise the first or lower the second");
        }
        settings.setDefault("discovery.replicas", String.valueOf(replicas == 0 ? usual : Math.min(replicas, usual)));
    }

    /** More replicas only add learners. Fewer would change the voters of a store that runs. */
    private void raiseReplicas(StatefulSetSpec spec, int ofDeployment) {
        if (ofDeployment < spec.getReplicas()) {
            LOG.warnf("The StatefulSet has %d replicas, one for each voter, and not the %d of the Deployment in "
                    + "src/main/kubernetes. For fewer, set %s", spec.getReplicas(), ofDeployment, workload.setting("replicas"));
        }
        spec.setReplicas(Math.max(spec.getReplicas(), ofDeployment));
    }

    private void completeServiceName(StatefulSetSpec spec, PodSettings settings, String usual) {
        // Quarkus writes the name of the ordinary Service if the application has set nothing.
        if (spec.getServiceName() == null || spec.getServiceName().equals(workload.name())) {
            spec.setServiceName(usual);
        }
        String name = spec.getServiceName();
        String discovered = settings.value("discovery.service").orElse(name);
        if (!(discovered + ".").startsWith(name + ".") && !discovered.startsWith("$(")) {
            throw workload.cannotKeep(
                    key("discovery.service") + " is " + discovered + ", but the Service of the pods is " + name,
                    "Remove that setting, or set the serviceName of the StatefulSet");
        }
        settings.setDefault("discovery.service", name);
    }

    /** Empty if the application has written it. */
    private Optional<HasMetadata> headlessService(StatefulSet set, List<HasMetadata> manifest) {
        String name = set.getSpec().getServiceName();
        for (HasMetadata item : manifest) {
            if (item instanceof Service own && name.equals(own.getMetadata().getName())) {
                if (!"None".equals(own.getSpec().getClusterIP())
                        || !Boolean.TRUE.equals(own.getSpec().getPublishNotReadyAddresses())) {
                    throw workload.cannotKeep("the pods would not find each other by the Service " + name,
                            "Remove it, or set clusterIP: None and publishNotReadyAddresses: true");
                }
                return Optional.empty();
            }
        }
        Service service = template("services.yaml", Service.class);
        service.getMetadata().setName(name);
        settings(set).number("peer.port").ifPresent(service.getSpec().getPorts().getFirst()::setPort);
        return Optional.of(service);
    }

    /** Empty if the application has written one: Kubernetes never evicts a pod that has two. */
    private Optional<HasMetadata> budget(StatefulSet set, List<HasMetadata> manifest) {
        PodDisruptionBudget budget = template("poddisruptionbudget.yaml", PodDisruptionBudget.class);
        for (HasMetadata item : manifest) {
            if (item instanceof PodDisruptionBudget own) {
                if (selects(own.getSpec().getSelector(), set.getSpec().getTemplate().getMetadata().getLabels())) {
                    return Optional.empty();
                } else if (workload.owns(own)) {
                    budget.getMetadata().setName(set.getSpec().getServiceName());
                }
            }
        }
        return Optional.of(budget);
    }

    private static boolean selects(@Nullable LabelSelector selector, Map<String, String> labels) {
        return selector != null && labels.entrySet().containsAll(selector.getMatchLabels().entrySet())
                && selector.getMatchExpressions().stream().allMatch(it -> switch (it.getOperator()) {
                    case "In" -> it.getValues().contains(labels.get(it.getKey()));
                    case "NotIn" -> !it.getValues().contains(labels.get(it.getKey()));
                    case "Exists" -> labels.containsKey(it.getKey());
                    default -> !labels.containsKey(it.getKey());
                });
    }
}
