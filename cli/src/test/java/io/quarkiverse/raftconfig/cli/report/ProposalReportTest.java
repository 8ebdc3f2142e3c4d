package io.quarkiverse.raftconfig.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cli.client.Json;

/** What an approver reads before the question. */
class ProposalReportTest {

    @Test
    void aTimeAndADurationAreToldApart() {
        Json proposal = Json.parse("""
                {"revision": 7, "at": "2026-12-26T10:00:00Z", "begins": "2026-12-27T00:00:00Z", "ends": "10m"}"""
                .getBytes(UTF_8));

        assertThat(ProposalReport.of(proposal)).contains("! It begins at 2026-12-27T00:00:00Z.", "! It ends after 10m.");
    }
}
