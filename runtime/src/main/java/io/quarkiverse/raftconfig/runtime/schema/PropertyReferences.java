package io.quarkiverse.raftconfig.runtime.schema;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.runtime.source.LiteralPasswords;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Expressions;
import io.smallrye.config.SmallRyeConfig;

/**
 * The names that a property refers to, directly or through other names. A default counts even if it is not used now.
 * <p>
 * Without replicated values, {@code ${limits.${region}}} refers to {@code region} and, for instance, {@code limits.eu}. With
 * them, a change of {@code region} can make it refer to all {@code limits.*}.
 */
public final class PropertyReferences {
    private static final String ANY = "*";

    private final Function<String, @Nullable ConfigValue> reader;
    /** The names that an expression with any text in its name may mean; null if no value changes. */
    private final @Nullable Supplier<Set<String>> all;
    private final Map<String, @Nullable String> values = new HashMap<>();

    private PropertyReferences(Function<String, @Nullable ConfigValue> reader, @Nullable Supplier<Set<String>> all) {
        this.reader = reader;
        this.all = all;
    }

    /** @param reader of the configuration, in which no value changes */
    public static Set<String> in(String text, Function<String, @Nullable ConfigValue> reader) {
        return new PropertyReferences(reader, null).of(text);
    }

    /**
     * The other names on which the value of a property may depend. They may be globs.
     *
     * @param all those to which its expression refers, and those that interceptors ask for in its place or theirs
     * @param referenced those to which its expression refers
     */
    public record Inputs(Set<String> all, Set<String> referenced) {

        static final Inputs NONE = new Inputs(Set.of(), Set.of());

        /** Whether its value may be made of several stored ones. */
        boolean areCombined() {
            return referenced.size() > 1;
        }
    }

    /**
     * Finds the settings whose changes need a trial, an approval or an administrator, and extends this to their inputs.
     *
     * @param source that the application's {@code config} has
     */
    public static void restrict(SmallRyeConfig config, RaftConfigSource source, NameRules rules, Schema schema) {
        Set<String> names = known(config, schema);
        names.addAll(rules.listed());
        names.stream().filter(rules::isRestricted).toList().forEach(name -> restrict(rules, name,
                inputs(name, config, source, schema).all(), schema.effect(name) != ChangeEffect.RESTART));
    }

    /** As {@link NameRules#restrictReferences}. */
    public static void restrict(NameRules rules, String setting, Set<String> inputs, boolean canBeTried) {
        // ${${name}} may mean everything, but not everything can be restricted.
        List<String> names = inputs.stream().filter(it -> !it.equals(ANY)).toList();
        if (!names.isEmpty()) {
            rules.restrictReferences(setting, names, canBeTried);
        }
    }

    /**
     * Resolves {@code name}, and records what the stored properties are asked for. That shows what any interceptor does. But
     * SmallRye Config does not ask for the names in a default that it does not use now, so expressions are parsed.
     *
     * @param source that the application's {@code config} has
     */
    static Inputs inputs(String name, SmallRyeConfig config, RaftConfigSource source, Schema schema) {
        Set<String> referenced = new HashSet<>();
        // Replicated values have no expressions, but hide those that come back when they are removed.
        Set<String> all = new HashSet<>(source.without(() -> source.lookups(() -> Expressions.withoutExpansion(() -> {
            referenced.addAll(LiteralPasswords.asLookupOf(name, () -> referenced(name, config, schema)));
        }))));
        all.addAll(referenced);
        all.remove(ParsedName.of(name).withoutProfile());
        return all.isEmpty() ? Inputs.NONE : new Inputs(Set.copyOf(all), Set.copyOf(referenced));
    }

    private static Set<String> referenced(String name, SmallRyeConfig config, Schema schema) {
        String text = config.getConfigValue(name).getValue();
        Set<String> names = new HashSet<>();
        if (text != null && text.contains("${")) {
            names.addAll(in(text, config::getConfigValue));
            names.addAll(new PropertyReferences(config::getConfigValue, () -> known(config, schema)).of(text));
        }
        return names;
    }

    private static Set<String> known(SmallRyeConfig config, Schema schema) {
        Set<String> names = new HashSet<>();
        config.getPropertyNames().forEach(names::add);
        // Some sources don't list their names.
        schema.declarations().forEach(it -> names.add(it.name()));
        return names;
    }

    private Set<String> of(String text) {
        Expressions.withoutExpansion(() -> expand(text));
        return new HashSet<>(values.keySet());
    }

    /** As SmallRye Config does it, but what can't be found is empty. */
    private String expand(String text) {
        return QuarkusCompat.CURRENT.expression(text).evaluate((expression, result) -> {
            String byDefault = expression.hasDefault() ? expression.getExpandedDefault() : "";
            String value = value(expression.getKey());
            result.append(all != null ? ANY : value == null ? byDefault : value);
        });
    }

    private @Nullable String value(String name) {
        if (!values.containsKey(name)) {
            // Ends the search if the name refers to itself.
            values.put(name, null);
            for (String candidate : meantBy(name)) {
                ConfigValue value = reader.apply(candidate);
                values.put(name, value == null || value.getValue() == null ? null : expand(value.getValue()));
            }
        }
        return values.get(name);
    }

    private Collection<String> meantBy(String name) {
        return all == null || !name.contains(ANY) || name.equals(ANY) ? List.of(name)
                : all.get().stream().filter(NameRules.matching(List.of(name))).toList();
    }
}
