package io.quarkiverse.raftconfig.it.console;

import java.util.Map;
import java.util.Optional;

import io.quarkus.arc.Unremovable;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.Secret;

/** Gives the application a map whose entries are in its file, and a secret whose name does not show it. */
@ConfigMapping(prefix = "shipping")
@Unremovable
public interface Shipping {
    /** In euros, by country. */
    Map<String, Integer> rates();

    Optional<Secret<String>> account();
}
