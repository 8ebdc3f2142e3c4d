package io.quarkiverse.raftconfig.runtime.source;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.smallrye.config.ConfigValue;

/**
 * Config sources that one thread sees in addition to those of the application, as if it had been deployed with them and without
 * this extension. The {@link NameListingInterceptor} adds them next to the real sources, so all profiles, expressions and
 * former names of the application apply to them.
 */
public record StoreReplacement(List<ConfigSource> sources) {
    private static final ScopedValue<StoreReplacement> CURRENT = ScopedValue.newInstance();
    private static final String OWN_SETTINGS = "quarkus.raft-config.";

    /** Calls {@code reader} on this thread with these sources. The caller hides the stored properties. */
    public <T> T applyTo(Supplier<T> reader) {
        return ScopedValue.where(CURRENT, this).call(reader::get);
    }

    static @Nullable StoreReplacement ofThisThread() {
        return CURRENT.isBound() ? CURRENT.get() : null;
    }

    /** Whether {@code name} is a setting of this extension, which is removed with it. */
    public static boolean removes(String name) {
        return ParsedName.of(name).withoutProfile().startsWith(OWN_SETTINGS);
    }

    /** @param deployed what the real sources have. It wins with an equal ordinal, because the order of loading is not known */
    @Nullable
    ConfigValue value(String name, @Nullable ConfigValue deployed) {
        if (removes(name)) {
            return null;
        }
        ConfigValue winner = deployed;
        for (ConfigSource source : sources) {
            String text = source.getValue(name);
            if (text != null && (winner == null || source.getOrdinal() > winner.getConfigSourceOrdinal())) {
                winner = ConfigValue.builder().withName(name).withValue(text).withRawValue(text)
                        .withConfigSourceName(source.getName()).withConfigSourceOrdinal(source.getOrdinal()).build();
            }
        }
        return winner;
    }

    Iterator<String> names(Iterator<String> deployed) {
        List<String> names = new ArrayList<>();
        deployed.forEachRemaining(names::add);
        sources.forEach(it -> names.addAll(it.getPropertyNames()));
        return names.iterator();
    }
}
