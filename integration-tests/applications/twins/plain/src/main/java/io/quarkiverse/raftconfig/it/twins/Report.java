package io.quarkiverse.raftconfig.it.twins;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** Observations by name. A failure of one shape does not hide the others. */
public final class Report {
    static final String FAILED = "failed: ";
    static final String EVENT = "event: ";

    final Map<String, String> observations = new TreeMap<>();

    public void add(String name, Callable<?> observation) {
        try {
            observations.put(name, String.valueOf(observation.call()));
        } catch (Exception e) {
            observations.put(name, FAILED + e);
        }
    }

    /** For what happens when no test can ask any more, such as the stop. */
    public static void log(String event) {
        System.out.println(EVENT + event);
    }
}
