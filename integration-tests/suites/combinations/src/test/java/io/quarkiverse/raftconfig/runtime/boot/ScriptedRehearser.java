package io.quarkiverse.raftconfig.runtime.boot;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.writes.rules.Rehearser;

/** Stands in for the beans or the database of a {@link WiredNode}. Until it {@link #reads} a name, it does nothing. */
@NullMarked
public final class ScriptedRehearser implements Rehearser {

    private final List<String> rehearsed = new ArrayList<>();
    private String name = "";
    private @Nullable String other;
    private Map<String, CodedReason> problems = Map.of();

    /** @param byValue the problems of some values */
    public void reads(String stored, Map<String, CodedReason> byValue) {
        name = stored;
        problems = byValue;
    }

    /** From now on, it appends the stored value of {@code shared} to the written one, before it looks for a problem. */
    public void alsoReads(String shared) {
        other = shared;
    }

    /** The values that it has got so far. */
    public List<String> rehearsed() {
        return List.copyOf(rehearsed);
    }

    @Override
    public List<String> namesReadAmong(List<Change> changes) {
        // As the real ones, it does not ask whether a profile is active.
        return changes.stream().map(Change::name)
                .filter(it -> !name.isEmpty() && (it.equals(name) || ParsedName.of(it).withoutProfile().equals(name))).sorted()
                .toList();
    }

    @Override
    public Findings rehearse(List<Change> changes, HypotheticalState before, Set<String> placeholders,
            long timeoutMillis) {
        List<String> values = changes.stream().filter(it -> it.name().equals(name)).map(it -> String.valueOf(it.value()))
                .toList();
        rehearsed.addAll(values);
        Property stored = other == null ? null : before.find(other);
        List<CodedViolation> found = values.stream().map(it -> stored == null ? it : it + stored.value())
                .flatMap(it -> Stream.ofNullable(problems.get(it))).map(it -> it.at(namesReadAmong(changes).getFirst()))
                .toList();
        return new Findings(found, new CheckInputs(0, List.of(), Stream.ofNullable(other).toList(), List.of()));
    }
}
