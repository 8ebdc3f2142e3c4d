package io.quarkiverse.raftconfig.rest.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;

/** Checks that {@code docs/reference/http-api.md} is current. {@code -Draft.http-api=write} generates it. */
class HttpApiPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/http-api.md");
    private static final boolean WRITE = "write".equals(System.getProperty("raft.http-api"));

    @Test
    void isGeneratedFromTheDocument() throws IOException {
        // when the page is generated
        String shown = new HttpApiPage(ApiDocument.read()).text();
        if (WRITE) {
            Files.writeString(PAGE, shown);
            return;
        }

        // then the file has the same content
        assertThat(PAGE).hasContent(shown);
    }
}
