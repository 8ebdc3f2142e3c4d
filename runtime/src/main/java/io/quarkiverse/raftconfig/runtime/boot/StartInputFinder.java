package io.quarkiverse.raftconfig.runtime.boot;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.common.utils.StringUtil;

/**
 * Finds the properties that may have made a start fail, in any phase of that start. May block.
 *
 * @param profiles whose stored properties the application gets
 */
record StartInputFinder(Schema schema, ConfigReadTracker reads, RaftConfigSource source, NameRules names,
        List<String> profiles) {

    /** True for the stored names that the application declares, or has read so far. */
    Predicate<String> used() {
        Set<String> referredTo = reads.referredTo(source);
        return name -> uses(name, referredTo);
    }

    private boolean uses(String name, Set<String> referredTo) {
        ParsedName parsed = ParsedName.of(name);
        if (!parsed.isReadWith(profiles) || names.isProtected(name)) {
            return false;
        }
        String plain = parsed.withoutProfile();
        // Nobody asks for a removed element of a list.
        return schema.effect(plain) != ChangeEffect.UNUSED || reads.haveOverflowed() || reads.names().contains(plain)
                || ParsedName.of(plain).listsAround().stream().anyMatch(reads.names()::contains)
                || referredTo.contains(plain);
    }

    StartInputs find(ClientVisibleState whole) {
        ClientVisibleState state = whole.narrowedTo(PropertyOwners.readWith(profiles.stream()));
        Map<String, Revision> changes = state.lastChangesAfter(0, used());
        List<String> all = List.copyOf(changes.keySet());
        List<String> changed = StartInputs.fitting(all);
        long fromRevision = changes.values().stream().skip(changed.size()).map(it -> it.revision() + 1).findFirst()
                .orElse(state.oldestRevision());
        return new StartInputs(Math.max(fromRevision, state.oldestRevision()), changed,
                StartInputs.fitting(reads.names().stream().filter(this::isMissing).sorted().toList()));
    }

    /**
     * The stored names whose values break a type or a constraint of this build.
     *
     * @param states that the start may have read
     */
    List<String> invalid(List<StateWithTrial> states, DeclaredValueValidator values) {
        var finder = new InvalidInputFinder(schema, source, profiles, reads::peek,
                (name, value) -> values.isKnownToBeInvalid(name, value, PropertyDeclaration::isNeededToServe));
        return states.stream().distinct().flatMap(state -> finder.in(state, reads.names()).stream()).distinct().sorted()
                .toList();
    }

    /** The variables that would override these stored names; empty if the store wins against the environment. */
    List<String> variablesOf(List<String> stored) {
        return source.getOrdinal() >= EnvConfigSource.ORDINAL ? List.of()
                : stored.stream()
                        .map(name -> StringUtil.replaceNonAlphanumericByUnderscores(ParsedName.of(name).withoutProfile())
                                .toUpperCase(Locale.ROOT))
                        .distinct().toList();
    }

    /** A list or map may have its value in its elements. */
    private boolean isMissing(String name) {
        return reads.lastReadWasEmpty(name) && !name.contains("*") && !names.isProtected(name)
                && schema.declarationsOf(name).stream().anyMatch(it -> isRequired(it, name))
                && (schema.isSingle(name)
                        || reads.names().stream().noneMatch(it -> it.startsWith(name + "[") || it.startsWith(name + ".")));
    }

    /** A mapping reads a property only if it needs the group of that property. */
    private boolean isRequired(PropertyDeclaration place, String name) {
        return place.required() || (place.mapped() && !place.optional() && schema.isSingle(name));
    }
}
