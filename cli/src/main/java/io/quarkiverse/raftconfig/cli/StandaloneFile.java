package io.quarkiverse.raftconfig.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;

/**
 * A file with which an application has the same values without the store. A running instance has chosen its properties, and has
 * tried them.
 *
 * @param content as {@code GET /applications/{application}/standalone} returns it
 */
record StandaloneFile(Json content) {

    /** Quarkus always loads this resource, whatever profile and locations a deployment sets. */
    private static final Path RESOURCE = Path.of("META-INF", "microprofile-config.properties");
    private static final String ORDINAL = "config_ordinal=";

    /** Its place in the project that is in the working directory. */
    static Path inProject() {
        Path main = Path.of("src", "main");
        if (!Files.isDirectory(main)) {
            throw CommandFailure
                    .usage("There is no directory " + main + ". Run this in the project of the service, or name a file.");
        }
        return main.resolve("resources").resolve(RESOURCE);
    }

    static StandaloneFile read(CommandContext context) {
        String application = context.application != null ? context.application
                : context
                        .embeddingApplication(
                                "--standalone writes the file of one application. Add its name, as in --app orders.")
                        .text("name");
        Json build = onlyBuild(context, context.store().send(Request.get("applications").withoutTimeout()).json(), application);
        requireNoPlans(context, build);
        Json content = context.store()
                .send(Request.get("applications", application, "standalone").with("build", build.text("id")).withoutTimeout())
                .json();
        requireNoDifferences(content, application);
        return new StandaloneFile(content);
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
                .filter(name -> !name.startsWith("%") || isOfProfile(name, build)).toList();
        if (!planned.isEmpty()) {
            throw new CommandFailure(ExitCode.REJECTED,
                    "A file can't have the planned changes of " + String.join(", ", planned) + ".",
                    "Wait for them, or use raft-config cancel. If you cancel the end of a temporary value, that value stays.");
        }
    }

    private static boolean isOfProfile(String name, Json build) {
        return build.texts("profiles").stream().anyMatch(profile -> name.startsWith("%" + profile + "."));
    }

    private static void requireNoDifferences(Json content, String application) {
        List<String> lines = new ArrayList<>();
        content.list("differences").forEach(it -> lines.add("! " + it.text("name") + " " + it.text("reason") + "."));
        if (!lines.isEmpty()) {
            lines.addFirst("Without the store, " + application + " would not have the same values. No file was written.");
            throw new CommandFailure(ExitCode.REJECTED, lines.toArray(String[]::new));
        }
    }

    void save(Path file) {
        try {
            requireNothingToLose(file);
            if (file.endsWith(RESOURCE)) {
                Files.createDirectories(file.getParent());
            }
            Files.writeString(file, text());
        } catch (IOException e) {
            throw CommandFailure.ofFile("write", file, e);
        }
    }

    /** The project may have that file already, with its own properties or with the export of another deployment. */
    private void requireNothingToLose(Path file) throws IOException {
        String profile = "%" + content.text("profile") + ".";
        List<String> lines = Files.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of();
        List<String> properties = lines.stream().filter(it -> !it.isBlank() && !it.startsWith("#")).toList();
        boolean isEarlierExport = !properties.isEmpty() && properties.getFirst().startsWith(ORDINAL)
                && properties.stream().skip(1).allMatch(it -> it.startsWith(profile));
        if (!properties.isEmpty() && !isEarlierExport) {
            throw new CommandFailure(ExitCode.REJECTED, file + " has other properties, so it was not replaced.",
                    "Name another file, or move them to application.properties unless that has them already.");
        }
    }

    private String text() {
        List<String> lines = new ArrayList<>(List.of(
                "# Revision " + revision() + " of the store. The ordinal lets these values win against the other files.",
                ORDINAL + content.number("ordinal", 0)));
        content.list("properties").forEach(it -> lines.add(line(it.text("name"), it.text("value"))));
        return String.join("\n", lines) + "\n";
    }

    /** In ASCII, so that no editor or build changes a character. */
    private static String line(String name, String value) {
        Properties one = new Properties();
        one.setProperty(name, value);
        ByteArrayOutputStream dateAndLine = new ByteArrayOutputStream();
        try {
            one.store(dateAndLine, null);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return dateAndLine.toString(StandardCharsets.ISO_8859_1).lines().toList().getLast();
    }

    private long revision() {
        return content.number("revision", 0);
    }

    Json summary() {
        Json variables = Json.EMPTY;
        for (Json secret : content.list("secrets")) {
            variables = variables.with(secret.text("name"), secret.text("variable"));
        }
        return Json.EMPTY.with("revision", revision()).with("secrets", variables.fieldNames()).with("variables", variables);
    }

    List<String> report(Path file) {
        List<String> report = new ArrayList<>(List.of("Saved revision " + revision() + " to " + file + "."));
        if (!file.endsWith(RESOURCE)) {
            report.add("Add this file to the quarkus.config.locations that the deployment uses.");
        }
        if (!content.list("secrets").isEmpty()) {
            report.addAll(List.of("", "Set these secrets as environment variables, with \\$ for each $ in a value:"));
            content.list("secrets").forEach(it -> report.add("! " + it.text("name") + ": " + it.text("variable")));
        }
        return report;
    }
}
