package io.quarkiverse.raftconfig.cli.report;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.EffectView;
import io.quarkiverse.raftconfig.api.properties.PlanView;
import io.quarkiverse.raftconfig.api.properties.UsageView;

/**
 * Says how to lower the setting that keeps a new log level from showing: the level of a handler, or that of the build.
 *
 * @param store as the user has named it; null for the default
 * @param application of {@code --app}
 */
record LogFilterAdvice(@Nullable String store, @Nullable String application) {

    /** The levels of named handlers can't be stored. */
    private static final Pattern STORABLE = Pattern.compile("quarkus\\.log\\.(console|file|syslog|socket)\\.level");
    /** The ordinal of environment variables. System properties have a higher one. */
    private static final long ENVIRONMENT_ORDINAL = 300;

    /** @param changes with the names that the user knows */
    List<String> of(List<Change> changes) {
        return changes.stream().filter(it -> it.value() != null && !it.usage().inactiveProfile())
                .flatMap(change -> filtersOf(change).map(filter -> line(change, filter))).distinct().toList();
    }

    private static Stream<UsageView.Shadow> filtersOf(Change change) {
        return change.users().stream().map(EffectView.User::usage).flatMap(it -> Stream.ofNullable(it.shadowedBy()))
                .filter(it -> ValueFormat.isLogFilter(it, change.name()));
    }

    private String line(Change change, UsageView.Shadow filter) {
        String setting = OwnNames.withoutProfile(filter.name());
        String level = ValueFormat.orEmpty(change.value());
        String source = ValueFormat.orEmpty(filter.source());
        boolean isStored = source.equals("raft-config");
        if (setting.endsWith(".min-level")) {
            return "! The build has fixed " + setting + ". Set it to " + level
                    + " in application.properties, and build the application again.";
        } else if (!STORABLE.matcher(setting).matches()) {
            return "! " + setting + " can't be stored. Set it to " + level + " in the deployment, and restart the application.";
        } else if (!isStored && filter.ordinal() >= ENVIRONMENT_ORDINAL) {
            return "! " + setting + " comes from " + ValueFormat.source(source) + ", which wins against the store. Set it to "
                    + level + " there, and restart the application.";
        }
        // A stored value with a profile wins against one without it.
        String profile = profileOf(isStored && filter.name().startsWith("%") ? filter.name() : change.name());
        return "  raft-config set " + Shell.quoted(application == null ? profile + setting : setting) + " "
                + Shell.quoted(level)
                + times(change.planned()) + Shell.option("--store", store) + Shell.option("--app", application);
    }

    /** With its {@code %} and its dot; empty for none. */
    private static String profileOf(String name) {
        return name.substring(0, name.length() - OwnNames.withoutProfile(name).length());
    }

    /** The handler gets its lower level for as long as the category. */
    private static String times(@Nullable PlanView plan) {
        if (plan == null) {
            return "";
        }
        return plan.kind().equals("END") ? Shell.option("--until", ValueFormat.time(plan.at()))
                : Shell.option("--at", plan.at()) + Shell.option("--until", plan.until());
    }
}
