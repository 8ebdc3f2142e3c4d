package io.quarkiverse.raftconfig.it.starts;

import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperties;
import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.LiveValue;

/** Injection points of a bean that is created at the first request. */
@Singleton
public class Fields {

    @ConfigProperty(name = "bag.mass", defaultValue = "1")
    int mass;

    @ConfigProperty(name = "prices")
    Map<Integer, Integer> prices;

    @ConfigProperty(name = "ports", defaultValue = "80")
    List<Integer> ports;

    @ConfigProperty(name = "zones")
    Optional<Set<DayOfWeek>> zones;

    @ConfigProperty(name = "levels", defaultValue = "1")
    int[] levels;

    @ConfigProperty(name = "deposit", defaultValue = "5")
    Money deposit;

    @ConfigProperty(name = "queue.port")
    int queuePort;

    @ConfigProperty(name = "queue.length", defaultValue = "3")
    Supplier<Integer> queueLength;

    @ConfigProperty(name = "barrier", defaultValue = "0")
    LiveValue<Integer> barrier;

    @Inject
    LiveValue<Rates> rates;

    @Inject
    @ConfigProperties
    Limits limits;

    /** Read once, by name. */
    final String motto = ConfigProvider.getConfig().getOptionalValue("door.motto", String.class).orElse("none");

    @ConfigProperties(prefix = "limits")
    public static class Limits {
        public int most = 5;
    }
}
