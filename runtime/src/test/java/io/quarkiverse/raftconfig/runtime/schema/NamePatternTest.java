package io.quarkiverse.raftconfig.runtime.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which names belong to a declaration. */
class NamePatternTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fees.*.label | true  | fees.a.label       | true
            fees.*.label | true  | fees."a.b[0]".label | true
            fees.*.label | true  | fees.a.b.label     | false
            fees.*.label | true  | fees.a[0].label    | false
            fees.*       | true  | fees.a.b           | false
            fees.*       | false | fees.a.b[0]        | true
            fees.*       | false | fees[0]            | false
            tags[*]      | true  | %dev.tags[12]      | true
            tags[*]      | false | tags[x]            | false
            tags[*]      | false | tags[0].a          | false
            """)
    void aStarStandsForOneSegment(String declared, boolean mapped, String name, boolean belongs) {
        assertThat(schema(declared, mapped).declarationsOf(name)).hasSize(belongs ? 1 : 0);
    }

    @Test
    void aStarInQuotesIsText() {
        String declared = "routes.\"/api/.*\"";
        Schema schema = schema(declared, false);

        assertThat(schema.declarationsOf(declared)).hasSize(1);
        assertThat(schema.declarationsOf("routes.\"/api/.orders\"")).isEmpty();
        assertThat(Schema.withoutWildcards(declared)).isEqualTo(declared);
    }

    @Test
    void anElementEndsWithItsKeyOrIndex() {
        Schema schema = schema("fees.*.steps[*].rate", true);

        assertThat(schema.elementAround("%dev.fees.\"a.b\".steps[1].rate")).isEqualTo("fees.\"a.b\".steps[1]");
        assertThat(schema.outermostElement("fees.\"a\".steps[1].rate")).isEqualTo("fees.a");
        assertThat(schema.partsBelow("fees.a.steps[1].")).containsExactly("fees.a.steps[1].rate");
        assertThat(schema.partsBelow("fees.a.steps[1]")).isEmpty();
        assertThat(schema.partsBelow("fees.a.")).isEmpty();
    }

    private static Schema schema(String declared, boolean mapped) {
        return SchemaTextFormat.read(SchemaTextFormat.write(List.of(), List.of(
                new PropertyDeclaration(declared, ValueType.of("int"), false, false, "acme.Shop", "member", mapped, null,
                        List.of()))));
    }
}
