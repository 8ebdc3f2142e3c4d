package io.quarkiverse.raftconfig.runtime.boot;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SecretKeys;

/**
 * Finds the stored names whose values are invalid for this build, also through an expression. It needs no complete
 * configuration. The reads of a start don't show these names, because a start ends at the first one. May block.
 *
 * @param profiles whose stored properties the application gets
 * @param lookup returns the value that the application would get, with the state that {@code source} shows
 * @param isInvalid judges a name and its value
 */
record InvalidInputFinder(Schema schema, RaftConfigSource source, List<String> profiles,
        Function<String, @Nullable ConfigValue> lookup, BiPredicate<String, String> isInvalid) {

    /** @param read further names to check, such as elements of maps that only the deployment has */
    List<String> in(StateWithTrial state, Set<String> read) {
        return source.showing(state.hypothetical(), () -> SecretKeys.doUnlocked(() -> find(state, read)));
    }

    private List<String> find(StateWithTrial state, Set<String> read) {
        Stream<String> stored = state.properties().keySet().stream().map(ParsedName::of).filter(it -> it.isReadWith(profiles))
                .map(ParsedName::withoutProfile);
        Stream<String> declared = schema.declarations().stream().map(PropertyDeclaration::name)
                .filter(name -> Schema.withoutWildcards(name).equals(name));
        return Stream.of(stored, declared, read.stream()).flatMap(all -> all).distinct()
                .filter(name -> !schema.declarationsOf(name).isEmpty()).flatMap(name -> {
                    List<String> inputs = storedInputs(state, name);
                    return !inputs.isEmpty() && hasInvalidValue(name) ? inputs.stream() : Stream.empty();
                }).distinct().sorted().toList();
    }

    /** The stored names that make up the value of {@code name}, without those that another source overrides. */
    private List<String> storedInputs(StateWithTrial state, String name) {
        Set<String> inputs = source.lookups(() -> {
            var _ = lookup.apply(name);
        });
        return inputs.stream().flatMap(input -> winnerIn(state, input).stream())
                .map(Property::name).filter(input -> isFromStore(ParsedName.of(input).withoutProfile())).toList();
    }

    private boolean isFromStore(String name) {
        ConfigValue value = lookup.apply(name);
        return value != null && RaftConfigSource.NAME.equals(value.getConfigSourceName());
    }

    private boolean hasInvalidValue(String name) {
        ConfigValue value = lookup.apply(name);
        return value != null && value.getValue() != null && isInvalid.test(name, value.getValue());
    }

    private Optional<Property> winnerIn(StateWithTrial state, String plain) {
        return namesOf(plain, profiles).flatMap(name -> Stream.ofNullable(state.find(name))).findFirst();
    }

    /** The names under which {@code plain} can be stored; the first one wins. */
    static Stream<String> namesOf(String plain, List<String> profiles) {
        return Stream.concat(profiles.stream().map(it -> ParsedName.withProfile(it, plain)), Stream.of(plain));
    }
}
