package io.quarkiverse.raftconfig.rest.files;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;

/**
 * A flagd file. Its flags share evaluators and metadata, but a stored flag depends on no other property
 * (docs/design/config-source.md). So an
 * import copies them into each flag, and an export collects the evaluators again.
 */
public final class FlagdFile {

    /** The value of the parameter {@code format}. */
    public static final String FORMAT = "flagd";

    private static final String EVALUATORS = "$evaluators";
    private static final String REFERENCE = "$ref";
    private static final String METADATA = "metadata";
    private static final List<String> FIELDS = List.of("flags", EVALUATORS, METADATA, "$schema", "$comment");

    private final ObjectNode root;
    /** By key, the properties from which this file was made. */
    private final Map<String, Property> origins = new HashMap<>();

    /** By the rule and the name of an evaluator in a flag, its name in this file. */
    private final Map<String, String> evaluatorNames = new HashMap<>();
    /** By the name of an evaluator in a flag, the last number that was added to it. */
    private final Map<String, Integer> evaluatorNumbers = new HashMap<>();

    private FlagdFile(ObjectNode root) {
        this.root = root;
    }

    /** @param format that the request has named; with {@code PROPERTIES}, the text decides */
    public static FlagdFile read(String text, FileFormat format, FileLimits limits) {
        boolean isJson = format == FileFormat.JSON || (format == FileFormat.PROPERTIES && text.stripLeading().startsWith("{"));
        return new FlagdFile(JsonTree.read(text, isJson, limits));
    }

    /** For a request that does not name this format. */
    public static void reject(String text, FileFormat format, FileLimits limits) {
        boolean isOne;
        try {
            isOne = text.contains("variants") && text.contains("ABLED")
                    && read(text, format, limits.again()).root.path("flags").valueStream().anyMatch(FlagdFile::isFlag);
        } catch (Problem e) {
            // The reader of the named format reports what is wrong.
            return;
        }
        if (isOne) {
            throw Problem.invalid("body", ReasonCode.FILE_IS_FLAGD.of());
        }
    }

    private static boolean isFlag(JsonNode json) {
        return json.path("variants").isObject() && json.path("state").isTextual();
    }

    /**
     * One property for each flag. A flag that is the same as in {@code stored} keeps its stored name and text, such as
     * {@code 20%}.
     *
     * @param stored the export of the store
     */
    public FileValueCollector values(FlagdFile stored, FileLimits limits) {
        if (!root.path("flags").isContainerNode()
                || !root.propertyStream().allMatch(it -> FIELDS.contains(it.getKey()) || it.getKey().startsWith("x-"))) {
            throw Problem.invalid("body",
                    "is not a flagd file. It must have flags, and can have " + EVALUATORS + ", " + METADATA
                            + " and keys that begin with x-");
        }
        FileValueCollector values = new FileValueCollector(limits);
        flags().properties().forEach(entry -> {
            Property origin = stored.origins.get(entry.getKey());
            ObjectNode flag = whole(entry.getKey(), entry.getValue());
            if (origin != null && isSame(flag, stored.whole(entry.getKey(), stored.flags().path(entry.getKey())))) {
                values.add(origin.name(), origin.value());
            } else {
                // The store rejects expressions, and JSON has another way to write a dollar.
                values.add(origin == null ? FeatureFlags.PREFIX + entry.getKey() : origin.name(),
                        flag.toString().replace("${", "\\u0024{"));
            }
        });
        if (root.path("flags").isEmpty()) {
            values.markEmptyOnPurpose();
        }
        values.endDocument();
        return values;
    }

    /** The order of fields does not count, nor how a number is written. */
    private static boolean isSame(JsonNode flag, JsonNode other) {
        return flag.equals(
                (a, b) -> a.isNumber() && b.isNumber() ? a.decimalValue().compareTo(b.decimalValue()) : a.equals(b) ? 0 : 1,
                other);
    }

    /** By key. The file may also list them, each with its {@code key}. */
    private ObjectNode flags() {
        if (root.path("flags") instanceof ObjectNode byKey) {
            return byKey;
        }
        ObjectNode byKey = Json.object();
        for (JsonNode listed : root.path("flags")) {
            JsonNode key = listed.path("key");
            if (!key.isTextual() || byKey.replace(key.asText(), listed.<ObjectNode> deepCopy().without("key")) != null) {
                throw Problem.invalid("body", "must have a different key in each element of flags");
            }
        }
        return byKey;
    }

