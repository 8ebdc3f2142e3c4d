package io.quarkiverse.raftconfig.rest.live;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.PlainApplicationTest;
import io.quarkiverse.raftconfig.testing.Chapter;

/** Which ways of injection see a change, in test mode. */
@Chapter(of = PlainApplicationTest.class)
public class WaysOfInjectionChapter {
    @Test
    void suppliersReturnTheNewValue() {
        Ways.assertTable("new");
    }
}
