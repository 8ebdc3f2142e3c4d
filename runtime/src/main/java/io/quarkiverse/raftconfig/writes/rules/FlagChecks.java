package io.quarkiverse.raftconfig.writes.rules;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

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
    public @Nullable CodedReason problem(Change change) {
        String name = change.name();
        String value = change.value();
        if (value == null || !FeatureFlags.isName(name)) {
            return null;
        }
        boolean isNew = stored.get(name).isEmpty();
        // A new own value takes the place of the shared one.
        String replacedName = isNew ? ParsedName.of(name).withoutProfile() : name;
        String replaced = isRemoved.test(replacedName) ? null : storedFlag(replacedName);
        if (!FeatureFlags.isValue(value)) {
            CodedReason problem = replaced == null ? null : validator.values().problemOfFlag(value);
            return problem == null ? null
                    : problem.withMessage(problem.message() + ". " + PropertyName.printable(replacedName)
                            + " holds a flag; to store something else, remove it first");
        } else if (replaced != null && !FeatureFlags.isBoolean(replaced) && !value.contains("{")) {
            // Each evaluation would fail. The value may even be the name of a variant, such as "on" or "50%".
            return ReasonCode.FLAG_TYPE_CHANGED.of(PropertyName.printable(replacedName));
        }
        CodedReason problem = validator.values().problemOfFlag(value);
        return problem == null && isNew ? problemOfSecondName(name) : problem;
    }

    /** Decrypted; null if {@code name} holds no flag. */
    public @Nullable String storedFlag(String name) {
        return stored.get(name).map(validator.encryption()::clear).map(Property::value).filter(FeatureFlags::isValue)
                .orElse(null);
    }

    /** Of two names that differ only by quotes, one would have no effect. */
    private @Nullable CodedReason problemOfSecondName(String name) {
        String other = names.computeIfAbsent(FeatureFlags.profileOf(name), this::storedByKey)
                .putIfAbsent(FeatureFlags.keyOf(name), name);
        return other == null || other.equals(name) ? null
                : ReasonCode.SAME_FLAG.of(PropertyName.printable(other));
    }

    private Map<String, String> storedByKey(String profile) {
        Map<String, String> byKey = new HashMap<>();
        stored.after(profile + FeatureFlags.PREFIX, null)
                .filter(it -> FeatureFlags.isValue(it.value()) && !isRemoved.test(it.name()))
                .forEach(it -> byKey.put(FeatureFlags.keyOf(it.name()), it.name()));
        return byKey;
    }
}
