package io.quarkiverse.raftconfig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * The reference of the settings is current, has an anchor for each, and the manual links to these.
 * {@code -Draft.settings=write}
 * updates the reference.
 */
class SettingsPageTest {
    private static final String NAME = "reference/quarkus-raft-config-core.md";
    private static final Path DOCS = Path.of("../docs");
    /** Quarkus' plugin writes no anchors into Markdown. */
    private static final Path GENERATED = Path.of("target").resolve(NAME);
    private static final Pattern SETTING = Pattern.compile("(?m)(?<=<td>\n\n)(?:\\S+ )?`quarkus\\.raft-config\\.(\\S+)`$");
    private static final Pattern NO_MENTION = Pattern.compile("(?ms)^ *```.*?^ *```|^#[^\n]*|\\[[^\\]]*\\]\\([^)]*\\)");
    private static final Set<String> NOT_FOR_USERS = Set.of("design", "contributing", "formats.md");
    private static final Set<String> GENERATED_PAGES = Set.of(NAME, "reference/http-api.md", "reference/command-options.md");
    /** These words are also parameters, fields or values of the HTTP API. */
    private static final Set<String> AMBIGUOUS = Set.of("application", "embedded", "enabled", "live", "open");

    @Test
    @DisabledIfSystemProperty(named = "quickly", matches = ".*", disabledReason = "A quick build does not read the Javadoc.")
    void theReferenceHasEachSettingWithAnAnchor() throws IOException {
        // when the anchors are added to what the build has generated
        String page = SETTING.matcher(Files.readString(GENERATED))
                .replaceAll(it -> Matcher.quoteReplacement("<a name=\"" + anchor(it.group(1)) + "\"></a>" + it.group()));
        if ("write".equals(System.getProperty("raft.settings"))) {
            Files.writeString(DOCS.resolve(NAME), page);
        }

        // then the file has the same content, and each setting its own anchor
        assertThat(DOCS.resolve(NAME)).as("update it with -Draft.settings=write").content().isEqualToNormalizingNewlines(page);
        assertThat(settings().stream().map(SettingsPageTest::anchor)).doesNotHaveDuplicates()
                .hasSize(page.split("Environment variable: ", -1).length - 1);
    }

    @Test
    void eachPageLinksToTheSettingsThatItNames() throws IOException {
        List<String> settings = settings();
        List<String> missing = new ArrayList<>();

        for (Path page : pagesForUsers()) {
            String text = Files.readString(page);
            String prose = NO_MENTION.matcher(text).replaceAll("");
            settings.stream().filter(it -> mention(it).matcher(prose).find())
                    .map(it -> Path.of(NAME).getFileName() + "#" + anchor(it) + ")").filter(link -> !text.contains(link))
                    .forEach(link -> missing.add(page + " needs a link to (" + link));
        }

        assertThat(missing).isEmpty();
    }

    private static Pattern mention(String setting) {
        String name = Pattern.quote(setting);
        String full = "quarkus\\.raft-config\\." + name + "|QUARKUS_RAFT_CONFIG_"
                + anchor(setting).toUpperCase(Locale.ROOT).replace('-', '_');
        String brief = !AMBIGUOUS.contains(setting) ? "|" + name : setting.equals("application") ? "" : "|" + name + "(?==)";
        return Pattern.compile("`(?:%[\\w,]+\\.)?(?:" + full + brief + ")(?:=[^`]*)?`");
    }

    private static String anchor(String setting) {
        return setting.replace("\"", "").replace('.', '-');
    }

    private static List<String> settings() throws IOException {
        return SETTING.matcher(Files.readString(DOCS.resolve(NAME)).replaceAll("<a name=.*?</a>", "")).results()
                .map(it -> it.group(1)).toList();
    }

    private static List<Path> pagesForUsers() throws IOException {
        try (Stream<Path> docs = Files.walk(DOCS)) {
            Stream<Path> written = docs.filter(it -> it.toString().endsWith(".md")
                    && !NOT_FOR_USERS.contains(DOCS.relativize(it).getName(0).toString())
                    && GENERATED_PAGES.stream().noneMatch(it::endsWith));
            return Stream.concat(Stream.of(DOCS.resolveSibling("README.md")), written.sorted()).toList();
        }
    }
}
