package io.quarkiverse.raftconfig.rest.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;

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

    /** Null unless {@code object} is a ConfigMap with data. */
    static @Nullable MappingNode data(Map<@Nullable String, Node> object) {
        return isConfigMap(object) && object.get("data") instanceof MappingNode data ? data : null;
    }

    private static boolean isConfigMap(Map<@Nullable String, Node> object) {
        return "ConfigMap".equals(text(object.get("kind")));
    }

    /**
     * The data of the ConfigMaps in a list that have any.
     *
     * @param onOther gets each item that is not a ConfigMap
     */
    static List<MappingNode> dataOfItems(Map<@Nullable String, Node> list,
            Function<MappingNode, Map<@Nullable String, Node>> members, Consumer<Map<@Nullable String, Node>> onOther) {
        // The items of the API's own lists don't repeat their kind.
        boolean hasOnlyConfigMaps = "ConfigMapList".equals(text(list.get("kind")));
        List<MappingNode> found = new ArrayList<>();
        for (Node node : list.get("items") instanceof SequenceNode items ? items.getValue() : List.<Node> of()) {
            Map<@Nullable String, Node> item = node instanceof MappingNode mapping ? members.apply(mapping) : Map.of();
            if (!hasOnlyConfigMaps && !isConfigMap(item)) {
                onOther.accept(item);
            } else if (!nameOf(item, members).equals(ROOT_CERTIFICATE) && item.get("data") instanceof MappingNode data) {
                found.add(data);
            }
        }
        return found;
    }

    /** @param document the number of the document that has the object, from 1 */
    static CodedReason otherObject(Map<@Nullable String, Node> object, int document,
            Function<MappingNode, Map<@Nullable String, Node>> members) {
        return ReasonCode.FILE_HAS_OTHER_OBJECT.of(
                RequestChecks.printable(Objects.requireNonNullElse(text(object.get("kind")), "object")),
                RequestChecks.printable(nameOf(object, members)), document);
    }

    private static String nameOf(Map<@Nullable String, Node> object,
            Function<MappingNode, Map<@Nullable String, Node>> members) {
        String name = object.get("metadata") instanceof MappingNode metadata ? text(members.apply(metadata).get("name")) : null;
        return Objects.requireNonNullElse(name, "(unnamed)");
    }

    private static @Nullable String text(@Nullable Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue() : null;
    }

    /** Adds the properties of a file in the data. Returns false if the entry is a property itself. */
    static boolean readFile(String name, @Nullable String text, FileValueCollector values) {
        Matcher file = FILE.matcher(name);
        boolean isEnv = name.equals(".env");
        if (text == null || !(isEnv || file.matches())) {
            return false;
        }
        String profile = isEnv ? null : file.group(1);
        FileFormat format = isEnv ? FileFormat.ENV : FileFormat.of(file.group(2).equals("yml") ? "yaml" : file.group(2));
        values.limits().claim(MemoryEstimates.ofText(text));
        FileValueCollector fileValues = values.forPart();
        format.read(text, fileValues);
        values.addNotesOf(fileValues);
        fileValues.byName()
                .forEach((property, value) -> values.add(profile == null ? property : ParsedName.withProfile(profile, property),
                        value));
        return true;
    }
}
