package io.quarkiverse.raftconfig.rest.files;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

import io.quarkiverse.raftconfig.properties.name.DollarEscapes;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;

/**
 * Reads the properties of a YAML or JSON file from its tree of nodes. The name of a property is the path to its value:
 * {@code a.b[0].c}. The result is the same as that of SmallRye Config's {@code YamlConfigSource} (docs/design/imports.md), with
 * two
 * exceptions. That class also returns each list as one value with commas, which would be a second property in the store. And
 * it puts quotes around every key with a dot. Here, a key that already has quotes is unchanged, and a key on the first level
 * is a whole name, as in exports of version 0.1.0.
 */
final class TreeReader {
    /** Needed because an alias within its own anchor makes the tree infinite. */
    private static final int DEPTH_MAX = PropertyName.BYTES_MAX;
    private static final Set<String> TRUE = Set.of("true", "yes", "on");
    private static final Set<Tag> TAGS = Set.of(Tag.STR, Tag.BOOL, Tag.INT, Tag.FLOAT, Tag.TIMESTAMP, Tag.NULL, Tag.MAP,
            Tag.SEQ);

    private final FileValueCollector values;
    private final UnaryOperator<String> unescape;
    private int documents;

    /** @param unescape returns the value for a text in the file */
    TreeReader(FileValueCollector values, UnaryOperator<String> unescape) {
        this.values = values;
        this.unescape = unescape;
    }

    /** @param file the root of a document */
    void read(Node file) {
        documents++;
        if (file instanceof MappingNode mapping) {
            if (mapping.getValue().isEmpty()) {
                values.markEmptyOnPurpose();
            }
            Map<@Nullable String, Node> members = members(mapping, 0);
            if (ConfigMap.isList(members)) {
                readConfigMaps(members);
            } else if (ConfigMap.isObject(members)) {
                readObject(members);
            } else {
                members.forEach((key, member) -> read(key == null ? "" : key, member, 1));
            }
            values.endDocument();
        } else if (!file.getTag().equals(Tag.NULL)) {
            throw Problem.invalid("body", "must be a mapping of names to values");
        }
    }

    private void readObject(Map<@Nullable String, Node> object) {
        MappingNode data = ConfigMap.data(object);
        if (data == null) {
            leaveOut(object);
        } else {
            entries(data, 1).forEach(this::readEntry);
        }
    }

    private void leaveOut(Map<@Nullable String, Node> object) {
        values.addOtherObject(ConfigMap.otherObject(object, documents, it -> members(it, 1)));
    }

    /** Their order has no meaning, so none may override another. */
    private void readConfigMaps(Map<@Nullable String, Node> list) {
        Map<String, String> found = new HashMap<>();
        List<Map<@Nullable String, Node>> items = ConfigMap.dataOfItems(list, item -> members(item, 1), this::leaveOut)
                .stream().map(data -> entries(data, 2)).toList();
        for (Map<@Nullable String, Node> entries : items) {
            FileValueCollector itemValues = values.forPart();
            entries.forEach(new TreeReader(itemValues, unescape)::readEntry);
            itemValues.endDocument();
            values.addNotesOf(itemValues);
            itemValues.byName().forEach((name, value) -> {
                if (value != null && !value.equals(found.computeIfAbsent(name, first -> value))) {
                    throw Problem.invalid(RequestChecks.printable(name),
                            "has different values in two ConfigMaps. Import them one by one");
                }
                values.add(name, value);
            });
        }
    }

    /** Counts the text of all entries before any is read, because reading up to the limit can take seconds. */
    private Map<@Nullable String, Node> entries(MappingNode data, int depth) {
        Map<@Nullable String, Node> entries = members(data, depth);
        values.limits().claim((long) MemoryEstimates.MAP_ENTRY * entries.size());
        entries.values().forEach(entry -> values.limits().countText(length(entry)));
        return entries;
    }

    private void readEntry(@Nullable String key, Node entry) {
        String name = key == null ? "" : key;
        String text = entry instanceof ScalarNode scalar ? text(scalar) : null;
        if (!ConfigMap.readFile(name, text, values)) {
            // Quarkus gets the entry from Kubernetes, whatever the format of the manifest is.
            new TreeReader(values, DollarEscapes::unescape).read(name, entry, 1);
            if (PropertyName.isVariable(name)) {
                values.markVariable(name);
            }
        }
    }

