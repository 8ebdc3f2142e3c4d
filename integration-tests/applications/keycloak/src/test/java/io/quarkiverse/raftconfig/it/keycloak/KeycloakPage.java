package io.quarkiverse.raftconfig.it.keycloak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings that {@code docs/how-to/logins.md} recommends. */
final class KeycloakPage {
    private static final Path DOCS = Path.of("../../../docs").toAbsolutePath().normalize();

    private KeycloakPage() {
    }

    static String realm() {
        return read(DOCS.resolve("keycloak/realm.json"));
    }

    /** The first block of a language below a heading. */
    static String block(String heading, String language) {
        String page = read(DOCS.resolve("how-to/logins.md"));
        Matcher block = Pattern.compile("\n##+ [\\d. ]*" + Pattern.quote(heading) + "\n.*?```" + language + "\n(.*?)```",
                Pattern.DOTALL).matcher(page);
        assertThat(block.find()).as("a block of %s below %s", language, heading).isTrue();
        return block.group(1);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
