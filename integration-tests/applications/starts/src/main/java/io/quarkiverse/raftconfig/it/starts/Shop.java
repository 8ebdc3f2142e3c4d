package io.quarkiverse.raftconfig.it.starts;

import java.net.InetAddress;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Size;

import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.Secret;
import io.smallrye.config.WithConverter;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithDefaults;
import io.smallrye.config.WithKeys;
import io.smallrye.config.WithName;
import io.smallrye.config.WithParentName;
import io.smallrye.config.WithUnnamedKey;

/** Each feature of a mapping. */
@ConfigMapping(prefix = "shop")
public interface Shop extends Named {

    @WithDefault("10")
    @Max(9000)
    int seats();

    @WithName("opens.after")
    @WithDefault("1h")
    Duration delay();

    OptionalInt floor();

    Optional<DayOfWeek> closedOn();

    Optional<InetAddress> host();

    Optional<Secret<String>> pin();

    @WithDefault("${base.rent:100}")
    long rent();

    Optional<@WithConverter(Hex.class) Integer> color();

    Optional<List<Integer>> sizes();

    @Size(max = 2)
    Map<String, String> labels();

    Map<String, Secret<String>> keys();

    Map<Integer, Integer> byYear();

    Map<String, List<Integer>> codes();

    Map<String, Map<String, Integer>> stock();

    Map<String, @WithConverter(Hex.class) Integer> masks();

    Map<@WithConverter(Hex.class) Integer, String> flags();

    @WithConverter(Pairs.class)
    @WithDefault("a:1")
    Map<String, Integer> weights();

    Map<String, Fee> fees();

    List<Fee> steps();

    Optional<Fee> tip();

    /** Its converter comes from {@link Customizer}. */
    Map<String, Offer> offers();

    @WithDefaults
    @WithUnnamedKey("main")
    Map<String, Till> tills();

    @WithKeys(Doors.class)
    Map<String, Till> doors();

    @WithParentName
    Address address();

    interface Fee {
        int percent();

        String label();
    }

    interface Offer {
        Money price();
    }

    interface Till {
        @WithDefault("1")
        int drawers();
    }

    interface Address {
        @WithDefault("1010")
        int zip();
    }

    final class Doors implements Supplier<Iterable<String>> {
        @Override
        public Iterable<String> get() {
            return List.of("front");
        }
    }

    final class Hex implements Converter<Integer> {
        @Override
        public @Nullable Integer convert(String value) {
            return value.isEmpty() ? null : Integer.valueOf(value, 16);
        }
    }

    /** Reads a whole map: {@code a:1 b:2}. */
    final class Pairs implements Converter<Map<String, Integer>> {
        @Override
        public Map<String, Integer> convert(String value) {
            return Stream.of(value.split(" ", -1)).map(it -> it.split(":", -1))
                    .collect(Collectors.toMap(it -> it[0], it -> Integer.valueOf(it[1])));
        }
    }
}
