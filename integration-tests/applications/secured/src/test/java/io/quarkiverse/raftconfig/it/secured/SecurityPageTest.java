package io.quarkiverse.raftconfig.it.secured;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

/** The settings in {@code docs/how-to/security.md} and the login of the guide are those of this application. */
class SecurityPageTest {
    @Test
    void thePageHasTheSettingsOfThisApplication() throws IOException {
        String page = Files.readString(Path.of("../../../docs/how-to/security.md"));
        int start = page.indexOf("## Rights\n");
        int end = page.indexOf("\n## ", start);
        String section = page.substring(start, end < 0 ? page.length() : end);

        List<String> shown = Pattern.compile("```properties\n(.*?)```", Pattern.DOTALL).matcher(section).results()
                .flatMap(it -> it.group(1).lines()).toList();
        List<String> login = Files.readString(Path.of("../../../docs/how-to/embed.md"))
                .replaceFirst("(?s).*# The login.\n(.*?)```.*", "$1")
                .lines().toList();

        assertThat(shown).hasSizeGreaterThan(5);
        assertThat(login).hasSizeGreaterThan(5);
        assertThat(Files.readAllLines(Path.of("src/main/resources/application.properties"))).containsAll(shown)
                .containsAll(login);
    }
}
