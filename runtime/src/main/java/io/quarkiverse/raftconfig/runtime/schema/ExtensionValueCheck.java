package io.quarkiverse.raftconfig.runtime.schema;

import java.util.List;

import io.quarkiverse.raftconfig.properties.name.EmbeddedPasswords;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.rejection.CodedViolation;

/** Checks that the library of an extension can parse the value of {@code setting}. */
record ExtensionValueCheck(String setting, ExtensionConfigValidator.ValueRule rule, AffectedNames affected,
        HypotheticalConfig config) implements StartupCheck {

    @Override
    public boolean combinesValues() {
        return true;
    }

    @Override
    public List<CodedViolation> problems(HypotheticalState state, boolean quick) {
        return config.showing(state, this::isAccepted) ? List.of()
                : List.of(affected.violation(setting,
                        (affected.isWritten(setting) ? "" : "changes " + PropertyName.printable(setting) + ", which then ")
                                + "must be " + rule.expected()));
    }

    private boolean isAccepted() {
        try {
            String value = config.value(setting).getValue();
            // A library may log what it can't parse.
            return value == null || (value.isEmpty() && !rule.checksEmptyValues())
                    || rule.accepts().test(EmbeddedPasswords.replaced(value));
        } catch (RuntimeException e) {
            return false;
        }
    }
}
