package io.quarkiverse.raftconfig.rest.files;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.rest.http.Json;

/**
 * Reads and writes JSON files. Dollars are not escaped, because Quarkus does not read such files. Numbers are kept as written.
 */
final class JsonFile {
    private final FileLimits limits;

    private JsonFile(FileLimits limits) {
        this.limits = limits;
    }

    static void read(String text, FileValueCollector values) {
        new TreeReader(values, UnaryOperator.identity()).read(parse(text, values.limits()));
    }

    static Node parse(String text, FileLimits limits) {
        return Json.readObject(text, new JsonFile(limits)::node);
    }

    private Node node(JsonParser parser) throws IOException {
        limits.countNode();
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_OBJECT) {
            List<NodeTuple> members = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                Node key = scalar(Tag.STR, parser.currentName());
                parser.nextToken();
                members.add(new NodeTuple(key, node(parser)));
            }
            return new MappingNode(Tag.MAP, members, FlowStyle.BLOCK);
        } else if (token == JsonToken.START_ARRAY) {
            List<Node> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(node(parser));
            }
            return new SequenceNode(Tag.SEQ, elements, FlowStyle.BLOCK);
        }
        return scalar(
                token == JsonToken.VALUE_NULL ? Tag.NULL
                        : token.isBoolean() ? Tag.BOOL : token.isNumeric() ? Tag.FLOAT : Tag.STR,
                parser.getText());
    }

    private static Node scalar(Tag tag, String text) {
        return new ScalarNode(tag, text, null, null, ScalarStyle.PLAIN);
    }

    static String write(Collection<Property> properties, Predicate<String> secret) {
        ObjectNode file = Json.object();
        properties.forEach(it -> file.put(it.name(), secret.test(it.name()) ? null : it.value()));
        return file.toPrettyString() + "\n";
    }
}
