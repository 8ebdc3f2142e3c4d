package io.quarkiverse.raftconfig.properties.state;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;

/**
 * Digests that nodes compare, to notice a state that differs. Part of the format: they are the same in every version, and on
 * every Java platform, which defines the hash codes of strings. They protect against faults, not against forgery.
 */
final class StateHash {
    private StateHash() {
    }

    /** The hash of the whole table is the sum of these, so a change of one property updates it cheaply. 0 for none. */
    static long of(@Nullable Property property) {
        return property == null ? 0
                : of(property.name().hashCode(), property.value().hashCode(), property.revision(), property.createdRevision(),
                        property.version(), property.modifiedBy().hashCode(), property.modifiedAt().toEpochMilli(),
                        Objects.hashCode(property.comment()));
    }

    static long of(long... numbers) {
        long hash = numbers.length;
        for (long number : numbers) {
            hash = mix(hash + 0x9E3779B97F4A7C15L + number);
        }
        return hash;
    }

    /** Each bit of {@code z} affects about half of the returned bits (the finalizer of SplitMix64). */
    private static long mix(long z) {
        long once = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        long twice = (once ^ (once >>> 27)) * 0x94D049BB133111EBL;
        return twice ^ (twice >>> 31);
    }
}
