package io.quarkiverse.raftconfig.testing;

import java.util.List;
import java.util.function.Function;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Property;
import io.quarkus.arc.Arc;

/** Empties the store, and returns the bean of a chapter. It runs in the class loader of the application. */
public final class ChapterStart implements Function<Class<?>, Object> {
    /** Within the default limit of a transaction. */
    private static final int CHANGES_MAX = 100;

    @Override
    public Object apply(Class<?> chapter) {
        ConfigStore store = Arc.container().select(ConfigStore.class).get();
        store.planned("").forEach(plan -> store.cancelPlanned(plan.name()));
        List<Property> properties = store.list("");
        for (int first = 0; first < properties.size(); first += CHANGES_MAX) {
            Changes removals = Changes.none();
            for (Property property : properties.subList(first, Math.min(first + CHANGES_MAX, properties.size()))) {
                removals = removals.remove(property.name());
            }
            store.apply(removals);
        }
        return Arc.container().select(chapter).get();
    }
}
