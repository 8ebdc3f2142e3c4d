package io.quarkiverse.raftconfig.rest.files;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;

import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.nodes.Node;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.reason.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.Problem;

/**
 * Reads and writes YAML files as Quarkus reads {@code application.yaml}. Values are read as text, so {@code 1.10} and
 * {@code 2024-01-01} are unchanged.
 */
final class YamlFile {
    private static final int DEPTH_MAX = 50;
    /** For mappings and lists in one document. This is the default of SnakeYAML, which Quarkus uses too. */
    private static final int ALIASES_MAX = 50;

    /** SnakeYAML copies the rest of a line for each kilobyte that it reads, so long lines are slow. */
    private static final int LINE_MAX = 1 << 20;

    private YamlFile() {
    }

    static void read(String text, FileValueCollector values) {
        TreeReader reader = new TreeReader(values, isOfFirstVersion(text) ? UnaryOperator.identity() : DollarEscapes::unescape);
        parse(text, values).forEach(reader::read);
    }

    /** @return the documents of the file */
    static List<Node> parse(String text, FileValueCollector limits) {
        if (text.lines().anyMatch(line -> line.length() > LINE_MAX)) {
            throw Problem.tooLarge("A line of the YAML file has more than " + LINE_MAX
                    + " characters. Break the line, or send the file as JSON");
        }
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        options.setMaxAliasesForCollections(ALIASES_MAX);
        options.setNestingDepthLimit(DEPTH_MAX);
        Yaml yaml = new Yaml(options);
        try {
            requireFewNodes(yaml.parse(new StringReader(text)), limits);
            return StreamSupport.stream(yaml.composeAll(new StringReader(text)).spliterator(), false).toList();
        } catch (MarkedYAMLException e) {
            // Its message quotes the line, which may have a secret.
            Mark mark = e.getProblemMark();
            throw Problem.invalid("body", ReasonCode.FILE_SYNTAX.of("is not valid YAML" + (mark == null ? ""
                    : ": see line " + (mark.getLine() + 1) + ", column " + (mark.getColumn() + 1) + blank(mark)))
                    .with("line", mark == null ? null : mark.getLine() + 1));
        } catch (NumberFormatException e) {
            // From SnakeYAML. Its message quotes the file.
            throw Problem.invalid("body", "is not valid YAML: it has a \\x, \\u or \\U without a hexadecimal number");
        } catch (YAMLException e) {
            throw Problem.invalid("body", "must be YAML without control characters, at most " + DEPTH_MAX
                    + " levels deep, with at most " + ALIASES_MAX + " aliases of mappings and lists");
        }
    }

    /** The name of a character that editors don't show, such as a tab or a non-breaking space. */
    private static String blank(Mark mark) {
        int character = mark.getPointer() < mark.getBuffer().length ? mark.getBuffer()[mark.getPointer()] : 'x';
        return character == '\t' || (character != ' ' && Character.isSpaceChar(character))
                ? " (" + Character.getName(character) + ")"
                : "";
    }

    /** Exports of version 0.1.0 have one property per line, with name and value in quotes, and dollars are not escaped. */
    private static boolean isOfFirstVersion(String text) {
        return text.lines().allMatch(line -> line.startsWith("\""));
    }

    /** A single letter in the file can become a node of hundreds of bytes, so they are counted before any is created. */
    private static void requireFewNodes(Iterable<Event> events, FileValueCollector values) {
        long nodes = 0;
        for (Event event : events) {
            if (event instanceof NodeEvent) {
                values.requireRoomFor(++nodes);
            }
        }
    }

    /** Writes nested mappings, because Quarkus would put quotes around a key with dots. */
    static String write(Collection<Property> properties, Predicate<String> secret) {
        TreeWriter file = new TreeWriter();
        properties.forEach(it -> file.add(it.name(), secret.test(it.name()) ? null : DollarEscapes.escape(it.value())));
        return write(file.node());
    }

    static String write(Node document) {
        DumperOptions options = new DumperOptions();
        options.setSplitLines(false);
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        try (StringWriter text = new StringWriter()) {
            new Yaml(options).serialize(document, text);
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
    }
}
