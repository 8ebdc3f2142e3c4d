package io.quarkiverse.raftconfig.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.quarkiverse.raftconfig.api.applications.ApplicationProperties;
import io.quarkiverse.raftconfig.api.applications.ApplicationsView;
import io.quarkiverse.raftconfig.api.applications.BuildView;
import io.quarkiverse.raftconfig.api.applications.FailedPlace;
import io.quarkiverse.raftconfig.api.applications.SchemaView;
import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.api.properties.UsageView;
import io.quarkiverse.raftconfig.api.properties.ValueView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.OwnNames;
import io.quarkiverse.raftconfig.cli.report.StartupValues;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;

/** The values that a running application gets, and where each comes from. One of its instances is asked. */
final class EffectiveValues {
    /** SmallRye Config names the source of a file after its URL. */
    private static final Pattern FILE = Pattern.compile(".*[=/:]([^=/:?]+)(?:\\?.*)?]");
    /**
     * An instance does not report directories. These are the ordinals of {@code config/application.properties} and its YAML.
     */
    private static final Set<Long> ORDINALS_OF_CONFIG_DIRECTORY = Set.of(260L, 265L);

    /** The sources with the defaults of the code, and of Quarkus. */
    private static final Set<String> DEFAULTS = Set.of("DefaultValuesConfigSource", "Runtime Values");

    private final CommandContext context;
    private final String application;

    EffectiveValues(CommandContext context, ReadOptions read) {
        if (read.revision != null || read.isLocal) {
            throw CommandFailure.usage("--effective asks a running instance. Leave out --revision and --local.");
        }
        this.context = context;
        this.application = context.application != null ? context.application
                : context.embeddingApplication("--effective shows what one application uses. Add its name, as in --app orders.")
                        .name();
    }

    /** Returns one of the properties of {@link #read}, or fails. */
    Json get(String name) {
        String whole = name.replaceFirst("\\[\\d+]$", "");
        List<Json> found = read(whole, !whole.equals(name)).list("properties");
        return found.stream().filter(it -> it.text("name").equals(name)).findFirst().orElseThrow(() -> {
            boolean hasOtherForm = found.stream().map(it -> it.text("name"))
                    .anyMatch(it -> it.equals(whole) || it.startsWith(name + "["));
            return new CommandFailure(ExitCode.NOT_FOUND, hasOtherForm
                    ? application + " gets this list under other names. To see them, run list " + whole
                            + (context.application == null ? "" : " --app " + application)
                            + " --effective."
                    : "Nothing is stored for " + name + ", and " + application
                            + " reports no value for it. It reports only the properties that it declares or reads.");
        });
    }

    /**
     * Returns {@code application}, {@code build}, the {@code properties} with a value, and the further names that can be
     * changed as {@code notSet}. Both lists are sorted by name.
     */
    Json read(String prefix) {
        return read(prefix, prefix.contains("["));
    }

    private Json read(String prefix, boolean prefersElements) {
        BuildView build = build();
        SchemaView schema = context.store()
                .send(Request.get("applications", application, "schema").with("build", build.id()).withoutTimeout())
                .as(SchemaView.class);
        if (schema.deployed() == null) {
            context.terminal().note(application + " does not report the values of its files, so only stored ones are shown.");
        }
        StartupValues fixed = new StartupValues(build);
        fixed.describe().forEach(it -> context.terminal().note(it + "."));
        boolean mayHaveValues = lacksSharedValues(build) || schema.deployed() == null || !fixed.describe().isEmpty();
        SortedMap<String, Json> byName = new TreeMap<>();
        CollectionForms forms = new CollectionForms(schema);
        for (SchemaView.Deployed value : Objects.requireNonNullElse(schema.deployed(), List.<SchemaView.Deployed> of())) {
            byName.put(value.name(),
                    deployed(Json.EMPTY.with("name", value.name()).withAll(value.content()), value.source(), value.ordinal()));
            forms.addDeployed(value.name(), value.ordinal());
        }
        Request stored = Request.get("applications", application, "effective").with("prefix", forms.widen(prefix))
                .with("build", build.id()).withoutTimeout();
        context.readPages(stored, ApplicationProperties.class, Integer.MAX_VALUE).value().properties()
                .forEach(it -> add(it, byName, forms, fixed));
        byName.keySet().removeAll(forms.superseded(byName, prefersElements));
        Declarations declarations = new Declarations(schema);
        List<Json> notSet = declarations.besides(byName.keySet()).stream().filter(name -> name.startsWith(prefix))
                .map(name -> declarations.describe(Json.EMPTY.with("name", name)))
                .map(it -> mayHaveValues ? it.with("unknown", true) : it).toList();
        byName.keySet().removeIf(name -> !name.startsWith(prefix));
        build.restartPending().names()
                .forEach(name -> byName.computeIfPresent(name, (same, it) -> it.with("restartPending", true)));
        return Json.EMPTY.with("application", application).with("build", build.id())
                .with("properties", byName.values().stream().map(declarations::describe).toList()).with("notSet", notSet);
    }

    /** The store leaves out the values that the user may not read, although the application gets them. */
    private boolean lacksSharedValues(BuildView build) {
        boolean lacks = context.store().tryToReadCaller().lacksSomeOf(build.profiles());
        if (lacks) {
            context.terminal().note("You may not read all shared values. Where " + application
                    + " has no stored value of its own, it may use a shared one that is not shown.");
        }
        return lacks;
    }

