package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

/** A start that fails closes everything, and keeps its reason. */
class FailedStartCleanupTest {
    private final FailedStartCleanup cleanup = new FailedStartCleanup();
    private final List<String> closed = new ArrayList<>();
    private final RuntimeException reason = new IllegalStateException("the port is in use");

    @Test
    void aCleanupThatThrowsStopsNoOtherAndHidesNoReason() {
        RuntimeException ofStore = new IllegalStateException("the store can't be closed");
        cleanup.add(() -> closed.add("directory"));
        cleanup.add(() -> {
            throw reason;
        });
        cleanup.add(() -> {
            throw ofStore;
        });
        cleanup.add(() -> closed.add("loop"));

        cleanup.runAfter(reason);

        assertThat(closed).containsExactly("loop", "directory");
        assertThat(reason.getSuppressed()).containsExactly(ofStore);
    }

    @Test
    void aNodeClosesItsPartsItself() {
        cleanup.add(() -> closed.add("store"));
        cleanup.replaceAllBy(() -> closed.add("node"));

        cleanup.runAfter(reason);

        assertThat(closed).containsExactly("node");
    }
}
