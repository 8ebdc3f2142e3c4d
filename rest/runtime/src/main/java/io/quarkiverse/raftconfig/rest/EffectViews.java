package io.quarkiverse.raftconfig.rest;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.name.Name;
import io.quarkiverse.raftconfig.name.NameRules;
import io.quarkiverse.raftconfig.rest.http.Views;
import io.quarkiverse.raftconfig.schema.Effect;
import io.quarkiverse.raftconfig.schema.OldValues;
import io.quarkiverse.raftconfig.schema.PropertyUses;
import io.quarkiverse.raftconfig.source.Shadows;
import io.quarkiverse.raftconfig.state.ImaginedState;
import io.quarkiverse.raftconfig.state.Transaction.Change;

/** Shows whether and when the application on this node uses a property. */
record EffectViews(PropertyUses uses, OldValues oldValues, Shadows shadows, NameRules names) {

    /** Stands for the new value of a secret. Otherwise a dry run would show whether a guessed value is correct. */
    private static final String UNKNOWN = "\0";

    static ObjectNode add(ObjectNode view, String name, PropertyUses uses) {
        Effect effect = uses.effect(name);
        view.put("effect", effect.toString());
        if (uses.isOfInactiveProfile(name)) {
            view.put("inactiveProfile", true);
        }
        addPlaces(view, "ignoredBy", uses.ignoredBy(name));
        String nearest = effect == Effect.UNUSED ? uses.nearest(name) : null;
        return nearest == null ? view : view.put("didYouMean", nearest);
    }

    private static void addPlaces(ObjectNode view, String field, SortedSet<String> places) {
        if (!places.isEmpty()) {
            places.forEach(view.putArray(field)::add);
        }
    }

    /** @param values of one write or dry run, by name; null for a removal */
    OfWrite of(Map<String, @Nullable Property> values) {
        return new OfWrite(values);
    }

    /** The effects of the changes of one write. They are the same for its dry run. Not thread-safe. */
    final class OfWrite {
        private final Map<String, @Nullable Property> values;
        private @Nullable ImaginedState after;

        private OfWrite(Map<String, @Nullable Property> values) {
            this.values = values;
        }

        /** Adds the effect, and the places that keep the old value until a restart. */
        ObjectNode add(ObjectNode view, String name) {
            EffectViews.add(view, name, uses);
            if (!uses.isOfInactiveProfile(name)) {
                addPlaces(view, "keptBy", oldValues.places(Name.of(name).withoutProfile(), this::after));
            }
            return view;
        }

        /** Adds what would override {@code property} after the write. */
        void addShadow(ObjectNode view, Property property) {
            EffectViews.addShadow(view, property,
                    shadows.winnerIn(after(), property, Name.of(property.name()).withoutProfile()));
        }

        /** Most writes never need it. */
        private ImaginedState after() {
            if (after == null) {
                List<Change> changes = new ArrayList<>();
                values.forEach((name, property) -> changes.add(new Change(name,
                        property == null ? null : names.isSecret(name) ? UNKNOWN : property.value(), Expectation.none())));
                after = oldValues.after(changes);
            }
            return after;
        }
    }

    static void addShadow(ObjectNode view, Property property, Shadows.Winner winner) {
        if (winner.source() != null && !winner.is(property.name())) {
            Views.addShadow(view, winner);
        }
    }
}