    /** Adds a stored property, or the value that the application gets in its place. */
    private void add(ApplicationProperties.Entry entry, SortedMap<String, Json> byName, CollectionForms forms,
            StartupValues fixed) {
        String storedAs = entry.property().name();
        String name = OwnNames.withoutProfile(storedAs);
        UsageView usage = entry.usage();
        UsageView.Shadow winner = usage.shadowedBy();
        String source = winner == null ? "" : ValueFormat.orEmpty(winner.source());
        boolean isFixed = source.equals(StartupValues.SETTING);
        if (entry.effective() || !entry.rejectedBy().isEmpty()) {
            byName.put(name, stored(name, entry));
            forms.addStored(name, usage);
        } else if (winner == null && !usage.ignoredBy().isEmpty() && byName.containsKey(name)) {
            byName.computeIfPresent(name, (same, deployed) -> deployed.with("ignoredBy", usage.ignoredBy()));
        } else if (isFixed && fixed.areNone() && byName.containsKey(name)) {
            byName.computeIfPresent(name, (same, deployed) -> deployed.with("overrides", storedAs));
        } else if (winner == null && usage.effect().equals("unused") && context.application != null && name.equals(storedAs)) {
            // The name is protected there, as is a setting of the application that embeds the store.
            return;
        } else if (isFixed || winner == null) {
            // Without a winner, the name is protected there, or a trial has replaced its value for a while.
            byName.put(name, Json.EMPTY.with("name", name).with("masked", true).with("origin", "unknown")
                    .with("source", isFixed ? StartupValues.SETTING : "an unknown source").with("overrides", storedAs));
            forms.addStored(name, usage);
        } else if (!source.equals("raft-config")) {
            String other = OwnNames.withoutProfile(winner.name());
            String usedName = other.equals(forms.wholeOf(name)) || name.equals(forms.wholeOf(other)) ? other : name;
            Json known = byName.getOrDefault(usedName, Json.EMPTY.with("name", usedName).with("masked", true));
            Json used = ValueFormat.isLogFilter(winner, name) ? logFilter(name, winner)
                    : deployed(known, source, winner.ordinal());
            byName.put(usedName, used.with("overrides", storedAs));
            forms.addDeployed(usedName, winner.ordinal());
        }
    }

    private BuildView build() {
        List<BuildView> builds = context.store().send(Request.get("applications").withoutTimeout()).as(ApplicationsView.class)
                .buildsOf(application);
        if (builds.isEmpty()) {
            KnownApplications.require(context, context.store());
            throw new CommandFailure(ExitCode.NOT_FOUND,
                    "No instance of " + application + " runs. Without --effective, the command shows what is stored for it.");
        } else if (builds.size() > 1) {
            context.terminal().note(application + " runs in " + builds.size() + " builds. These are the values of "
                    + builds.getFirst().id() + ".");
        }
        return builds.getFirst();
    }

    private Json stored(String name, ApplicationProperties.Entry entry) {
        PropertyView property = entry.property();
        Json row = Json.of(new ValueView(property.value(), property.masked()));
        row = property.revision() == 0 ? row : row.with("revision", property.revision());
        UsageView usage = entry.usage();
        row = usage.effect().isEmpty() ? row : row.with("effect", usage.effect());
        row = usage.ignoredBy().isEmpty() ? row : row.with("ignoredBy", usage.ignoredBy());
        row = entry.rejectedBy().isEmpty() ? row : row.with("rejectedBy", entry.rejectedBy().stream().map(Json::of).toList());
        return row.with("name", name).with("origin", property.name().equals("%" + application + "." + name) ? "own" : "shared")
                .with("storedAs", property.name());
    }

    private static Json logFilter(String name, UsageView.Shadow filter) {
        String value = filter.content() == null ? null : filter.content().value();
        return (value == null ? Json.EMPTY.with("masked", true) : Json.EMPTY.with("value", value)).with("name", name)
                .with("origin", "deployed").with("source", filter.name());
    }

    private static Json deployed(Json value, String source, long ordinal) {
        Matcher file = FILE.matcher(source);
        String directory = ORDINALS_OF_CONFIG_DIRECTORY.contains(ordinal) ? "config/" : "";
        return value.only(Set.of("name", "value", "masked")::contains)
                .with("origin", DEFAULTS.contains(source) ? "default" : "deployed")
                .with("source", file.matches() ? directory + file.group(1) : source);
    }

    /** Where the value of one of the properties comes from, and why the application may not use it. */
    static String origin(Json property, CommandContext context) {
        // Only an embedded store needs no --app, and it shares nothing.
        String stored = context.application == null ? "a stored value" : "a shared value";
        String origin = switch (property.text("origin")) {
            case "own" -> "its own stored value";
            case "shared" ->
                stored + (property.text("storedAs").startsWith("%") ? ", " + property.text("storedAs") : "");
            case "default" -> "a default";
            default -> ValueFormat.source(property.text("source"));
        };
        List<String> notes = new ArrayList<>();
        if (property.has("overrides")) {
            notes.add("it overrides the stored " + property.text("overrides"));
        }
        if (property.text("effect").equals("unused")) {
            // A deployed value is also unused by the store if the application reads it before the store is available.
            notes.add(property.has("storedAs") ? "the application does not read it"
                    : "a stored value has no effect");
        }
        property.texts("ignoredBy").forEach(it -> notes.add(it + " ignores the stored value"));
        if (property.has("restartPending")) {
            notes.add("an instance keeps an older value until it restarts");
        }
        property.list("rejectedBy").stream().map(it -> it.as(FailedPlace.class))
                .forEach(it -> notes.add(it.place() + " keeps an older value: " + it.reason()));
        return notes.isEmpty() ? origin : origin + " (" + String.join("; ", notes) + ")";
    }
}
