package io.quarkiverse.raftconfig.it.starts;

import java.util.Map;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** Injected as a live value, and has a former prefix. */
@ConfigMapping(prefix = "rates", namingStrategy = ConfigMapping.NamingStrategy.SNAKE_CASE)
public interface Rates {

    @WithDefault("1")
    int perDay();

    Map<String, Shop.Offer> offers();
}
