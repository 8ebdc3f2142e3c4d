package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;

/**
 * The starts of one application, with the same profiles, that have failed since its last good start.
 *
 * @param lastGood null if no good start is known
 * @param failures at least one; the latest first
 */
public record FailedStarts(@Nullable InstanceStart lastGood, List<InstanceStart> failures) {
    public FailedStarts {
        // An application that was set up again has nothing to do with the retired one of its name.
        lastGood = lastGood == null || lastGood.isRetirement() ? null : lastGood;
    }

    public InstanceStart latest() {
        return failures.getFirst();
    }

    /**
     * A stored property that may have caused the latest failure.
     *
     * @param lastChange has this change among others
     * @param isUseUnknown whether the instance has not reported if it uses the property
     */
    public record Suspect(String name, Revision lastChange, boolean isUseUnknown) {
    }

    /** The required properties for which the latest start had no value, as far as they are known. */
    public List<String> missing() {
        StartInputs inputs = latest().inputs();
        return inputs == null ? List.of() : inputs.missing();
    }

    /**
     * The stored properties whose values the latest start could not use, unless they have changed since. They need not differ
     * from the last good start, whose build may have been less strict.
     */
    public List<Property> invalid(ClientVisibleState state) {
        StartInputs inputs = latest().inputs();
        return inputs == null ? List.of()
                : inputs.invalid().stream().filter(name -> latest().build().mayReadOneOf(List.of(name)))
                        .flatMap(name -> state.get(name).stream()).filter(it -> it.revision() <= latest().revision()).toList();
    }

    /**
     * The properties that differ from the last good start, without those that the latest start is known not to have used. The
     * latest change is the first. Empty if no good start is known.
     *
     * @param state with the history of the names that the application gets
     */
    public List<Suspect> suspects(ClientVisibleState state) {
        if (lastGood == null) {
            return List.of();
        }
        InstanceStart latest = latest();
        StartInputs inputs = latest.inputs();
        Set<String> used = inputs == null ? Set.of() : Set.copyOf(inputs.changed());
        Map<String, Long> changedBeforeStart = new TreeMap<>();
        state.newestFirst().takeWhile(it -> it.revision() > lastGood.revision())
                .filter(it -> it.revision() <= latest.revision())
                .forEach(it -> it.changes().forEach(change -> changedBeforeStart.putIfAbsent(change.name(), it.revision())));
        List<Suspect> suspects = new ArrayList<>();
        state.differingFrom(lastGood.revision(), name -> latest.build().mayRead(ParsedName.of(name).profile()))
                .forEach((name, lastChange) -> {
                    Long revision = changedBeforeStart.get(name);
                    if (used.contains(name) || (revision != null && (inputs == null || revision < inputs.fromRevision()))) {
                        suspects.add(new Suspect(name, lastChange, !used.contains(name)));
                    }
                });
        return List.copyOf(suspects);
    }
}
