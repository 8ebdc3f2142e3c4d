package io.quarkiverse.raftconfig.runtime.extensions;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;

/**
 * The settings of one data source or cache. Its key can be written with quotes or without. If both forms have values, SmallRye
 * Config reads only one of them at the start, so a stored pool size could hide the URL of the database.
 *
 * @param prefixes one for each form, with the dot at its end
 */
record NamedResourceSettings(List<String> prefixes) {

    /** @param map its prefix, with the dot at its end */
    static NamedResourceSettings of(String map, String key) {
        return new NamedResourceSettings(ParsedName.formsOf(key).stream().map(it -> map + it + ".").toList());
    }

    /** The present value of one of its settings, in whatever form. */
    <T> Optional<T> value(String setting, Class<T> type) {
        Config config = ConfigProvider.getConfig();
        return prefixes.stream().map(it -> it + setting).filter(it -> config.getConfigValue(it).getValue() != null)
                .max(Comparator.comparingInt(it -> config.getConfigValue(it).getSourceOrdinal()))
                .flatMap(it -> config.getOptionalValue(it, type));
    }

    /** Rejects a write of one of {@code settings} in another form than that in use. */
    ExtensionConfigValidator.Step oneForm(String owner, List<String> settings) {
        return new ExtensionConfigValidator.Step(owner,
                "its name in the same form in all of its settings: with quotes, or without",
                () -> {
                    if (hasTwoForms(settings)) {
                        throw new IllegalStateException(owner + " has settings in two forms");
                    }
                }, name -> false).failingAfterStart();
    }

    /**
     * Whether some of {@code settings} have the name with quotes, and others without. Quarkus then reads only one form, so
     * {@link #value} may return a value that is not in use.
     */
    boolean hasTwoForms(List<String> settings) {
        return prefixes.stream().filter(it -> isUsed(it, settings)).count() > 1;
    }

    /** The listed names are cached, so they lack those of a write that is checked. */
    private static boolean isUsed(String prefix, List<String> settings) {
        Config config = ConfigProvider.getConfig();
        // No short circuit: each name must be read, so that it is recorded.
        return Stream.concat(settings.stream().map(it -> prefix + it),
                StreamSupport.stream(config.getPropertyNames().spliterator(), false).filter(it -> it.startsWith(prefix)))
                .map(config::getConfigValue).filter(it -> it.getValue() != null && it.getSourceOrdinal() > Integer.MIN_VALUE)
                .count() > 0;
    }
}
