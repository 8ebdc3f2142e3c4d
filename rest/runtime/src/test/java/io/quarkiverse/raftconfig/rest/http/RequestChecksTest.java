package io.quarkiverse.raftconfig.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequestChecksTest {

    @Test
    void aTokenInThePathOfARequestIsNotPrinted() {
        assertThat(RequestChecks.printable("/applications/orders/tokens/raftapp_AQAA-Bd_4/x"))
                .isEqualTo("/applications/orders/tokens/raftapp_.../x");
    }
}
