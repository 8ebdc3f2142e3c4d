package io.quarkiverse.raftconfig.rest.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.rest.http.Problem;

/** Finds the properties in a ConfigMap of Kubernetes. Each entry of its data is a property, or a whole file. */
final class ConfigMap {
    /** Quarkus reads {@code application-prod.yaml} only with the profile {@code prod}. */
    private static final Pattern FILE = Pattern.compile("(?:application(?:-(.+))?|.*)\\.(properties|ya?ml|json)");
    /** Kubernetes adds this ConfigMap to each namespace. */
    private static final String ROOT_CERTIFICATE = "kube-root-ca.crt";

    private ConfigMap() {
    }

    /** Whether it is an object of Kubernetes, of any kind. */
    static boolean isObject(Map<@Nullable String, Node> file) {
        return text(file.get("kind")) != null && text(file.get("apiVersion")) != null && file.containsKey("metadata");
    }

    /** Whether it is a list of objects, as {@code kubectl get} prints it. */
    static boolean isList(Map<@Nullable String, Node> file) {
        String kind = text(file.get("kind"));
        return kind != null && kind.endsWith("List") && text(file.get("apiVersion")) != null && file.containsKey("items");
    }

    /** @throws Problem unless {@code object} is a ConfigMap with data */
    static MappingNode data(Map<@Nullable String, Node> object) {
        if ("ConfigMap".equals(text(object.get("kind"))) && object.get("data") instanceof MappingNode data) {
            return data;
        }
        throw otherObject();
    }

    /**
     * The data of the ConfigMaps in a list that have any.
     *
     * @throws Problem if the list has other objects
     */
    static List<MappingNode> dataOfItems(Map<@Nullable String, Node> list,
            Function<MappingNode, Map<@Nullable String, Node>> members) {
        // The items of the API's own lists don't repeat their kind.
        boolean hasOnlyConfigMaps = "ConfigMapList".equals(text(list.get("kind")));
        List<MappingNode> found = new ArrayList<>();
        for (Node node : list.get("items") instanceof SequenceNode items ? items.getValue() : List.<Node> of()) {
            Map<@Nullable String, Node> item = node instanceof MappingNode mapping ? members.apply(mapping) : Map.of();
            if (!hasOnlyConfigMaps && !"ConfigMap".equals(text(item.get("kind")))) {
                throw otherObject();
            }
            boolean isOfKubernetes = item.get("metadata") instanceof MappingNode metadata
                    && ROOT_CERTIFICATE.equals(text(members.apply(metadata).get("name")));
            if (!isOfKubernetes && item.get("data") instanceof MappingNode data) {
                found.add(data);
            }
        }
        return found;
    }

    private static Problem otherObject() {
        return Problem.invalid("body", "is an object of Kubernetes. Only a ConfigMap with data can be imported, or a list "
                + "of ConfigMaps");
    }

    private static @Nullable String text(@Nullable Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue() : null;
    }

    /** Adds the properties of a file in the data. Returns false if the entry is a property itself. */
    static boolean readFile(String name, @Nullable String text, FileValueCollector values) {
        Matcher file = FILE.matcher(name);
        if (text == null || !file.matches()) {
            return false;
        }
        String profile = file.group(1);
        FileFormat format = FileFormat.of(file.group(2).equals("yml") ? "yaml" : file.group(2));
        FileValueCollector fileValues = values.ofSameSize();
        format.read(text, fileValues);
        fileValues.byName()
                .forEach((property, value) -> values.add(profile == null ? property : ParsedName.withProfile(profile, property),
                        value));
        return true;
    }
}
