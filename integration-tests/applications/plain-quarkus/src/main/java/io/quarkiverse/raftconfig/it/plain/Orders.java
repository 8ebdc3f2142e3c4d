package io.quarkiverse.raftconfig.it.plain;

import java.util.List;
import java.util.Map;

import io.smallrye.config.ConfigMapping;

/** The properties of the tests. */
@ConfigMapping(prefix = "orders")
public interface Orders {
    Map<String, String> texts();

    Map<String, Integer> fees();

    List<String> tags();
}
