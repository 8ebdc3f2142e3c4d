package io.quarkiverse.raftconfig.it.console;

import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** What the shop charges in addition, and when it is open. Each element has several parts. */
@ConfigMapping(prefix = "catalog")
public interface Catalog {
    Map<String, Fee> fees();

    List<Hours> hours();

    interface Fee {
        @Min(0)
        @Max(100)
        int percent();

        String label();

        @WithDefault("INVOICE")
        Shop.Payment payment();

        Optional<String> note();

        Optional<Waiver> waiver();

        /** Other percentages, by country. */
        Map<String, Integer> countries();
    }

    /** When customers don't pay a fee. */
    interface Waiver {
        String code();

        int fromEuros();
    }

    interface Hours {
        LocalTime from();

        LocalTime to();
    }
}
