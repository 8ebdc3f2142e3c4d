package io.quarkiverse.raftconfig.runtime.schema;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * Checks that SmallRye Config can still build a mapping of Quarkus or of an extension, and that the rules of that extension are
 * met.
 */
record PlatformMappingCheck(ConfigClass mapping, AffectedNames affected, PropertyDependents dependents,
        HypotheticalConfig config) implements StartupCheck {

    @Override
    public Stream<String> valuesRead() {
        return Stream.of(mapping.getPrefix());
    }

    @Override
    public boolean combinesValues() {
        return !dependents.rulesOf(mapping.getType()).isEmpty()
                || affected.below(mapping.getPrefix()).anyMatch(it -> dependents.inputs(it).areCombined());
    }

    @Override
    public List<CodedViolation> problems(HypotheticalState state, boolean quick) {
        String expected = config.showing(state, this::expected);
        if (expected == null) {
            return List.of();
        }
        // Of the names of one setting, the shortest is the one that people write.
        String setting = affected.below(mapping.getPrefix()).min(Comparator.comparingInt(String::length)).orElseThrow();
        return List.of(affected.violation(setting,
                (affected.isWritten(setting) ? "" : "changes " + PropertyName.printable(setting) + ", which then ")
                        + "can't be used by " + mapping.getType().getName() + ": it needs " + expected));
    }

    /**
     * The settings that SmallRye Config finds missing or can't convert, in the state that is shown. It names them only in its
     * messages, so the verdict must not depend on this.
     */
    Set<String> rejectedNames() {
        Set<String> asked = new TreeSet<>();
        try {
            config.builder(config.listed(mapping.getPrefix()), ConfigValidator.EMPTY, asked::add).withMapping(mapping).build();
            asked.clear();
        } catch (RuntimeException e) {
            asked.retainAll(List.of(String.valueOf(e.getMessage()).split("\\s+", -1)));
        }
        return asked;
    }

    /** Null if nothing is wrong. */
    private @Nullable String expected() {
        Set<String> listed = config.listed(mapping.getPrefix());
        List<ExtensionConfigValidator.MappingRule<?>> rules = dependents.rulesOf(mapping.getType());
        // Most of the time goes into looking up settings that are not set. Only a rule or a failure needs all of them.
        if (rules.isEmpty() && build(config.builderWithOnly(listed, affected.matching())) != null) {
            return null;
        }
        Object built = build(config.builder(listed));
        if (built == null) {
            return "a value of the type that the reference of this setting gives, and all required settings of its group";
        }
        return rules.stream().filter(it -> !holds(it, built))
                .map(ExtensionConfigValidator.MappingRule::expected).findFirst().orElse(null);
    }

    /** Null if it can't be built. */
    private @Nullable Object build(SmallRyeConfigBuilder builder) {
        try {
            return builder.withMapping(mapping).build().getConfigMapping(mapping.getType(), mapping.getPrefix());
        } catch (RuntimeException e) {
            // Its message may contain the value.
            return null;
        }
    }

    private static <T> boolean holds(ExtensionConfigValidator.MappingRule<T> rule, Object built) {
        try {
            rule.check().accept(rule.mapping().cast(built));
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }
}
