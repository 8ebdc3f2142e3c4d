package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

/** A start that fails closes everything, and keeps its reason. */
class CleanupsTest {
    private final Cleanups cleanups = new Cleanups();
    private final List<String> closed = new ArrayList<>();
    private final RuntimeException reason = new IllegalStateException("the port is in use");

    @Test
    void aCleanupThatThrowsStopsNoOtherAndHidesNoReason() {
        RuntimeException ofStore = new IllegalStateException("the store can't be closed");
        cleanups.add(() -> closed.add("directory"));
        cleanups.add(() -> {
            throw reason;
        });
        cleanups.add(() -> {
            throw ofStore;
        });
        cleanups.add(() -> closed.add("loop"));

        cleanups.runAfter(reason);

        assertThat(closed).containsExactly("loop", "directory");
        assertThat(reason.getSuppressed()).containsExactly(ofStore);
    }

    @Test
    void aNodeClosesItsPartsItself() {
        cleanups.add(() -> closed.add("store"));
        cleanups.replaceAllBy(() -> closed.add("node"));

        cleanups.runAfter(reason);

        assertThat(closed).containsExactly("node");
    }
}
