package io.quarkiverse.raftconfig.runtime.schema;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.properties.command.RequestFingerprint;

/**
 * The text format of the schema in the application: a line for each mapping, class and declaration, sorted, with fields
 * separated by tabs. The same sources always give the same text.
 */
public final class SchemaTextFormat {
    /** Its path on the class path. */
    public static final String RESOURCE = "META-INF/quarkus-raft-config/schema.tsv";

    private static final String TITLE = "quarkus-raft-config schema 5";
    private static final String MAPPING = "mapping";
    private static final String CLASS = "class";
    private static final String PROPERTY = "property";
    private static final int PROPERTY_FIELDS = 13;

    private SchemaTextFormat() {
    }

    public static String write(Collection<MappingRoot> roots, Collection<PropertyDeclaration> declarations) {
        Stream<String> lines = Stream.concat(roots.stream().map(SchemaTextFormat::line),
                declarations.stream().map(SchemaTextFormat::line));
        return Stream.concat(Stream.of(TITLE), lines.sorted().distinct()).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String line(MappingRoot it) {
        List<String> fields = new ArrayList<>(List.of(it.isClass() ? CLASS : MAPPING, it.prefix(), it.declaredIn()));
        fields.addAll(it.constrained());
        return line(fields);
    }

    private static String line(PropertyDeclaration it) {
        String converter = it.converter();
        String defaultValue = it.defaultValue();
        List<String> fields = new ArrayList<>(List.of(PROPERTY, it.name(), it.type().toString(),
                it.optional() ? "optional" : "required", it.effect().toString(), it.declaredIn(), it.member(),
                it.mapped() ? "mapped" : "injected", converter == null ? "" : converter,
                // An empty default counts as none (MP Config).
                defaultValue == null ? "" : defaultValue, it.required() ? "to start" : "",
                it.traits().stream().sorted().map(DeclarationTrait::name).collect(Collectors.joining(" ")),
                it.assignedTo()));
        fields.addAll(it.constraints());
        return line(fields);
    }

    private static String line(List<String> fields) {
        return fields.stream().map(SchemaTextFormat::escaped).collect(Collectors.joining("\t"));
    }

    /** @throws IllegalArgumentException if {@code text} has another format */
    public static Schema read(String text) {
        List<String> lines = text.lines().toList();
        if (lines.isEmpty() || !lines.getFirst().equals(TITLE)) {
            throw new IllegalArgumentException(RESOURCE + " was not written by this version of quarkus-raft-config. Rebuild "
                    + "the application");
        }
        List<MappingRoot> roots = new ArrayList<>();
        List<PropertyDeclaration> declarations = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            List<String> fields = Stream.of(line.split("\t", -1)).map(String::translateEscapes).toList();
            if (fields.get(0).equals(MAPPING) || fields.get(0).equals(CLASS)) {
                roots.add(new MappingRoot(fields.get(1), fields.get(2), fields.get(0).equals(CLASS),
                        fields.subList(3, fields.size())));
            } else {
                declarations.add(declaration(fields));
            }
        }
        return new Schema(RequestFingerprint.sha256(text.getBytes(StandardCharsets.UTF_8)), roots, declarations);
    }

    private static PropertyDeclaration declaration(List<String> fields) {
        String converter = fields.get(8);
        String defaultValue = fields.get(9);
        return new PropertyDeclaration(fields.get(1), ValueType.parse(fields.get(2)), fields.get(3).equals("optional"),
                fields.get(4).equals(ChangeEffect.LIVE.toString()), fields.get(5), fields.get(6),
                fields.get(7).equals("mapped"),
                converter.isEmpty() ? null : converter, fields.subList(PROPERTY_FIELDS, fields.size()),
                defaultValue.isEmpty() ? null : defaultValue, !fields.get(10).isEmpty(),
                Stream.of(fields.get(11).split(" ", -1)).filter(it -> !it.isEmpty()).map(DeclarationTrait::valueOf)
                        .collect(Collectors.toSet()),
                fields.get(12));
    }

    /** A regular expression in a constraint may contain any character. */
    private static String escaped(String field) {
        return field.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n").replace("\r", "\\r");
    }
}
