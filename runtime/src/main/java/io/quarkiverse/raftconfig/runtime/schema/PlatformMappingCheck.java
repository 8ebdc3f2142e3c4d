package io.quarkiverse.raftconfig.runtime.schema;

import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.reason.CodedViolation;
import io.smallrye.config.ConfigMappings.ConfigClass;

/**
 * Checks that SmallRye Config can still build a mapping of Quarkus or of an extension, and that the rules of that extension are
 * met.
 */
record PlatformMappingCheck(ConfigClass mapping, AffectedNames affected, PropertyDependents dependents,
        HypotheticalConfig config) implements StartupCheck {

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

    /** Null if nothing is wrong. */
    private @Nullable String expected() {
        Object built;
        try {
            built = config.builder(config.listed(mapping.getPrefix())).withMapping(mapping).build()
                    .getConfigMapping(mapping.getType(), mapping.getPrefix());
        } catch (RuntimeException e) {
            // Its message may contain the value.
            return "a value of the type that the reference of this setting gives, and all required settings of its group";
        }
        return dependents.rulesOf(mapping.getType()).stream().filter(it -> !holds(it, built))
                .map(ExtensionConfigValidator.MappingRule::expected).findFirst().orElse(null);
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
