package io.quarkiverse.raftconfig.rest.live;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

/** Which ways of injection see a change, in test mode. */
class WaysOfInjectionTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withApplicationRoot(Ways::application);

    @Test
    void suppliersReturnTheNewValue() {
        Ways.assertTable("new");
    }
}