    private void read(String name, Node node, int depth) {
        read(name, node, depth, false);
    }

    private void read(String name, Node node, int depth, boolean isElement) {
        values.limits().countVisit(length(node));
        if (!TAGS.contains(node.getTag())) {
            throw Problem.invalid(RequestChecks.printable(name),
                    "has an unsupported YAML tag; expected a text, a number, a list or a mapping");
        } else if (node instanceof ScalarNode scalar) {
            String text = text(scalar);
            values.add(name, text == null ? null : unescape.apply(text));
            // An export writes "null" for a secret, and for a gap in a list. People write nothing, or a tilde.
            if (text == null && scalar.getValue().equals("null") && !isElement) {
                values.markWithheld(name);
            }
            return;
        }
        requireAllowed(name, depth);
        switch (node) {
            case SequenceNode sequence -> readList(name, sequence.getValue(), depth);
            case MappingNode mapping -> {
                Map<@Nullable String, Node> members = members(mapping, depth);
                if (members.isEmpty()) {
                    values.add(name, null);
                }
                members.forEach((key, member) -> read(below(name, key), member, depth + 1));
            }
            default -> throw new AssertionError("the composer has left an alias: " + node.getNodeId());
        }
    }

    private void readList(String name, List<Node> elements, int depth) {
        if (elements.stream().allMatch(it -> it.getTag().equals(Tag.NULL))) {
            values.add(name, "");
        }
        for (int i = 0; i < elements.size(); i++) {
            read(name + "[" + i + "]", elements.get(i), depth + 1, true);
        }
    }

    private Map<@Nullable String, Node> members(MappingNode mapping, int depth) {
        Map<@Nullable String, Node> members = new LinkedHashMap<>();
        addMembers(mapping, true, members, depth);
        return members;
    }

    /** Includes mappings that {@code <<} merges. The mapping's own members take precedence, then the first merged mapping. */
    private void addMembers(MappingNode mapping, boolean own, Map<@Nullable String, Node> members, int depth) {
        requireAllowed("", depth);
        for (NodeTuple member : mapping.getValue()) {
            values.limits().countVisit(length(member.getKeyNode()));
            Node value = member.getValueNode();
            if (!(member.getKeyNode() instanceof ScalarNode key)) {
                throw Problem.invalid("body", "must have only plain texts as keys of mappings");
            } else if (key.getTag().equals(Tag.MERGE)) {
                for (Node merged : value instanceof SequenceNode list ? list.getValue() : List.of(value)) {
                    values.limits().countVisit(0);
                    if (!(merged instanceof MappingNode other)) {
                        throw Problem.invalid("body", "must have only mappings after <<");
                    }
                    addMembers(other, false, members, depth + 1);
                }
            } else if (own) {
                members.put(text(key), value);
            } else {
                members.putIfAbsent(text(key), value);
            }
        }
    }

    private static int length(Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
    }

    /** The text as it is written, except for booleans: YAML has many words for true and false. */
    private static @Nullable String text(ScalarNode scalar) {
        if (scalar.getTag().equals(Tag.NULL)) {
            return null;
        }
        return scalar.getTag().equals(Tag.BOOL)
                ? String.valueOf(TRUE.contains(scalar.getValue().toLowerCase(Locale.ROOT)))
                : scalar.getValue();
    }

    /** A key with a dot is one segment of the name, and gets quotes. The key {@code ~} sets the value of the parent itself. */
    private static String below(String name, @Nullable String key) {
        String part = key == null ? "" : ParsedName.segment(key);
        return part.isEmpty() ? name : name.isEmpty() ? part : name + "." + part;
    }

    /** Every name below a long name repeats it, so its length is checked before reading what is below it. */
    private static void requireAllowed(String name, int depth) {
        if (name.length() > PropertyName.BYTES_MAX) {
            throw Problem.invalid(RequestChecks.printable(name), "must have at most " + PropertyName.BYTES_MAX + " bytes");
        } else if (depth > DEPTH_MAX) {
            throw Problem.invalid("body",
                    "must have at most " + DEPTH_MAX + " levels. Check for an alias that refers to a mapping around it");
        }
    }
}
