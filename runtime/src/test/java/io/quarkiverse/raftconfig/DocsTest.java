package io.quarkiverse.raftconfig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

/** Every link of the documentation leads to a file and a heading, and every class that it names exists. */
class DocsTest {
    private static final Path ROOT = Path.of("..");
    private static final List<Path> SOURCES = List.of(sources("runtime"), sources("api"), sources("rest/runtime"),
            sources("cli"));
    /** Files of released versions name some pages that were merged into others. */
    private static final String MOVED = "This page has moved to ";
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:\\s]*)(?:#([^)]*))?\\)");
    private static final Pattern CLASS = Pattern.compile("`((?:[a-z]+/)+[A-Z]\\w+)(?:\\.\\w+)?`");
    private static final Pattern CODE_BLOCK = Pattern.compile("^```\\w*$.*?^```$", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern ANCHOR = Pattern.compile("<a name=\"([^\"]+)\">");
    private static final Pattern HEADING = Pattern.compile("^#+ (.*)$", Pattern.MULTILINE);

    @Test
    void everyLinkLeadsSomewhere() throws IOException {
        assertThat(pages()).hasSizeGreaterThan(20);
        Map<Path, List<String>> anchors = new HashMap<>();
        assertThat(wrong(LINK, (page, link) -> {
            Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            boolean toHeading = link.group(2) != null && target.toString().endsWith(".md");
            return Files.exists(target) && (!toHeading
                    || anchors.computeIfAbsent(target.normalize(), DocsTest::anchors).contains(link.group(2)));
        })).isEmpty();
    }

    @Test
    void theIndexHasEveryPage() throws IOException {
        Path docs = ROOT.resolve("docs");
        List<Path> listed = find(LINK, docs.resolve("README.md")).stream().map(link -> docs.resolve(link.group(1))).toList();

        assertThat(pages()).filteredOn(page -> page.startsWith(docs) && !page.startsWith(docs.resolve("design")))
                .filteredOn(page -> !page.endsWith("README.md") && !text(page).contains(MOVED)).isSubsetOf(listed);
    }

    @Test
    void everyNamedClassExists() throws IOException {
        assertThat(find(CLASS, ROOT.resolve("docs/contributing/architecture.md"))).hasSizeGreaterThan(20);
        assertThat(wrong(CLASS, (page, name) -> SOURCES.stream()
                .anyMatch(sources -> Files.exists(sources.resolve(name.group(1) + ".java"))))).isEmpty();
    }

    @Test
    void theExampleOfATestIsATestOfTheShop() throws IOException {
        Path tests = ROOT.resolve("integration-tests/app/src/test/java/io/quarkiverse/raftconfig/it/shop");
        String shown = Files.readString(ROOT.resolve("docs/how-to/testing-your-application.md"));
        String unitTest = Files.readString(tests.resolve("DiscountTest.java"));

        assertThat(shown).contains(unitTest.substring(unitTest.indexOf("@QuarkusTest")));
    }

    /** The other guides need more than the sample has, such as a database or a second service. */
    @Test
    void theSampleHasThePropertiesThatTheEverydayGuidesSet() throws IOException {
        String sample;
        try (Stream<Path> files = Files.list(ROOT.resolve("examples/orders/src/main/java/com/acme/orders"))) {
            sample = files.map(DocsTest::text).collect(Collectors.joining());
        }
        Pattern set = Pattern.compile("raft-config set (?:flags\\.)?([a-z][\\w.-]+) ");
        // These show a typo, secrets that the sample does not read, and a name that an environment variable sets, or another service has.
        List<String> missingOnPurpose = List.of("shop.baner", "max-itmes", "bank.key", "mail.password", "region",
                "rate-limit", "orders.open");

        for (String page : List.of("how-to/change-values", "how-to/safe-changes", "how-to/flags",
                "how-to/webhooks", "how-to/other-applications", "concepts/which-value-wins")) {
            assertThat(set.matcher(Files.readString(ROOT.resolve("docs/" + page + ".md"))).results().map(it -> it.group(1)))
                    .as(page).filteredOn(name -> !missingOnPurpose.contains(name)).isNotEmpty()
                    .allMatch(name -> sample.contains('"' + name + '"'));
        }
    }

    private static Path sources(String module) {
        return ROOT.resolve(module).resolve("src/main/java/io/quarkiverse/raftconfig");
    }

    private static List<String> wrong(Pattern pattern, BiPredicate<Path, MatchResult> isRight) throws IOException {
        return pages().stream().flatMap(page -> find(pattern, page).stream().filter(found -> !isRight.test(page, found))
                .map(found -> page + ": " + found.group())).toList();
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> root = Files.list(ROOT);
                Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(root, docs).filter(file -> file.toString().endsWith(".md"))
                    .sorted().toList();
        }
    }

    private static List<MatchResult> find(Pattern pattern, Path page) {
        return pattern.matcher(text(page)).results().toList();
    }

    /** The names that GitHub gives to headings, and the explicit anchors. */
    private static List<String> anchors(Path page) {
        Stream<String> headings = find(HEADING, page).stream().map(heading -> heading.group(1).toLowerCase(Locale.ROOT)
                .replaceAll("[^\\w\\- ]", "").replace(' ', '-'));
        return Stream.concat(headings, find(ANCHOR, page).stream().map(anchor -> anchor.group(1))).toList();
    }

    private static String text(Path page) {
        try {
            return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
