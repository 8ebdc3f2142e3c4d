package io.quarkiverse.raftconfig.writes.rules;

import java.util.List;

import io.quarkiverse.raftconfig.properties.state.CheckInputs;

/**
 * What the rules on this node find out about a write that they accept.
 *
 * @param partlyChecked has the application on this node, if it could not make a check
 * @param inputsOfRehearsal the beans on this node can be created as long as these stay as they are
 */
public record RuleFindings(List<String> partlyChecked, CheckInputs inputsOfRehearsal) {

    public static final RuleFindings NONE = new RuleFindings(List.of(), CheckInputs.NONE);

    /** What {@code later} has found replaces the earlier finding of its kind. */
    public RuleFindings and(RuleFindings later) {
        if (later.partlyChecked.isEmpty() && later.inputsOfRehearsal.isEmpty()) {
            return this;
        }
        return new RuleFindings(later.partlyChecked.isEmpty() ? partlyChecked : later.partlyChecked,
                later.inputsOfRehearsal.isEmpty() ? inputsOfRehearsal : later.inputsOfRehearsal);
    }
}
