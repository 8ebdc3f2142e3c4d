package io.quarkiverse.raftconfig.rest.files;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;

import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;

/**
 * Reads a JSON or YAML file with the types of its values. As in YAML 1.2, which flagd reads, {@code on} and {@code off} are
 * text.
 */
final class JsonTree {

    private static final int DEPTH_MAX = 50;
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,99})(\\.\\d{1,100})?([eE][+-]?\\d{1,3})?");
    private static final List<Tag> TEXTS = List.of(Tag.STR, Tag.BOOL, Tag.TIMESTAMP);

    /** Aliases can make a small file very large. */
    private final FileLimits limits;
    private long characters;

    private JsonTree(FileLimits limits) {
        this.limits = limits;
    }

    /** @throws Problem if {@code text} is not one object, or is too large */
    static ObjectNode read(String text, boolean isJson, FileLimits limits) {
        List<Node> documents = isJson ? List.of(JsonFile.parse(text, limits)) : YamlFile.parse(text, limits);
        if (documents.size() != 1 || !(documents.getFirst() instanceof MappingNode root)) {
            throw Problem.invalid("body", "must be one document with a mapping");
        }
        return new JsonTree(limits).object(root, 1);
    }

    private JsonNode value(Node node, int depth) {
        limits.countVisit(0);
        limits.claim(MemoryEstimates.NODE);
        if (depth > DEPTH_MAX) {
            throw Problem.invalid("body", "must have at most " + DEPTH_MAX + " levels");
        } else if (node instanceof SequenceNode sequence) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            sequence.getValue().forEach(it -> array.add(value(it, depth + 1)));
            return array;
        }
        return node instanceof MappingNode mapping ? object(mapping, depth) : scalar((ScalarNode) node);
    }

    private ObjectNode object(MappingNode mapping, int depth) {
        ObjectNode object = Json.object();
        List<JsonNode> merged = new ArrayList<>();
        for (NodeTuple member : mapping.getValue()) {
            JsonNode value = value(member.getValueNode(), depth + 1);
            if (member.getKeyNode().getTag().equals(Tag.MERGE)) {
                (value.isArray() ? value : List.of(value)).forEach(merged::add);
            } else if (!(member.getKeyNode() instanceof ScalarNode key) || object.replace(text(key), value) != null) {
                throw invalid(member.getKeyNode(), "has a key twice, or one that is not text");
            }
        }
        merged.forEach(other -> other.properties().forEach(it -> object.putIfAbsent(it.getKey(), it.getValue())));
        return object;
    }

    private JsonNode scalar(ScalarNode scalar) {
        Tag tag = scalar.getTag();
        String text = text(scalar);
        if (tag.equals(Tag.NULL)) {
            return NullNode.instance;
        } else if (tag.equals(Tag.BOOL) && List.of("true", "false").contains(text.toLowerCase(Locale.ROOT))) {
            return BooleanNode.valueOf(Boolean.parseBoolean(text));
        } else if (TEXTS.contains(tag)) {
            return TextNode.valueOf(text);
        } else if (!NUMBER.matcher(text).matches()) {
            throw invalid(scalar, "has a value that JSON does not have. Write it as a decimal number, or in quotes");
        }
        return text.matches("-?\\d+") ? new BigIntegerNode(new BigInteger(text)) : new DecimalNode(new BigDecimal(text));
    }

    private String text(ScalarNode scalar) {
        characters += scalar.getValue().length();
        limits.claim(MemoryEstimates.ofText(scalar.getValue()));
        limits.requireRoomForCharacters(characters);
        return scalar.getValue();
    }

    private static Problem invalid(Node node, String problem) {
        Integer line = node.getStartMark() == null ? null : node.getStartMark().getLine() + 1;
        return Problem.invalid("body",
                ReasonCode.FILE_SYNTAX.of(problem + (line == null ? "" : ": see line " + line)).with("line", line));
    }

    /** Texts get quotes, so that no version of YAML reads them as something else. */
    static Node toYaml(JsonNode json, int depth, LongConsumer memory) {
        memory.accept(MemoryEstimates.ofExportedNode(depth));
        if (json.isObject()) {
            return new MappingNode(Tag.MAP, json.propertyStream()
                    .map(it -> new NodeTuple(new ScalarNode(Tag.STR, it.getKey(), null, null, ScalarStyle.PLAIN),
                            toYaml(it.getValue(), depth + 1, memory)))
                    .toList(), FlowStyle.BLOCK);
        } else if (json.isArray()) {
            return new SequenceNode(Tag.SEQ, json.valueStream().map(it -> toYaml(it, depth + 1, memory)).toList(),
                    FlowStyle.BLOCK);
        } else if (json.isTextual()) {
            return new ScalarNode(Tag.STR, json.asText(), null, null, ScalarStyle.DOUBLE_QUOTED);
        }
        Tag tag = json.isNull() ? Tag.NULL
                : json.isBoolean() ? Tag.BOOL : json.asText().matches("-?\\d+") ? Tag.INT : Tag.FLOAT;
        return new ScalarNode(tag, json.asText(), null, null, ScalarStyle.PLAIN);
    }
}
