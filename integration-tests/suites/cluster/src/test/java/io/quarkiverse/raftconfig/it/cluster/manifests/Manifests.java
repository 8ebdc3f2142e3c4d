package io.quarkiverse.raftconfig.it.cluster.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** The manifests of {@code k8s/}, read as strictly as can be. */
public final class Manifests {
    public static final Path DIRECTORY = Path.of("../../../k8s").toAbsolutePath().normalize();

    private static final ObjectMapper YAML = new ObjectMapper(
            YAMLFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build());
    private static final Pattern ENVIRONMENT = Pattern.compile("```yaml\n(env:\n.*?)```", Pattern.DOTALL);
    private static final Pattern POD = Pattern.compile("```yaml\n(apiVersion: v1\nkind: Pod\n.*?)```", Pattern.DOTALL);
    private static final Map<String, Class<? extends HasMetadata>> KINDS = Map.of(
            "v1 Service", Service.class,
            "v1 PersistentVolumeClaim", PersistentVolumeClaim.class,
            "v1 ServiceAccount", ServiceAccount.class,
            "rbac.authorization.k8s.io/v1 Role", Role.class,
            "rbac.authorization.k8s.io/v1 RoleBinding", RoleBinding.class,
            "batch/v1 CronJob", CronJob.class,
            "apps/v1 StatefulSet", StatefulSet.class,
            "policy/v1 PodDisruptionBudget", PodDisruptionBudget.class,
            "networking.k8s.io/v1 NetworkPolicy", NetworkPolicy.class);

    /** What {@code kubectl apply -k} would apply. */
    static List<HasMetadata> all() throws IOException {
        var found = new ArrayList<HasMetadata>();
        for (JsonNode file : kustomization().path("resources")) {
            found.addAll(read(file.asText()));
        }
        return found;
    }

    static JsonNode kustomization() throws IOException {
        return documents("kustomization.yaml").getFirst();
    }

    /** What the component in {@code directory} merges into a manifest. */
    static JsonNode patch(String directory) throws IOException {
        return YAML.readTree(documents(directory + "/kustomization.yaml").getFirst().at("/patches/0/patch").asText());
    }

    /** The names of all manifests in the directory. */
    public static List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.map(file -> file.getFileName().toString()).filter(it -> it.endsWith(".yaml")).sorted().toList();
        }
    }

    public static <T extends HasMetadata> T one(Class<T> kind, String name) throws IOException {
        return all().stream().filter(kind::isInstance).map(kind::cast)
                .filter(resource -> resource.getMetadata().getName().equals(name)).findFirst().orElseThrow();
    }

    /** What {@code quarkus-kubernetes} has generated for the shop. */
    static StatefulSet generated() throws IOException {
        Path file = ThreeReplicas.jar().resolveSibling("../kubernetes/kubernetes.yml").toAbsolutePath().normalize();
        return read(file.toString()).stream().filter(StatefulSet.class::isInstance).map(StatefulSet.class::cast).findFirst()
                .orElseThrow();
    }

    /** The environment of a pod, without what is optional. */
    static Map<String, String> environment(StatefulSet set, String pod, String secret) {
        return values(set.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv(), pod, secret);
    }

    private static Map<String, String> values(List<EnvVar> variables, String pod, String secret) {
        Map<String, String> environment = new TreeMap<>();
        for (EnvVar variable : variables) {
            EnvVarSource source = variable.getValueFrom();
            if (source == null) {
                environment.put(variable.getName(), variable.getValue());
            } else if (source.getFieldRef() != null) {
                environment.put(variable.getName(), pod);
            } else if (source.getSecretKeyRef().getOptional() == null) {
                environment.put(variable.getName(), secret);
            }
        }
        return environment;
    }

    /** The environment that a page of the documentation gives to the pods of a Deployment. */
    static Map<String, String> documented(Path page, String secret) throws IOException {
        List<EnvVar> variables = YAML.readerForListOf(EnvVar.class)
                .readValue(YAML.readTree(documentedEnvironment(page)).get("env"));
        return values(variables, "", secret);
    }

    /** The same as YAML. */
    public static String documentedEnvironment(Path page) throws IOException {
        Matcher block = ENVIRONMENT.matcher(Files.readString(page));
        assertThat(block.find()).as("an environment in %s", page).isTrue();
        return block.group(1);
    }

    /** The first pod in a page of the documentation. */
    public static String documentedPod(Path page) throws IOException {
        Matcher block = POD.matcher(Files.readString(page));
        assertThat(block.find()).as("a pod in %s", page).isTrue();
        return block.group(1);
    }

    /**
     * Each value in a file with its path, such as {@code Service shop/spec/ports/http/port=80}. Comments in scripts are left
     * out.
     */
    static List<String> fields(String file) throws IOException {
        return documents(file).stream()
                .flatMap(it -> fields(it.path("kind").asText() + " " + it.at("/metadata/name").asText(), it)).toList();
    }

    private static Stream<String> fields(String path, JsonNode node) {
        if (node.isArray()) {
            return IntStream.range(0, node.size()).boxed()
                    .flatMap(i -> fields(path + "/" + node.get(i).path("name").asText(i.toString()), node.get(i)));
        }
        return node.isObject() ? node.properties().stream().flatMap(it -> fields(path + "/" + it.getKey(), it.getValue()))
                : Stream.of(path + "=" + node.asText().replaceAll("(?m)^ *#.*\n", ""));
    }

    private static List<HasMetadata> read(String file) throws IOException {
        var resources = new ArrayList<HasMetadata>();
        for (JsonNode document : documents(file)) {
            String kind = document.path("apiVersion").asText() + " " + document.path("kind").asText();
            Class<? extends HasMetadata> type = KINDS.get(kind);
            if (type == null) {
                throw new AssertionError(file + " has a " + kind + ", which this test does not know");
            }
            HasMetadata resource = YAML.treeToValue(document, type);
            assertNothingUnknown(resource, file);
            resources.add(resource);
        }
        return resources;
    }

    private static List<JsonNode> documents(String file) throws IOException {
        return parse(Files.readString(DIRECTORY.resolve(file)));
    }

    /** The documents of a text. Fails if a map has a key twice. */
    static List<JsonNode> parse(String yaml) throws IOException {
        try (MappingIterator<JsonNode> documents = YAML.readerFor(JsonNode.class).readValues(yaml)) {
            return documents.readAll();
        }
    }

    /** The model keeps what it does not know instead of refusing it. */
    private static void assertNothingUnknown(@Nullable Object value, String path) {
        switch (value) {
            case Collection<?> values -> values.forEach(one -> assertNothingUnknown(one, path + "[]"));
            case Map<?, ?> map -> map.forEach((key, one) -> assertNothingUnknown(one, path + "." + key));
            case KubernetesResource resource -> {
                for (Field field : resource.getClass().getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        Object part = read(field, resource);
                        if (field.getName().equals("additionalProperties")) {
                            assertThat((Map<?, ?>) part).as("unknown fields of %s", path).isEmpty();
                        } else {
                            assertNothingUnknown(part, path + "." + field.getName());
                        }
                    }
                }
            }
            case null, default -> {
            }
        }
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new AssertionError("could not look into " + field, e);
        }
    }

    private Manifests() {
    }
}
