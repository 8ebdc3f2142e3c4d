package io.quarkiverse.raftconfig.cli;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.OwnNames;

/**
 * A file with which an application has the same values without the store. A running instance says which stored properties it
 * reads, and the store writes their lines.
 *
 * @param lines of the properties, without profiles
 * @param secrets that the application reads, and that the file lacks
 * @param unread the names that are only comments. Below the prefix of a mapping, they would stop the start
 */
record StandaloneFile(long revision, List<String> lines, List<String> secrets, List<String> unread) {

    /** The default ordinal of the store, so that the file wins against the same sources. */
    private static final String ORDINAL = "config_ordinal=270";

    /** A list of this length may be cut off. */
    private static final int UNREAD_MAX = 100;

    static StandaloneFile read(CommandContext context) {
        String application = context.application != null ? context.application
                : context
                        .embeddingApplication(
                                "--standalone writes the file of one application. Add its name, as in --app orders.")
                        .text("name");
        Json running = context.store().send(Request.get("applications").withoutTimeout()).json();
        Json build = onlyBuild(context, running, application);
        List<String> readByNone = running.texts("unread");
        // Otherwise the reader may be another application. An earlier version has no such list.
        boolean knowsOthers = running.list("applications").size() == 1 && context.application == null && running.has("unread")
                && readByNone.size() < UNREAD_MAX;
        requireNoPlans(context, build);
        Json effective = context.readPages(
                Request.get("applications", application, "effective").with("build", build.text("id")).withoutTimeout(),
                "properties",
                Integer.MAX_VALUE);
        long revision = effective.number("revision", 0);
        Map<String, String> exported = linesByName(context, revision);

        StandaloneFile file = new StandaloneFile(revision, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        winners(effective.list("properties"), build).forEach((plain, property) -> {
            String line = exported.get(property.text("name"));
            boolean isReadByOthers = knowsOthers && !readByNone.contains(property.text("name"));
            if (property.text("effect").equals("unused") && !isReadByOthers) {
                file.unread.add(plain);
                if (line != null && !property.has("masked")) {
                    file.lines.add("# " + OwnNames.withoutProfile(line));
                }
            } else if (property.has("masked")) {
                file.secrets.add(plain);
            } else if (line == null) {
                throw new CommandFailure(ExitCode.REJECTED, property.text("name") + " has changed meanwhile. Try again.");
            } else {
                file.lines.add(OwnNames.withoutProfile(line));
            }
        });
        return file;
    }

    private static Json onlyBuild(CommandContext context, Json running, String application) {
        List<Json> builds = running.list("applications")
                .stream().filter(it -> it.text("name").equals(application)).flatMap(it -> it.list("builds").stream()).toList();
        if (builds.isEmpty()) {
            KnownApplications.require(context, context.store());
            throw new CommandFailure(ExitCode.NOT_FOUND,
                    "No instance of " + application + " runs. Start one, because only it knows which values it reads.");
        } else if (builds.size() > 1) {
            throw new CommandFailure(ExitCode.REJECTED,
                    application + " runs in " + builds.size()
                            + " builds, which may read other values. Finish the release first.");
        }
        return builds.get(0);
    }

    private static void requireNoPlans(CommandContext context, Json build) {
        List<String> planned = context.store().send(Request.get("plans")).json().list("plans").stream()
                .map(it -> it.text("name"))
                .filter(name -> !name.startsWith("%") || rank(name, build) < build.list("profiles").size()).toList();
        if (!planned.isEmpty()) {
            throw new CommandFailure(ExitCode.REJECTED,
                    "A file can't have the planned changes of " + String.join(", ", planned) + ".",
                    "Wait for them, or use raft-config cancel. If you cancel the end of a temporary value, that value stays.");
        }
    }

    /** By name without a profile, the stored property that the application gets unless its environment overrides it. */
    private static SortedMap<String, Json> winners(List<Json> stored, Json build) {
        SortedMap<String, Json> winners = new TreeMap<>();
        stored.stream().filter(it -> !it.at("shadowedBy").text("source").equals("raft-config"))
                .sorted(Comparator.comparingInt(it -> rank(it.text("name"), build)))
                .forEach(it -> winners.putIfAbsent(OwnNames.withoutProfile(it.text("name")), it));
        return winners;
    }

    /** The position of the name's profile among those of the build, or else their number. The lowest wins. */
    private static int rank(String name, Json build) {
        return (int) build.texts("profiles").stream().takeWhile(profile -> !name.startsWith("%" + profile + ".")).count();
    }

    /** An export has one line for each property, with the escapes that Quarkus expects. */
    private static Map<String, String> linesByName(CommandContext context, long revision) {
        byte[] export = context.store().send(Request.get("export").with("format", "properties").with("revision", revision)
                .header("Accept", "text/plain")).body();
        Map<String, String> lines = new HashMap<>();
        new String(export, StandardCharsets.UTF_8).lines().forEach(line -> {
            Properties one = new Properties();
            try {
                one.load(new StringReader(line));
            } catch (IOException e) {
                throw new UncheckedIOException("reading from memory", e);
            }
            one.stringPropertyNames().forEach(name -> lines.put(name, line));
        });
        return lines;
    }

    String text() {
        List<String> all = new ArrayList<>(
                List.of("# Revision " + revision + " of the store. The ordinal lets these values win "
                        + "against the other files.", ORDINAL));
        all.addAll(lines);
        return String.join("\n", all) + "\n";
    }

    Json summary() {
        return Json.EMPTY.with("revision", revision).with("secrets", secrets).with("unread", unread);
    }

    /** Quarkus takes the key of a map from a variable in lower case, and would then miss the other parts of that entry. */
    private static String variable(String name) {
        return name.equals(name.toLowerCase(Locale.ROOT)) ? name.replaceAll("[^a-z0-9]", "_").toUpperCase(Locale.ROOT)
                : "use a system property or a file, because the name has capitals";
    }

    List<String> report(Path file) {
        List<String> report = new ArrayList<>(List.of("Saved revision " + revision + " to " + file + "."));
        if (!secrets.isEmpty()) {
            report.addAll(List.of("", "Set these secrets again, for instance as environment variables:"));
            secrets.forEach(it -> report.add("! " + it + ": " + variable(it)));
        }
        if (!unread.isEmpty()) {
            report.addAll(List.of("",
                    "Left out or only in a comment, because no read of them is known. Check whether your code needs them:"));
            unread.forEach(it -> report.add("! " + it));
        }
        return report;
    }
}
