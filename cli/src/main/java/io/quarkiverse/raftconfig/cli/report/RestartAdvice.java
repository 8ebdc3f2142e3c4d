package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.SchemaView;
import io.quarkiverse.raftconfig.api.cluster.StatusView;
import io.quarkiverse.raftconfig.api.properties.EffectView;
import io.quarkiverse.raftconfig.api.properties.UsageView;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;

/** Explains for each application why a change needs a restart there, and how to avoid that. */
public final class RestartAdvice {
    /** Each application is asked for its schema. */
    private static final int APPLICATIONS_MAX = 3;
    private static final int PLACES_MAX = 5;

    private final StoreClient store;
    private final Map<String, SchemaView> schemas = new HashMap<>();
    private @Nullable String ownApplication;

    /** @param name of the property, without its profile */
    private record Use(String name, List<String> keptBy) {
    }

    public RestartAdvice(StoreClient store) {
        this.store = store;
    }

    /** One line for each application that keeps the old value of one of {@code changes}. */
    List<String> of(List<Change> changes) {
        Map<String, List<Use>> byApplication = new TreeMap<>();
        for (Change change : changes) {
            for (EffectView.User user : change.users()) {
                UsageView usage = user.usage();
                // A removal may bring back the value that the instances still have.
                boolean mayDiffer = !usage.keptBy().isEmpty() || change.hasValue();
                if (usage.effect().equals("restart") && mayDiffer && !usage.inactiveProfile() && usage.shadowedBy() == null) {
                    byApplication.computeIfAbsent(applicationOf(user), it -> new ArrayList<>())
                            .add(new Use(OwnNames.withoutProfile(change.name()), usage.keptBy()));
                }
            }
        }
        return byApplication.entrySet().stream().limit(APPLICATIONS_MAX).map(it -> line(it.getKey(), it.getValue())).toList();
    }

    private String applicationOf(EffectView.User user) {
        if (!user.application().isEmpty()) {
            return user.application();
        } else if (ownApplication == null) {
            ownApplication = store.tryToRead(Request.get("status").withoutTimeout()).as(StatusView.class).application().name();
        }
        return ownApplication;
    }

    private String line(String application, List<Use> usages) {
        SchemaView schema = application.isEmpty() ? Json.MISSING.as(SchemaView.class)
                : schemas.computeIfAbsent(application,
                        name -> store.tryToRead(Request.get("applications", name, "schema").withoutTimeout())
                                .as(SchemaView.class));
        List<String> places = usages.stream().flatMap(it -> places(it, schema)).distinct().toList();
        String who = places.isEmpty() ? "its code keeps"
                : String.join(", ", places.subList(0, Math.min(PLACES_MAX, places.size())))
                        + (places.size() > PLACES_MAX ? " and others" : "") + (places.size() == 1 ? " keeps" : " keep");
        return "In " + (application.isEmpty() ? "the application" : application) + ", " + who + " the old value. "
                + remedy(usages, schema, places);
    }

    /** A bean that was not created yet has no old value, so only its declaration names it. */
    private static Stream<String> places(Use usage, SchemaView schema) {
        return !usage.keptBy().isEmpty() ? usage.keptBy().stream()
                : schema.declarations().stream()
                        .filter(it -> it.name().equals(usage.name()) && it.effect().equals("restart"))
                        .map(it -> it.declaredBy());
    }

    private static String remedy(List<Use> usages, SchemaView schema, List<String> places) {
        if (usages.stream().allMatch(it -> it.name().startsWith("quarkus."))) {
            return "Quarkus reads such a setting only at the start.";
        } else if (schema.live() != null && schema.live().isEmpty()) {
            return "It was built without quarkus.raft-config.live. To avoid restarts, set that to safe in its "
                    + "application.properties, and build it again.";
        } else if (places.stream().anyMatch(it -> it.startsWith("a loop in "))) {
            return "To avoid restarts, read the value once, before the loop.";
        }
        return "To avoid restarts, make the bean @ConfigScoped, or inject a LiveValue. Do the same in code that copies the value.";
    }
}
