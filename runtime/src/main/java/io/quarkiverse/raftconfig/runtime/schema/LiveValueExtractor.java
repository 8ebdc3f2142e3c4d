package io.quarkiverse.raftconfig.runtime.schema;

import jakarta.validation.valueextraction.ExtractedValue;
import jakarta.validation.valueextraction.UnwrapByDefault;
import jakarta.validation.valueextraction.ValueExtractor;

import io.quarkiverse.raftconfig.LiveValue;

/**
 * Lets Bean Validation apply constraints on a {@code LiveValue} to its content: {@code @Max(9) LiveValue<Integer>} and
 * {@code LiveValue<@Max(9) Integer>} mean the same.
 */
@UnwrapByDefault
public final class LiveValueExtractor implements ValueExtractor<LiveValue<@ExtractedValue ?>> {
    @Override
    public void extractValues(LiveValue<?> live, ValueReceiver receiver) {
        receiver.value(null, live.get());
    }
}
