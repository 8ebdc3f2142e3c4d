package io.quarkiverse.raftconfig.writes;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.Flags;
import io.quarkiverse.raftconfig.properties.name.Name;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;

/**
 * Checks the flags of one write for all applications, also while they don't run. Other values below the prefix are not checked:
 * an application without flags may use these names. Not thread-safe.
 */
public final class FlagChecks {

    private final WriteValidator validator;
    private final ConfigTable stored;
    private final Predicate<String> isRemoved;
    /** By profile, and then by key: the name of each flag that is stored, or was checked before. */
    private final Map<String, Map<String, String>> names = new HashMap<>();

    /** @param isRemoved true for the names that the write removes */
    public FlagChecks(WriteValidator validator, ConfigTable stored, Predicate<String> isRemoved) {
        this.validator = validator;
        this.stored = stored;
        this.isRemoved = isRemoved;
    }

    /** Null if {@code change} is accepted. */
    public @Nullable String problem(Change change) {
        String name = change.name();
        String value = change.value();
        if (value == null || !Flags.isName(name)) {
            return null;
        }
        boolean isNew = stored.get(name).isEmpty();
        if (Flags.isValue(value)) {
            String problem = validator.values().problemOfFlag(value);
            return problem == null && isNew ? problemOfSecondName(name) : problem;
        }
        // A new own value takes the place of the shared one.
        String replaced = isNew ? Name.of(name).withoutProfile() : name;
        String problem = holdsFlag(replaced) && !isRemoved.test(replaced) ? validator.values().problemOfFlag(value) : null;
        return problem == null ? null
                : problem + ". " + PropertyName.printable(replaced) + " holds a flag; to store something else, remove it first";
    }

    /** Also if the flag is encrypted. */
    public boolean holdsFlag(String name) {
        Property clear = stored.get(name).map(validator.encryption()::clear).orElse(null);
        return clear != null && Flags.isValue(clear.value());
    }

    /** Of two names that differ only by quotes, one would have no effect. */
    private @Nullable String problemOfSecondName(String name) {
        String other = names.computeIfAbsent(Flags.profileOf(name), this::storedByKey).putIfAbsent(Flags.keyOf(name), name);
        return other == null || other.equals(name) ? null
                : "is the same flag as " + PropertyName.printable(other) + ". Use that name, or remove it";
    }

    private Map<String, String> storedByKey(String profile) {
        Map<String, String> byKey = new HashMap<>();
        stored.after(profile + Flags.PREFIX, null).filter(it -> Flags.isValue(it.value()) && !isRemoved.test(it.name()))
                .forEach(it -> byKey.put(Flags.keyOf(it.name()), it.name()));
        return byKey;
    }
}
