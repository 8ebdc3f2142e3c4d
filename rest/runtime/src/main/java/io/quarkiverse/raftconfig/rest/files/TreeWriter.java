package io.quarkiverse.raftconfig.rest.files;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.ParsedName.Kind;
import io.quarkiverse.raftconfig.properties.name.ParsedName.Segment;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;

/**
 * Builds the tree of a YAML file from properties. {@link TreeReader} and Quarkus read the same names from it:
 *
 * <pre>
 * cors=true, cors.methods=GET   cors: {~: "true", methods: "GET"}
 * hosts[0]=a, hosts[1]=b        hosts: ["a", "b"]
 * hosts[2000]=c                 hosts[2000]: "c"
 * labels."a.b"=d                labels: {a.b: "d"}
 * "a.b".c=e                     ~: {a.b: {c: "e"}}
 * </pre>
 */
final class TreeWriter {
    /** With more missing elements, a list is written with an index in each name, because that needs less space. */
    private static final int GAPS_MAX = 10;

    private final SortedMap<String, TreeWriter> members = new TreeMap<>();
    private final SortedMap<Integer, TreeWriter> elements = new TreeMap<>();
    private final int depth;
    private final LongConsumer memory;
    private @Nullable Node value;

    /** @param memory as in {@link FileLimits} */
    TreeWriter(int depth, LongConsumer memory) {
        memory.accept(MemoryEstimates.ofExportedNode(depth));
        this.depth = depth;
        this.memory = memory;
    }

    /** @param value null for a secret */
    void add(String name, @Nullable String value) {
        ParsedName parsed = ParsedName.of(name);
        String profile = parsed.profile();
        TreeWriter at = profile == null ? this : member("%" + profile);
        List<Segment> segments = parsed.segments();
        int next = 0;
        while (next < segments.size()) {
            Segment first = segments.get(next);
            int last = lastOfKey(segments, next);
            if (first.kind() == Kind.INDEX) {
                at = at.element(Integer.valueOf(first.text()));
            } else if (last > next) {
                // Each dot begins a level, because the reader would put a key with dots in quotes.
                for (String key : name.substring(first.start(), segments.get(last).end()).split("\\.", -1)) {
                    at = at.member(key);
                }
            } else if (first.kind() == Kind.QUOTED && first.text().contains(".")) {
                // The reader adds the quotes, but not on the first level.
                at = (at == this ? member("") : at).member(first.text());
            } else {
                at = at.member(first.written());
            }
            next = last + 1;
        }
        at.value = value == null ? new ScalarNode(Tag.NULL, "null", null, null, ScalarStyle.PLAIN)
                : new ScalarNode(Tag.STR, value, null, null, ScalarStyle.DOUBLE_QUOTED);
    }

    /** YAML has no form for {@code a[key]}, so such segments are a part of the key before them. */
    private static int lastOfKey(List<Segment> segments, int first) {
        int last = first;
        for (int i = first + 1; i < segments.size() && segments.get(i).isInBrackets(); i++) {
            last = segments.get(i).kind() == Kind.KEY ? i : last;
        }
        return last;
    }

    private TreeWriter member(String key) {
        return members.computeIfAbsent(key, it -> new TreeWriter(depth + 1, memory));
    }

    private TreeWriter element(int index) {
        return elements.computeIfAbsent(index, it -> new TreeWriter(depth + 1, memory));
    }

    Node node() {
        if (isList()) {
            memory.accept((elements.lastKey() + 1L - elements.size()) * MemoryEstimates.ofExportedNode(depth));
            List<Node> nodes = new ArrayList<>();
            for (int i = 0; i <= elements.lastKey(); i++) {
                TreeWriter element = elements.get(i);
                nodes.add(element == null ? new ScalarNode(Tag.NULL, "null", null, null, ScalarStyle.PLAIN) : element.node());
            }
            return new SequenceNode(Tag.SEQ, nodes, FlowStyle.BLOCK);
        } else if (value != null && members.isEmpty()) {
            return value;
        }
        List<NodeTuple> tuples = new ArrayList<>();
        if (value != null) {
            tuples.add(new NodeTuple(key(""), value));
        }
        members.forEach((key, member) -> member.addTo(tuples, key));
        return new MappingNode(Tag.MAP, tuples, tuples.isEmpty() ? FlowStyle.FLOW : FlowStyle.BLOCK);
    }

    private void addTo(List<NodeTuple> tuples, String key) {
        if (isList() || value != null || !members.isEmpty()) {
            tuples.add(new NodeTuple(key(key), node()));
        }
        if (!isList()) {
            String name = ParsedName.segment(key);
            elements.forEach((index, element) -> element.addTo(tuples, name + "[" + index + "]"));
        }
    }

    /** Whether to write a YAML list. One without values would be read as an empty list. */
    private boolean isList() {
        return value == null && members.isEmpty() && !elements.isEmpty()
                && elements.lastKey() < elements.size() + GAPS_MAX
                && elements.values().stream().allMatch(it -> it.elements.isEmpty() || it.isList())
                && elements.values().stream().anyMatch(it -> it.value == null || !it.value.getTag().equals(Tag.NULL));
    }

    private static Node key(String text) {
        return text.isEmpty() ? new ScalarNode(Tag.NULL, "~", null, null, ScalarStyle.PLAIN)
                : new ScalarNode(Tag.STR, text, null, null, ScalarStyle.PLAIN);
    }
}
