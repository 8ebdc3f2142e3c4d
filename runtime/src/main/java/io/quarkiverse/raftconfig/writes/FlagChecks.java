package io.quarkiverse.raftconfig.writes;

import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.Flags;
import io.quarkiverse.raftconfig.properties.name.Name;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;

/**
 * Checks flags for all applications, also while they don't run. Other values below the prefix are not checked: an application
 * without flags may use these names.
 *
 * @param isRemoved true for the names that the same write removes
 */
public record FlagChecks(ApplicationChecks values, ConfigTable stored, Predicate<String> isRemoved) {

    /** Null if {@code change} is accepted. */
    public @Nullable String problem(Change change) {
        String name = change.name();
        String value = change.value();
        if (value == null || !Flags.isName(name)) {
            return null;
        }
        Property present = stored.properties().get(name);
        if (Flags.isValue(value)) {
            String problem = values.problemOfFlag(value);
            return problem == null && present == null ? problemOfSecondName(name) : problem;
        }
        String problem = present != null && Flags.isValue(present.value()) ? values.problemOfFlag(value) : null;
        return problem == null ? null : problem + ". It holds a flag now; to store something else, remove it first";
    }

    /** Of two names that differ only by quotes, one would have no effect. */
    private @Nullable String problemOfSecondName(String name) {
        String prefix = name.substring(0, name.length() - Name.of(name).withoutProfile().length()) + Flags.PREFIX;
        String unquoted = name.replace("\"", "");
        return stored.after(prefix, null)
                .filter(it -> it.name().replace("\"", "").equals(unquoted) && Flags.isValue(it.value())
                        && !isRemoved.test(it.name()))
                .findFirst()
                .map(it -> "is the same flag as the stored " + PropertyName.printable(it.name())
                        + ". Use that name, or remove it")
                .orElse(null);
    }
}
