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

import io.quarkiverse.raftconfig.api.applications.ApplicationsView;
import io.quarkiverse.raftconfig.api.applications.BuildView;
import io.quarkiverse.raftconfig.api.applications.StandaloneFileView;
import io.quarkiverse.raftconfig.api.properties.PlanList;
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
record StandaloneFile(StandaloneFileView content) {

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
                        .name();
        BuildView build = onlyBuild(context, application);
        requireNoPlans(context, build);
        StandaloneFileView content = context.store()
                .send(Request.get("applications", application, "standalone").with("build", build.id()).withoutTimeout())
                .as(StandaloneFileView.class);
        requireNoDifferences(content, application);
        return new StandaloneFile(content);
    }

    private static BuildView onlyBuild(CommandContext context, String application) {
        List<BuildView> builds = context.store().send(Request.get("applications").withoutTimeout()).as(ApplicationsView.class)
                .buildsOf(application);
        if (builds.isEmpty()) {
            KnownApplications.require(context, context.store());
            throw new CommandFailure(ExitCode.NOT_FOUND,
                    "No instance of " + application + " runs. Start one, because only it knows which values it reads.");
        } else if (builds.size() > 1) {
            throw new CommandFailure(ExitCode.REJECTED,
                    application + " runs in " + builds.size()
                            + " builds, which may read other values. Finish the release first.");
        }
        return builds.getFirst();
    }

    private static void requireNoPlans(CommandContext context, BuildView build) {
        List<String> planned = context.store().send(Request.get("plans")).as(PlanList.class).plans().stream()
                .map(it -> it.name())
                .filter(name -> !name.startsWith("%") || isOfProfile(name, build)).toList();
        if (!planned.isEmpty()) {
            throw new CommandFailure(ExitCode.REJECTED,
                    "A file can't have the planned changes of " + String.join(", ", planned) + ".",
                    "Wait for them, or use raft-config cancel. If you cancel the end of a temporary value, that value stays.");
        }
    }

    private static boolean isOfProfile(String name, BuildView build) {
        return build.profiles().stream().anyMatch(profile -> name.startsWith("%" + profile + "."));
    }

    private static void requireNoDifferences(StandaloneFileView content, String application) {
        List<String> lines = new ArrayList<>();
        content.differences().forEach(it -> lines.add("! " + it.name() + " " + it.reason() + "."));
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
        String profile = "%" + content.profile() + ".";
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
                ORDINAL + content.ordinal()));
        content.properties().forEach(it -> lines.add(line(it.name(), it.value())));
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
        return content.revision();
    }

    Json summary() {
        Json variables = Json.EMPTY;
        for (StandaloneFileView.Secret secret : content.secrets()) {
            variables = variables.with(secret.name(), secret.variable());
        }
        return Json.EMPTY.with("revision", revision()).with("secrets", variables.fieldNames()).with("variables", variables);
    }

    List<String> report(Path file) {
        List<String> report = new ArrayList<>(List.of("Saved revision " + revision() + " to " + file + "."));
        if (!file.endsWith(RESOURCE)) {
            report.add("Add this file to the quarkus.config.locations that the deployment uses.");
        }
        if (!content.secrets().isEmpty()) {
            report.addAll(List.of("", "Set these secrets as environment variables, with \\$ for each $ in a value:"));
            content.secrets().forEach(it -> report.add("! " + it.name() + ": " + it.variable()));
        }
        return report;
    }
}
