package io.quarkiverse.raftconfig.cluster.ports;

import java.util.Collection;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * A bean, setting or live value has failed with the present values of some properties. It keeps earlier ones, if it has any.
 *
 * @param reason without a value
 * @param names of the properties
 * @param property of a live value, which {@code place} mentions; null for a bean or setting, and after {@link #among}
 */
public record RejectedValues(String place, String reason, Collection<String> names, @Nullable String property) {
    public RejectedValues(String place, String reason, Collection<String> names) {
        this(place, reason, names, null);
    }

    /** For operators, without values. */
    public String description() {
        return property != null ? place : place + " (" + reason + ")";
    }

    /**
     * What a caller may see who may read only {@code storedNames}: the result mentions no other property.
     *
     * @return null if none of them is rejected
     */
    public @Nullable RejectedValues among(Collection<String> storedNames) {
        List<String> rejected = storedNames.stream().filter(it -> names.contains(ParsedName.of(it).withoutProfile())).toList();
        if (rejected.isEmpty()) {
            return null;
        }
        // The live value may get them through an expression.
        String own = property;
        boolean isRevealed = own == null
                || rejected.stream().allMatch(it -> ParsedName.of(it).withoutProfile().startsWith(own));
        return new RejectedValues(isRevealed ? place : "the live value of another property", reason, rejected);
    }
}
