package io.quarkiverse.raftconfig.cluster.ask.model;

import java.util.Comparator;

/** A bean, setting or live value that can't use the present values. */
public record FailedPlace(String place, String reason) implements Comparable<FailedPlace> {
    private static final Comparator<FailedPlace> ORDER = Comparator.comparing(FailedPlace::place)
            .thenComparing(FailedPlace::reason);

    @Override
    public int compareTo(FailedPlace other) {
        return ORDER.compare(this, other);
    }
}
