package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.Comparator;

/**
 * A bean, setting or live value that can't use the current values, and the reason. Instances report these for the list of
 * applications.
 */
public record FailedReader(String place, String reason) implements Comparable<FailedReader> {
    private static final Comparator<FailedReader> ORDER = Comparator.comparing(FailedReader::place)
            .thenComparing(FailedReader::reason);

    @Override
    public int compareTo(FailedReader other) {
        return ORDER.compare(this, other);
    }
}
