package io.quarkiverse.raftconfig.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusProdModeTest;

/** A packaged service with only the core is started without the variables that name its store. */
@Tag("applications")
class WithoutVariablesTest {

    @RegisterExtension
    static final QuarkusProdModeTest SERVICE = new QuarkusProdModeTest().withEmptyApplication().setApplicationName("orders")
            .setRun(true);

    @Test
    void itWarnsOnceThatItIsAClusterOfItsOwn() {
        assertThat(SERVICE.getStartupConsoleOutput()).containsOnlyOnce("RAFTCFG01248")
                .contains("quarkus.raft-config.follow is not set, so it is a cluster of its own");
    }
}
