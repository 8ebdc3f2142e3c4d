package io.quarkiverse.raftconfig.runtime.schema;

import java.util.List;
import java.util.NavigableSet;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.rejection.CodedViolation;

/**
 * Checks that the key of a map, such as the name of a data source, is quoted in all its settings or in none. SmallRye Config
 * builds the element from one of the two forms, and ignores the settings in the other.
 */
record KeyQuotingCheck(String setting, AffectedNames affected, HypotheticalConfig config) implements StartupCheck {

    @Override
    public boolean combinesValues() {
        return true;
    }

    @Override
    public List<CodedViolation> problems(HypotheticalState state, boolean quick) {
        return config.showing(state, () -> {
            NavigableSet<String> names = config.listed(Schema.extensionOf(setting));
            for (ParsedName.Segment segment : ParsedName.of(setting).segments().stream().skip(2).toList()) {
                boolean isQuoted = segment.kind() == ParsedName.Kind.QUOTED;
                String other = segment.before() + (isQuoted ? "." + segment.text() : ".\"" + segment.text() + '"') + ".";
                if (config.isSet(setting)
                        && names.tailSet(other).stream().takeWhile(it -> it.startsWith(other)).anyMatch(config::isSet)) {
                    return List.of(affected.violation(setting, "would hide the settings that begin with "
                            + PropertyName.printable(other) + " (or be hidden by them). Write that part "
                            + (isQuoted ? "without" : "with") + " quotes too"));
                }
            }
            return List.of();
        });
    }
}
