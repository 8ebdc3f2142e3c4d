package io.quarkiverse.raftconfig.runtime.extensions;

import java.util.function.Supplier;

import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.SmallRyeConfig;

/**
 * Recognizes deployed values, which are exempt from the checks that are stricter than Quarkus, even when a removal restores
 * one.
 */
final class DeployedValueExemption {

    private DeployedValueExemption() {
    }

    /** Whether {@code reader} returns {@code value} if nothing is stored. */
    static <T> boolean is(T value, Supplier<T> reader) {
        try {
            return value.equals(ConfigProvider.getConfig().unwrap(SmallRyeConfig.class).getConfigSource(RaftConfigSource.NAME)
                    .map(it -> ((RaftConfigSource) it).without(reader)).orElse(value));
        } catch (RuntimeException e) {
            // It needs a stored value.
            return false;
        }
    }
}
