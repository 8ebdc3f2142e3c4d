package io.quarkiverse.raftconfig.cli.report;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

import io.quarkiverse.raftconfig.api.applications.SchemaView;

/** Names the type of a property in a few words, for a table. */
public final class TypeFormat {

    private static final String UNKNOWN = "unknown";
    private static final int CONSTANTS_LENGTH_MAX = 24;

    /** By the simple name of a class, for a property with a converter of its own. */
    private static final Map<String, String> CLASSES = Map.of("Duration", "duration", "MemorySize", "size", "String", "text",
            "Object", UNKNOWN, "", UNKNOWN);

    private TypeFormat() {
    }

    /** A place that takes any text, such as an expression, says less than the others. */
    public static String of(List<SchemaView.Declaration> places) {
        return places.stream().map(it -> of(it.valueType(), it.type())).min(Comparator.comparing(it -> it.equals("text")))
                .orElse(UNKNOWN);
    }

    private static String of(Map<?, ?> valueType, String javaType) {
        String kind = ValueFormat.orEmpty(valueType.get("kind"));
        if (valueType.get("element") instanceof Map<?, ?> element) {
            return kind + " of " + of(element, javaType);
        }
        String constants = ValueFormat.orEmpty(valueType.get("values")).replace(", ", "|");
        return switch (kind) {
            case "enum" -> constants.length() <= CONSTANTS_LENGTH_MAX ? constants : kind;
            case "converted", "custom", "" -> ofClass(javaType.replaceAll(".*[.$]|[>\\[\\]]", ""));
            default -> kind;
        };
    }

    private static String ofClass(String simpleName) {
        return CLASSES.getOrDefault(simpleName, simpleName);
    }
}
