package io.quarkiverse.raftconfig.properties.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.properties.name.ParsedName.Kind;
import io.quarkiverse.raftconfig.properties.name.ParsedName.Segment;
import io.smallrye.config.NameIterator;

/** The parts of a name. */
class ParsedNameTest {
    @Test
    void aNameHasAProfileAndSegments() {
        ParsedName name = ParsedName.of("%prod.Shop.\"eu.west[1]\".hosts[0][registry.url]");

        assertThat(name.profile()).isEqualTo("prod");
        assertThat(name.withoutProfile()).isEqualTo("Shop.\"eu.west[1]\".hosts[0][registry.url]");
        assertThat(name.bare()).isEqualTo("shop.eu.west[1].hosts[0][registry.url]");
        assertThat(name.segments()).extracting(it -> it.kind() + " " + it.text())
                .containsExactly("PLAIN Shop", "QUOTED eu.west[1]", "PLAIN hosts", "INDEX 0", "KEY registry.url");
        assertThat(ParsedName.of("a.%b.c").profile()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a               | ''          | a           |        | ''
            %dev.a          | ''          | %dev.a      |        | ''
            a.b.c           | a.b         | a.b.c       |        | ''
            a.b[0]          | a.b         | a.b         | a.b    | a.b
            %dev.a[0].b     | %dev.a[0]   | %dev.a      |        | %dev.a
            a[0][1]         | a[0]        | a           | a[0]   | a a[0]
            a[x.y]          | a           | a           |        | ''
            a."b.c"         | a           | a."b.c"     |        | ''
            a."b[0]"        | a           | a."b[0]"    |        | ''
            a."b[0]"[1]     | a."b[0]"    | a."b[0]"    | a."b[0]" | a."b[0]"
            """)
    void dotsAndBracketsInQuotesAreText(String text, String around, String root, String list, String listsAround) {
        ParsedName name = ParsedName.of(text);

        assertThat(name.around()).isEqualTo(around);
        assertThat(name.root()).isEqualTo(root);
        assertThat(name.list()).isEqualTo(list);
        assertThat(String.join(" ", name.listsAround())).isEqualTo(listsAround);
    }

    @Test
    void aMappingReadsAGroupWithoutQuotesAndIndex() {
        assertThat(ParsedName.of("a.\"a\".\"a[1]\".\"a[x]\".\"a.b\"").segments()).extracting(Segment::keyOfGroup)
                .containsExactly("a", "a", "a", "a[x]", "a.b");
    }

    @Test
    void aKeyWithADotNeedsQuotesToBeOneSegment() {
        assertThat(Stream.of("eu", "eu.west", "\"eu.west\"").map(ParsedName::segment)).containsExactly("eu", "\"eu.west\"",
                "\"eu.west\"");
        assertThat(ParsedName.formsOf("eu")).containsExactly("eu", "\"eu\"");
        assertThat(ParsedName.formsOf("eu.west")).containsExactly("\"eu.west\"");
    }

    @Test
    void segmentsAreWrittenAlikeWhereverTheyStand() {
        Segment eu = ParsedName.of("rates.eu").segments().get(1);

        assertThat(ParsedName.of("eu.us.europe.\"eu\".eu").segments()).extracting(eu::isWrittenLike).containsExactly(true,
                false, false, false, true);
    }

    @ParameterizedTest
    @CsvSource({ "'', a, true", "pricing., pricing.x, true", "pricing., pricing, false", "pricing, pricing, true",
            "pricing, pricing.x, true", "pricing, pricing[0], true", "pricing, pricingx, false" })
    void aPrefixEndsWhereASegmentDoes(String prefix, String name, boolean isBelow) {
        assertThat(ParsedName.isBelow(prefix, name)).isEqualTo(isBelow);
    }

    @ParameterizedTest
    @CsvSource({ "fee, true", "%orders.fee, true", "%billing.fee, false" })
    void anApplicationReadsNamesWithoutAProfileOrWithOneOfItsOwn(String name, boolean isRead) {
        assertThat(ParsedName.of(name).isReadWith(List.of("prod", "orders"))).isEqualTo(isRead);
    }

    /** SmallRye Config leaves an index in its segment, and knows no keys in brackets. */
    @Test
    void validNamesHaveTheSegmentsOfSmallRyeConfig() {
        List<ParsedName> valid = texts().filter(it -> PropertyName.problem(it) == null).map(ParsedName::of)
                .filter(it -> it.segments().stream().noneMatch(segment -> segment.kind() == Kind.KEY)).toList();
        assertThat(valid).hasSizeGreaterThan(5_000);

        for (ParsedName name : valid) {
            List<String> smallRyeSegments = new ArrayList<>();
            for (NameIterator it = new NameIterator(name.withoutProfile()); it.hasNext(); it.next()) {
                smallRyeSegments.add(it.getNextSegment());
            }
            List<String> ours = new ArrayList<>();
            name.segments()
                    .forEach(it -> ours.add(it.isInBrackets() ? ours.removeLast() + it.written() : it.text()));
            assertThat(ours).as("%s", name).isEqualTo(smallRyeSegments);
        }
    }

    @Test
    void theSegmentsOfAnyTextCoverItButForTheirDots() {
        texts().map(ParsedName::of).forEach(name -> {
            String text = name.toString();
            int at = text.length() - name.withoutProfile().length();
            for (Segment segment : name.segments()) {
                assertThat(text.substring(at, segment.start())).as(text).isIn("", ".");
                assertThat(segment.written()).as(text).contains(segment.keyOfGroup());
                at = segment.end();
            }
            assertThat(at).as(text).isEqualTo(text.length());
            assertThat(text).startsWith(name.around()).startsWith(name.root());
        });
    }

    private static Stream<String> texts() {
        SplittableRandom random = new SplittableRandom(5);
        List<String> parts = List.of("a", "b-c", ".", ".", ".a", "\"", "\"a.b\"", ".\"a[0]\"", "[", "]", "[0]", "[12]", "[x.y]",
                "%dev.", "%", " ");
        return Stream.generate(() -> String.join("",
                random.ints(random.nextInt(6), 0, parts.size()).mapToObj(parts::get).toList())).limit(100_000);
    }
}
