package io.quarkiverse.raftconfig.it;

import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The kinds of files that can be imported. Each writes a valid file of any {@link Shape}. */
public enum FileKind {
    PROPERTIES("properties"),
    ENV("env"),
    YAML("yaml"),
    JSON("json"),
    CONFIG_MAP("yaml"),
    FLAGD("flagd");

    /**
     * What a file has. Each figure is independent of the others.
     *
     * @param names how many there are
     * @param nameLength of the last segment of each
     * @param depth the lists around each value
     * @param comments lines after the first name; blank ones in JSON
     */
    public record Shape(int names, int nameLength, int depth, int valueLength, int comments) {
    }

    /** The respects in which a file can be large. */
    public enum Respect {
        MANY_NAMES,
        LONG_NAMES,
        DEEP,
        LONG_VALUES,
        MANY_COMMENTS;

        public Shape times(int factor) {
            return switch (this) {
                case MANY_NAMES -> new Shape(100 * factor, 1, 0, 1, 0);
                case LONG_NAMES -> new Shape(100, 23 * factor, 0, 1, 0);
                case DEEP -> new Shape(20, 1, 4 * factor, 1, 0);
                case LONG_VALUES -> new Shape(5, 1, 0, 6_000 * factor, 0);
                case MANY_COMMENTS -> new Shape(1, 1, 0, 1, 5_000 * factor);
            };
        }
    }

    /** The parameter of an import. */
    public final String format;

    FileKind(String format) {
        this.format = format;
    }

    public String write(Shape shape) {
        String value = "v".repeat(shape.valueLength);
        String key = "k".repeat(shape.nameLength);
        String nested = "[".repeat(shape.depth) + '"' + value + '"' + "]".repeat(shape.depth);
        String comments = "# a comment\n".repeat(shape.comments);
        String blanks = "           \n".repeat(shape.comments);
        return switch (this) {
            case PROPERTIES -> "banner:\n" + comments
                    + lines(shape, "\n", i -> "n" + i + key + "[0]".repeat(shape.depth) + "=" + value);
            case ENV ->
                "BANNER=\n" + comments + lines(shape, "\n", i -> "N" + i + "_" + key + "_0_".repeat(shape.depth) + "=" + value);
            case YAML -> "banner: x\n" + comments + lines(shape, "\n", i -> "n" + i + key + ": " + nested);
            case JSON -> "{" + blanks + lines(shape, ",\n", i -> "\"n" + i + key + "\": " + nested) + "}";
            case CONFIG_MAP -> "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  application.yaml: |\n"
                    + YAML.write(shape).indent(4);
            case FLAGD -> "{" + blanks + "\"flags\": {" + lines(shape, ",\n", i -> "\"n" + i + key
                    + "\": {\"state\": \"ENABLED\", \"defaultVariant\": \"a\", \"variants\": {\"a\": {\"b\": " + nested + "}}}")
                    + "}}";
        };
    }

    private static String lines(Shape shape, String separator, IntFunction<String> line) {
        return IntStream.range(0, shape.names).mapToObj(line).collect(Collectors.joining(separator));
    }
}
