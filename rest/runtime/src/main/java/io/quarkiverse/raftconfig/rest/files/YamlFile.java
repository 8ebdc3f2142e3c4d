package io.quarkiverse.raftconfig.rest.files;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.DollarEscapes;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.Problem;

/**
 * Reads and writes YAML files as Quarkus reads {@code application.yaml}. Values are read as text, so {@code 1.10} and
 * {@code 2024-01-01} are unchanged.
 */
final class YamlFile {
    private static final int DEPTH_MAX = 50;
    /** For mappings and lists in one document. This is the default of SnakeYAML, which Quarkus uses too. */
    private static final int ALIASES_MAX = 50;

    private YamlFile() {
    }

    static void read(String text, FileValueCollector values) {
        TreeReader reader = new TreeReader(values, isOfFirstVersion(text) ? UnaryOperator.identity() : DollarEscapes::unescape);
        parse(text, values.limits()).forEach(reader::read);
    }

    /** @return the documents of the file */
    static List<Node> parse(String text, FileLimits limits) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        options.setMaxAliasesForCollections(ALIASES_MAX);
        options.setNestingDepthLimit(DEPTH_MAX);
        try {
            Composer composer = new Composer(new CountingParser(new YamlText(text), options, limits), new Resolver(), options);
            List<Node> documents = new ArrayList<>();
            while (composer.checkNode()) {
                documents.add(composer.getNode());
            }
            return documents;
        } catch (MarkedYAMLException e) {
            // Its message quotes the line, which may have a secret.
            Mark mark = e.getProblemMark();
            throw Problem.invalid("body", ReasonCode.FILE_SYNTAX.of("is not valid YAML" + (mark == null ? ""
                    : ": see line " + (mark.getLine() + 1) + ", column " + (mark.getColumn() + 1) + blank(text, mark)))
                    .with("line", mark == null ? null : mark.getLine() + 1));
        } catch (NumberFormatException e) {
            // From SnakeYAML. Its message quotes the file.
            throw Problem.invalid("body", "is not valid YAML: it has a \\x, \\u or \\U without a hexadecimal number");
        } catch (IllegalArgumentException e) {
            // From SnakeYAML, for a tag with an escaped blank at one of its ends.
            throw Problem.invalid("body", ReasonCode.FILE_SYNTAX.of("is not valid YAML: it has an invalid tag"));
        } catch (YAMLException e) {
            throw Problem.invalid("body", "must be YAML without control characters, at most " + DEPTH_MAX
                    + " levels deep, with at most " + ALIASES_MAX + " aliases of mappings and lists");
        }
    }

    /** The name of a character that editors don't show, such as a tab or a non-breaking space. */
    private static String blank(String text, Mark mark) {
        char character = mark.getIndex() < text.length() ? text.charAt(mark.getIndex()) : 'x';
        return character == '\t' || (character != ' ' && Character.isSpaceChar(character))
                ? " (" + Character.getName(character) + ")"
                : "";
    }

    /** Exports of version 0.1.0 have one property per line, with name and value in quotes, and dollars are not escaped. */
    private static boolean isOfFirstVersion(String text) {
        return text.lines().allMatch(line -> line.startsWith("\""));
    }

    /** Counts each node before the composer creates it. */
    private static final class CountingParser extends ParserImpl {
        private final FileLimits limits;

        CountingParser(YamlText text, LoaderOptions options, FileLimits limits) {
            super(text, options);
            this.limits = limits;
        }

        @Override
        public Event getEvent() {
            Event event = super.getEvent();
            if (event instanceof NodeEvent) {
                limits.countNode();
            }
            return event;
        }
    }

    /** Writes nested mappings, because Quarkus would put quotes around a key with dots. */
    static String write(Collection<Property> properties, Predicate<String> secret, LongConsumer memory) {
        TreeWriter file = new TreeWriter(0, memory);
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
