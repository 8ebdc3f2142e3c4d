package io.quarkiverse.raftconfig.cli;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.api.properties.ValueView;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;
import io.quarkiverse.raftconfig.cli.terminal.Table;

/**
 * Shows the result of {@link EffectiveValues#read} to people. There can be hundreds of settings of Quarkus, so they have
 * a table of their own, after the properties of the application.
 */
final class EffectiveTables {

    /** Quarkus also has the names of MicroProfile. */
    private static final Pattern SETTING = Pattern.compile("(quarkus\\.|mp\\.|MP_|.*/mp-rest/).*");
    /** More settings than this push the first table out of a terminal. */
    private static final int SCREEN_LINES = 40;

    private final CommandContext context;
    private final List<Json> own;
    private final List<Json> settings;

    EffectiveTables(Json values, CommandContext context) {
        List<Json> all = Stream.concat(values.list("properties").stream(), values.list("notSet").stream())
                .sorted(Comparator.comparing(it -> it.text("name"))).toList();
        this.context = context;
        this.own = all.stream().filter(it -> !isSetting(it)).toList();
        this.settings = all.stream().filter(EffectiveTables::isSetting).toList();
    }

    private static boolean isSetting(Json property) {
        return SETTING.matcher(property.text("name")).matches();
    }

    List<String> lines() {
        List<String> first = table("NAME", own);
        List<String> second = table("SETTING OF QUARKUS", settings);
        return settings.isEmpty() ? first
                : own.isEmpty() ? second : Stream.of(first, List.of(""), second).flatMap(List::stream).toList();
    }

    /** Empty unless the first table is easy to miss. */
    List<String> closingNote() {
        return own.isEmpty() || settings.size() < SCREEN_LINES ? List.of()
                : List.of("", "The properties of the application are in the first table, above these " + settings.size()
                        + " settings. To see fewer names, add a prefix.");
    }

    private List<String> table(String heading, List<Json> properties) {
        Table table = new Table(heading, "VALUE", "TYPE", "EFFECT", "FROM");
        for (Json property : properties) {
            table.add(property.text("name"), value(property), property.text("type"),
                    property.has("partlyLive") ? "partly live" : property.text("effect"),
                    property.has("origin") ? EffectiveValues.origin(property, context) : "");
        }
        return table.lines();
    }

    private static String value(Json property) {
        if (property.has("origin")) {
            return property.has("masked") && property.has("source") ? "(hidden)"
                    : ValueFormat.cell(property.as(ValueView.class));
        }
        // A pattern stands for many names.
        return property.text("name").contains("*") ? "" : property.has("unknown") ? "(unknown)" : "(not set)";
    }
}
