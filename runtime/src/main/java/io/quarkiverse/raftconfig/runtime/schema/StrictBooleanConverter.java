package io.quarkiverse.raftconfig.runtime.schema;

import java.util.Locale;
import java.util.Set;

import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

import io.smallrye.config.Converters;

/**
 * SmallRye Config reads each word that it does not know as false, also {@code ture}. This converter accepts only the words that
 * it reads as true, and their opposites.
 *
 * @param lenient the application's converter for booleans
 */
record StrictBooleanConverter(Converter<Boolean> lenient) implements Converter<Boolean> {
    private static final Set<String> FALSE = Set.of("false", "no", "n", "off", "0", "nein", "não", "non");

    /** False if the application has registered a converter of its own, which may know other words. */
    static boolean canWrap(Converter<Boolean> converter) {
        return converter.getClass().getPackageName().equals(Converters.class.getPackageName());
    }

    @Override
    public @Nullable Boolean convert(String value) {
        Boolean read = lenient.convert(value);
        if (Boolean.FALSE.equals(read) && !FALSE.contains(value.strip().toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException("neither true nor false");
        }
        return read;
    }
}
