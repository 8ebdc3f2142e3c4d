package io.quarkiverse.raftconfig.it.live;

import static io.quarkiverse.raftconfig.it.live.LiveApplication.API;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import io.quarkus.test.junit.QuarkusTest;

/** {@code RehearsalBenchmark} relies on these beans. */
@QuarkusTest
class RehearsedLanesTest {

    @Test
    void allTenBeansRehearseAWrite() {
        assertThat(API.put("lanes.pattern", "[a-z").expect(422).json().path("violations").findValuesAsText("code"))
                .hasSize(10).containsOnly("broken-bean");
    }
}
