package io.quarkiverse.raftconfig.fleet.followers;

import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.properties.state.DeltaSteps;

/** Counts the frames on all links of a {@link Tree}, in both directions, and their bytes without TLS. */
final class Traffic {

    /** A {@link FeedFrame.Part} that brings a holder no change, but only a later revision. */
    static final String EMPTY_STEP = "empty Part";

    private final SortedMap<String, Long> frames = new TreeMap<>();
    private final SortedMap<String, Long> bytes = new TreeMap<>();

    void count(FeedFrame frame, int length) {
        String kind = frame instanceof FeedFrame.Part part && DeltaSteps.isEmpty(part.bytes().toArray()) ? EMPTY_STEP
                : frame.getClass().getSimpleName();
        frames.merge(kind, 1L, Long::sum);
        bytes.merge(kind, (long) length, Long::sum);
    }

    /** @param kind the simple name of a {@link FeedFrame}, or {@link #EMPTY_STEP} */
    long frames(String kind) {
        return frames.getOrDefault(kind, 0L);
    }

    long frames() {
        return frames.values().stream().mapToLong(Long::longValue).sum();
    }

    long bytes() {
        return bytes.values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,d frames, %,d bytes: ", frames(), bytes()) + frames.keySet().stream()
                .map(kind -> String.format(Locale.ROOT, "%s %,d (%,d)", kind, frames.get(kind), bytes.get(kind)))
                .collect(Collectors.joining(", "));
    }
}
