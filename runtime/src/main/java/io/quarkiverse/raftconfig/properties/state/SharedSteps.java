package io.quarkiverse.raftconfig.properties.state;

import java.util.IdentityHashMap;
import java.util.function.Supplier;

/**
 * Lets the {@link DeltaEncoder}s of one source encode a step once, because most followers lack the same one. It keeps only the
 * last step on the way to each state. Not thread-safe.
 */
public final class SharedSteps {
    private final IdentityHashMap<PublishedState, Step> steps = new IdentityHashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // Steps are never compared.
    private record Step(DeltaEncoder.Head head, long newestKey, byte[] bytes) {
    }

    /** To be called when the source has a new state. */
    public void clear() {
        steps.clear();
    }

    /** Don't change the result. The arguments before {@code encoder} are all that the bytes depend on. */
    byte[] get(PublishedState newest, DeltaEncoder.Head head, long newestKey, Supplier<byte[]> encoder) {
        Step step = steps.get(newest);
        if (step == null || !step.head.equals(head) || step.newestKey != newestKey) {
            step = new Step(head, newestKey, encoder.get());
            steps.put(newest, step);
        }
        return step.bytes;
    }
}
