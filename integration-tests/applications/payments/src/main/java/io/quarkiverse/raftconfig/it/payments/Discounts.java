package io.quarkiverse.raftconfig.it.payments;

import java.util.Map;

import jakarta.validation.constraints.Max;

import io.quarkus.arc.Unremovable;
import io.smallrye.config.ConfigMapping;

/** Has a constraint that the store does not know, so only a running instance can reject a value. */
@ConfigMapping(prefix = "discounts")
@Unremovable
public interface Discounts {
    /** By product. */
    Map<String, @Max(100) Integer> percent();
}
