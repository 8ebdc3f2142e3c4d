package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.dekorate.kubernetes.decorator.ApplicationContainerDecorator;
import io.dekorate.kubernetes.decorator.Decorator;
import io.dekorate.kubernetes.decorator.NamedResourceDecorator;
import io.dekorate.kubernetes.decorator.ResourceProvidingDecorator;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesListBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

/**
 * Quarkus generates a Job that runs the application once before its pods start, for Flyway or Liquibase. Its node must not be a
 * member. It follows the cluster, and uses the deployed values if there is none: the first pods wait for this Job. If the
 * application follows another store, no member waits for the Job, so it waits for the stored values as the application does.
 */
final class InitJobDecorator extends Decorator<KubernetesListBuilder> {
    private static final String FOLLOWERS_PORT = "7431";
    /** Enough to take the values of a member without a majority. */
    private static final String TIMEOUT = "15s";
    /** The default of Quarkus for the container that waits for the Job. */
    private static final String WAIT_IMAGE = "groundnuty/k8s-wait-for:";

    private final ApplicationWorkload workload;

    InitJobDecorator(ApplicationWorkload workload) {
        this.workload = workload;
    }

    @Override
    @SuppressWarnings({ "unchecked", "rawtypes" })
    public Class<? extends Decorator>[] after() {
        return new Class[] { ResourceProvidingDecorator.class, NamedResourceDecorator.class,
                ApplicationContainerDecorator.class, StatefulSetDecorator.class, FollowerDecorator.class };
    }

    @Override
    public void visit(KubernetesListBuilder list) {
        List<HasMetadata> items = list.buildItems();
        for (HasMetadata item : items) {
            if (item instanceof Job job && isInitJob(job)) {
                PodSpec pod = job.getSpec().getTemplate().getSpec();
                PodSettings settings = workload.settings(pod);
                leaveCluster(settings);
                Optional<StatefulSet> members = workload.statefulSet(items)
                        .filter(set -> !workload.settings(set.getSpec().getTemplate().getSpec()).follows());
                if (members.isPresent() || !settings.follows()) {
                    settings.set("startup.mode", "best-effort");
                    settings.set("startup.timeout", TIMEOUT);
                }
                members.ifPresent(set -> {
                    follow(settings, set);
                    restrict(pod, job.getMetadata().getName(), set.getSpec().getTemplate().getSpec());
                });
            }
        }
        workload.pods(items).forEach(it -> nameRegistry(it.getSpec()));
        list.withItems(items);
    }

    /** CRI-O 1.34 rejects a short name if several registries could have it, and then no pod starts. */
    private static void nameRegistry(PodSpec pod) {
        pod.getInitContainers().stream().filter(it -> it.getImage() != null && it.getImage().startsWith(WAIT_IMAGE))
                .forEach(it -> it.setImage("docker.io/" + it.getImage()));
    }

    /** The manifest may have Jobs of the user, also incomplete ones. */
    static boolean isInitJob(Job job) {
        return Optional.ofNullable(job.getSpec()).map(it -> it.getTemplate()).map(it -> it.getSpec())
                .flatMap(it -> it.getContainers().stream().findFirst()).stream().flatMap(it -> it.getEnv().stream())
                .anyMatch(it -> it.getName().equals("QUARKUS_INIT_AND_EXIT"));
    }

    /** Empty values replace those of {@code application.properties}. */
    private static void leaveCluster(PodSettings job) {
        Stream.of("members", "join", "discovery.service", "data-dir", "followers.port").forEach(it -> job.set(it, ""));
        job.set("health.readiness", "once");
    }

    private void follow(PodSettings job, StatefulSet set) {
        PodSettings members = workload.settings(set.getSpec().getTemplate().getSpec());
        String port = members.value("followers.port").orElse(FOLLOWERS_PORT);
        members.setDefault("followers.port", port);
        job.set("follow", set.getSpec().getServiceName() + ":" + port);
        Stream.of("peer.secret", "peer.previous-secret", "secrets.key").flatMap(it -> members.inEnvironment(it).stream())
                .forEach(job::set);
    }

    /** A namespace that only accepts restricted pods would reject the Job, and the container that waits for it. */
    private void restrict(PodSpec job, String name, PodSpec members) {
        if (job.getSecurityContext() == null) {
            job.setSecurityContext(members.getSecurityContext());
        } else if (job.getSecurityContext().getSeccompProfile() == null) {
            job.getSecurityContext().setSeccompProfile(members.getSecurityContext().getSeccompProfile());
        }
        // These have no volume for temporary files.
        SecurityContext context = new SecurityContextBuilder(workload.container(members).getSecurityContext())
                .withReadOnlyRootFilesystem(null).build();
        List<Container> containers = new ArrayList<>(job.getContainers());
        members.getInitContainers().stream().filter(it -> it.getArgs().contains(name)).forEach(containers::add);
        containers.stream().filter(it -> it.getSecurityContext() == null).forEach(it -> it.setSecurityContext(context));
    }
}
