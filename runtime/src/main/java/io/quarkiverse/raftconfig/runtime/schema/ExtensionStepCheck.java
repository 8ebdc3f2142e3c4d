package io.quarkiverse.raftconfig.runtime.schema;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.smallrye.config.SmallRyeConfig;

/** Checks that a step of an extension's start would not fail with the written values. */
record ExtensionStepCheck(PropertyDependents.RecordedStep recorded, AffectedNames affected,
        HypotheticalConfig config) implements StartupCheck {

    @Override
    public Stream<String> valuesRead() {
        return recorded.inputs().stream();
    }

    @Override
    public boolean combinesValues() {
        return recorded.inputs().size() > 1;
    }

    @Override
    public List<CodedViolation> problems(HypotheticalState state, boolean quick) {
        ExtensionConfigValidator.Step step = recorded.step();
        return config.showing(state, this::succeeds) ? List.of()
                : affected.names().stream().filter(it -> affected.isWritten(it) && recorded.inputs().contains(it))
                        .map(it -> affected.violation(it,
                                "can't be used by " + step.owner() + ", which needs " + step.expected()))
                        .toList();
    }

    /** In the state that is shown. */
    boolean succeeds() {
        try {
            SmallRyeConfig checked = config.builder(Set.of()).build();
            recorded.classNames().forEach(it -> checked.getOptionalValue(it, Class[].class));
            config.hiding(recorded.hidden(), recorded.step().work());
            return true;
        } catch (RuntimeException e) {
            // Its message may contain the value.
            return false;
        }
    }
}
