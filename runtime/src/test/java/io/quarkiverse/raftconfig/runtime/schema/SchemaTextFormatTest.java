package io.quarkiverse.raftconfig.runtime.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;

/** The text that a build leaves, and what is read from it. */
class SchemaTextFormatTest {
    private static final MappingRoot SELLER = new MappingRoot("seller", "acme.Seller");
    private static final PropertyDeclaration NAME = new PropertyDeclaration("seller.name", ValueType.of("java.lang.String"),
            false, false,
            "acme.Seller", "name()", true, null, List.of("@Pattern(regexp=\\d\t[A-Z]\n)", "@Size(max=10)"));
    private static final PropertyDeclaration LIMIT = new PropertyDeclaration("limits.*", ValueType.of("int"), false, true,
            "acme.Terms",
            "limits", false, "acme.LimitConverter", List.of(), "a\tdefault");

    @Test
    void whatWasWrittenIsRead() {
        Schema schema = SchemaTextFormat.read(SchemaTextFormat.write(List.of(SELLER), List.of(NAME, LIMIT)));

        assertThat(schema.mappings()).containsExactly(SELLER);
        assertThat(schema.declarations()).containsExactly(LIMIT, NAME);
    }

    @Test
    void buildsThatDeclareTheSameHaveTheSameFingerprint() {
        // given the same declarations, found in another order, one of them twice
        String one = SchemaTextFormat.write(List.of(SELLER), List.of(NAME, LIMIT));
        String other = SchemaTextFormat.write(List.of(SELLER), List.of(LIMIT, NAME, LIMIT));

        // then nothing tells the builds apart, and another type does
        assertThat(SchemaTextFormat.read(one).fingerprint()).hasSize(64).isEqualTo(SchemaTextFormat.read(other).fingerprint());
        PropertyDeclaration wider = new PropertyDeclaration("limits.*", ValueType.of("long"), false, true, "acme.Terms",
                "limits", false, null,
                List.of());
        assertThat(SchemaTextFormat.read(SchemaTextFormat.write(List.of(SELLER), List.of(NAME, wider))).fingerprint())
                .isNotEqualTo(SchemaTextFormat.read(one).fingerprint());
    }

    @Test
    void aTextOfAnotherVersionIsNotReadAsIfItWereOne() {
        assertThatThrownBy(() -> SchemaTextFormat.read("quarkus-raft-config schema 1\n")).hasMessageContaining("build");
    }

    @Test
    void typesAreReadAsTheyAreWritten() {
        ValueType type = ValueType.of(Map.class.getName(), ValueType.of("java.lang.String"),
                ValueType.of(List.class.getName(), ValueType.of("java.lang.Integer").array()));

        assertThat(type).hasToString("java.util.Map<java.lang.String,java.util.List<java.lang.Integer[]>>");
        assertThat(ValueType.parse(type.toString())).isEqualTo(type);
        assertThat(ValueType.parse("int[]")).isEqualTo(ValueType.of("int").array());
    }

    @Test
    void aStarOfAMappingIsOneSegment() {
        PropertyDeclaration limit = mapped("limits.*");
        Schema schema = SchemaTextFormat
                .read(SchemaTextFormat.write(List.of(), List.of(limit, mapped("a.*.b[*].c"), mapped("*"))));

        assertThat(schema.declarationsOf("limits.gold")).containsExactly(limit);
        assertThat(schema.declarationsOf("limits.\"gold.plus\"")).containsExactly(limit);
        assertThat(schema.declarationsOf("limits.gold.plus")).isEmpty();
        assertThat(schema.declarationsOf("limits.gold[0]")).isEmpty();
        assertThat(schema.declarationsOf("limitsXgold")).hasSize(1);
        assertThat(schema.declarationsOf("a.x.b[12].c")).hasSize(1);
        assertThat(schema.declarationsOf("a.x.b.c")).isEmpty();
    }

    @Test
    void aValueForAProfileIsOneOfThePlainName() {
        Schema schema = SchemaTextFormat.read(SchemaTextFormat.write(List.of(SELLER), List.of(NAME, LIMIT)));

        assertThat(schema.declarationsOf("%prod.seller.name")).containsExactly(NAME);
        assertThat(schema.effect("%{test,dev}.limits.gold")).isEqualTo(ChangeEffect.LIVE);
        assertThat(schema.effect("seller.name")).isEqualTo(ChangeEffect.RESTART);
        assertThat(schema.effect("seller")).isEqualTo(ChangeEffect.UNUSED);
    }

    private static PropertyDeclaration mapped(String name) {
        return new PropertyDeclaration(name, ValueType.of("int"), false, false, "acme.A", "a", true, null, List.of());
    }
}
