package io.quarkiverse.raftconfig.it.starts;

import java.util.Map;

import io.smallrye.config.FallbackConfigSourceInterceptor;
import io.smallrye.config.RelocateConfigSourceInterceptor;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;

/** Adds a converter, former names of properties, and names that mappings ignore. */
public final class Customizer implements SmallRyeConfigBuilderCustomizer {

    private static final Map<String, String> FORMER_NAMES = Map.of("bag.mass", "bag.weight", "door.greeting", "door.hello",
            "tried.rate", "former.rate");

    @Override
    public void configBuilder(SmallRyeConfigBuilder builder) {
        builder.withConverter(Money.class, 100, value -> value.isEmpty() ? null : new Money(Long.parseLong(value)))
                .withMappingIgnore("shop.notes.**")
                .withInterceptors(new FallbackConfigSourceInterceptor(FORMER_NAMES),
                        new FallbackConfigSourceInterceptor(name -> moved(name, "rates.", "tariff.")),
                        new RelocateConfigSourceInterceptor(name -> moved(name, "tariff.", "rates.")));
    }

    private static String moved(String name, String from, String to) {
        return name.startsWith(from) ? to + name.substring(from.length()) : name;
    }
}
