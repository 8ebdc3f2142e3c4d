package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;

/** Explains for each application why a change needs a restart there, and how to avoid that. */
public final class RestartAdvice {
    /** Each application is asked for its schema. */
    private static final int APPLICATIONS_MAX = 3;
    private static final int PLACES_MAX = 5;

    private final StoreClient store;
    private final Map<String, Json> schemas = new HashMap<>();
    private @Nullable String ownApplication;

    public RestartAdvice(StoreClient store) {
        this.store = store;
    }

    /** One line for each application that keeps the old value of one of {@code changes}. */
    List<String> of(List<Json> changes) {
        Map<String, List<Json>> byApplication = new TreeMap<>();
        for (Json change : changes) {
            // Without other applications, the change itself has the usage by the application of the store.
            for (Json usage : change.has("usedBy") ? change.list("usedBy") : List.of(change)) {
                // A removal may bring back the value that the instances still have.
                boolean mayDiffer = usage.has("keptBy") || change.has("value") || change.has("masked");
                if (usage.text("effect").equals("restart") && mayDiffer && !usage.has("inactiveProfile")
                        && !usage.has("shadowedBy")) {
                    byApplication.computeIfAbsent(applicationOf(usage), it -> new ArrayList<>())
                            .add(usage.with("name", OwnNames.withoutProfile(change.text("name"))));
                }
            }
        }
        return byApplication.entrySet().stream().limit(APPLICATIONS_MAX).map(it -> line(it.getKey(), it.getValue())).toList();
    }

    private String applicationOf(Json usage) {
        if (usage.has("application")) {
            return usage.text("application");
        } else if (ownApplication == null) {
            ownApplication = store.tryToRead(Request.get("status").withoutTimeout()).at("application").text("name");
        }
        return ownApplication;
    }

    private String line(String application, List<Json> usages) {
        Json schema = application.isEmpty() ? Json.MISSING
                : schemas.computeIfAbsent(application,
                        name -> store.tryToRead(Request.get("applications", name, "schema").withoutTimeout()));
        List<String> places = usages.stream().flatMap(it -> places(it, schema)).distinct().toList();
        String who = places.isEmpty() ? "its code keeps"
                : String.join(", ", places.subList(0, Math.min(PLACES_MAX, places.size())))
                        + (places.size() > PLACES_MAX ? " and others" : "") + (places.size() == 1 ? " keeps" : " keep");
        return "In " + (application.isEmpty() ? "the application" : application) + ", " + who + " the old value. "
                + remedy(usages, schema, places);
    }

    /** A bean that was not created yet has no old value, so only its declaration names it. */
    private static Stream<String> places(Json usage, Json schema) {
        return usage.has("keptBy") ? usage.texts("keptBy").stream()
                : schema.list("declarations").stream()
                        .filter(it -> it.text("name").equals(usage.text("name")) && it.text("effect").equals("restart"))
                        .map(it -> it.text("declaredBy"));
    }

    private static String remedy(List<Json> usages, Json schema, List<String> places) {
        if (usages.stream().allMatch(it -> it.text("name").startsWith("quarkus."))) {
            return "Quarkus reads such a setting only at the start.";
        } else if (schema.has("live") && schema.list("live").isEmpty()) {
            return "It was built without quarkus.raft-config.live. To avoid restarts, set that to safe in its "
                    + "application.properties, and build it again.";
        } else if (places.stream().anyMatch(it -> it.startsWith("a loop in "))) {
            return "To avoid restarts, read the value once, before the loop.";
        }
        return "To avoid restarts, make the bean @ConfigScoped, or inject a LiveValue. Do the same in code that copies the value.";
    }
}
