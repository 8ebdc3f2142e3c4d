package io.quarkiverse.raftconfig.rest.live;

import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusProdModeTest;

/** Which ways of injection see a change, in the packaged application. */
@Tag("applications")
class WaysOfInjectionProdTest {
    @RegisterExtension
    static final QuarkusProdModeTest APPLICATION = new QuarkusProdModeTest()
            .withApplicationRoot(Ways::application)
            .setApplicationName("ways")
            .setRuntimeProperties(Map.of("quarkus.raft-config.data-dir", StoredState.newDirectory().toString(),
                    TimeLimits.FACTOR_PROPERTY, String.valueOf(TimeLimits.ofThisProcess().factor())))
            .setRun(true);

    @Test
    void suppliersReturnTheNewValue() {
        Ways.assertTable("new");
    }
}