    /** With the metadata of the file, and the evaluators that the flag uses. */
    private ObjectNode whole(String key, JsonNode written) {
        if (!isFlag(written)) {
            throw Problem.invalid(RequestChecks.printable(FeatureFlags.PREFIX + key), "must have a state and variants");
        }
        ObjectNode flag = written.deepCopy();
        root.path(METADATA).properties().forEach(it -> objectIn(flag, METADATA).putIfAbsent(it.getKey(), it.getValue()));
        for (JsonNode name : flag.path("targeting").findValues(REFERENCE)) {
            if (root.path(EVALUATORS).has(name.asText())) {
                objectIn(flag, EVALUATORS).putIfAbsent(name.asText(), root.path(EVALUATORS).get(name.asText()));
            }
        }
        return flag;
    }

    private static ObjectNode objectIn(ObjectNode parent, String field) {
        return parent.get(field) instanceof ObjectNode object ? object : parent.putObject(field);
    }

    /**
     * The export of those {@code properties} that are flags. A comment names the others.
     *
     * @param properties below {@link FeatureFlags#PREFIX}, without profiles
     * @param secret true for the names of secrets
     * @param memory as in {@link FileLimits}
     */
    public static FlagdFile of(Collection<Property> properties, Predicate<String> secret, LongConsumer memory) {
        FlagdFile file = new FlagdFile(Json.object().put("$schema", "https://flagd.dev/schema/v0/flags.json"));
        file.root.putObject("flags");
        List<String> leftOut = new ArrayList<>();
        for (Property property : properties) {
            ObjectNode flag = secret.test(property.name()) ? null : asFlag(property.value(), memory);
            if (flag == null || file.origins.put(FeatureFlags.keyOf(property.name()), property) != null) {
                leftOut.add(property.name());
            }
            if (flag != null) {
                file.flags().set(FeatureFlags.keyOf(property.name()), file.withSharedEvaluators(flag));
            }
        }
        if (!leftOut.isEmpty()) {
            file.root.put("$comment",
                    "Left out, because they are secret, not flags, or stored twice: " + String.join(", ", leftOut));
        }
        return file;
    }

    /** Null if {@code value} is not a flag. */
    private static @Nullable ObjectNode asFlag(String value, LongConsumer memory) {
        Boolean isOn = FeatureFlags.isOn(value);
        Integer share = FeatureFlags.share(value);
        if (isOn == null && share == null) {
            try {
                ObjectNode flag = JsonTree.read(value, true, new FileLimits(Integer.MAX_VALUE, memory));
                return isFlag(flag) ? flag : null;
            } catch (Problem e) {
                return null;
            }
        }
        memory.accept(MemoryEstimates.SIMPLE_FLAG);
        ObjectNode flag = Json.object().put("state", "ENABLED");
        flag.putObject("variants").put("on", true).put("off", false);
        flag.put("defaultVariant",
                Boolean.TRUE.equals(isOn) || (share != null && share == FeatureFlags.EVERYBODY) ? "on" : "off");
        if (share != null) {
            int unit = share % 100 == 0 ? 100 : 1;
            ArrayNode shares = flag.putObject("targeting").putArray("fractional");
            shares.addArray().add("on").add(share / unit);
            shares.addArray().add("off").add((FeatureFlags.EVERYBODY - share) / unit);
        }
        return flag;
    }

    /** Moves the evaluators of {@code flag} to the file. One gets a number if another flag has a different rule of its name. */
    private ObjectNode withSharedEvaluators(ObjectNode flag) {
        JsonNode own = flag.path(EVALUATORS);
        flag.remove(EVALUATORS);
        Map<String, String> renamed = new HashMap<>();
        for (JsonNode reference : flag.path("targeting").findParents(REFERENCE)) {
            String name = reference.path(REFERENCE).asText();
            if (own.has(name)) {
                ((ObjectNode) reference).put(REFERENCE, renamed.computeIfAbsent(name, first -> share(name, own.get(name))));
            }
        }
        return flag;
    }

    /** Returns the name of the evaluator in this file. */
    private String share(String name, JsonNode rule) {
        return evaluatorNames.computeIfAbsent(rule + " " + name, first -> {
            ObjectNode shared = objectIn(root, EVALUATORS);
            String free = name;
            while (shared.has(free) && !shared.get(free).equals(rule)) {
                free = name + "-" + (evaluatorNumbers.merge(name, 1, Integer::sum) + 1);
            }
            shared.set(free, rule);
            return free;
        });
    }

    /** @param memory as in {@link FileLimits} */
    public String write(FileFormat format, LongConsumer memory) {
        return format == FileFormat.YAML ? YamlFile.write(JsonTree.toYaml(root, 0, memory)) : root.toPrettyString() + "\n";
    }
}
