package io.quarkiverse.raftconfig.runtime.source;

import java.util.Collection;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.properties.name.Name;

/**
 * A live value, bean or setting that can't use the present values. It keeps earlier ones, if it has any.
 *
 * @param reason without values
 * @param property of a live value, which {@code place} mentions; null for a bean or setting
 * @param rejectedNames the names, without profiles, whose present values it does not use
 */
public record StalePlace(String place, String reason, @Nullable String property, Set<String> rejectedNames) {
    /** For operators, without values. */
    public String description() {
        return property != null ? place : place + " (" + reason + ")";
    }

    /** Null if it rejects none of {@code names}. */
    public @Nullable RejectedValues among(Collection<String> names) {
        List<String> rejected = names.stream().filter(it -> rejectedNames.contains(Name.of(it).withoutProfile())).toList();
        if (rejected.isEmpty()) {
            return null;
        }
        // The live value may get them through an expression, and a caller who may read them need not know its name.
        String own = property;
        boolean isRevealed = own == null || rejected.stream().allMatch(it -> Name.of(it).withoutProfile().startsWith(own));
        return new RejectedValues(isRevealed ? place : "the live value of another property", reason, rejected);
    }
}
