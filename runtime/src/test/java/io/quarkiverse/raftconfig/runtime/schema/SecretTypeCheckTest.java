package io.quarkiverse.raftconfig.runtime.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.smallrye.config.SmallRyeConfigBuilder;

class SecretTypeCheckTest {
    private final SmallRyeConfigBuilder builder = new SmallRyeConfigBuilder();

    @Test
    void findsThePlaceAtWhichTheStartWouldFail() {
        SecretTypeCheck check = check(false, false);

        assertThat(check.rejecting("%orders.pin", "12x4")).isNotNull();
        assertThat(check.rejecting("%orders.pin", "1234")).isNull();
    }

    @Test
    void leavesOutWhatTheStartDoesNotConvert() {
        assertThat(check(true, false).rejecting("pin", "12x4")).as("an Optional").isNull();
        assertThat(check(false, true).rejecting("pin", "12x4")).as("a mapping that the start does not build").isNull();
    }

    @Test
    void usesTheConvertersOfTheApplication() {
        builder.withConverter(Integer.class, 200, text -> Integer.parseInt(text, 16));

        assertThat(check(false, false).rejecting("pin", "ff")).isNull();
    }

    private SecretTypeCheck check(boolean isOptional, boolean isMapped) {
        PropertyDeclaration pin = new PropertyDeclaration("pin", ValueType.of(Integer.class), isOptional, false, "acme.Shop",
                "pin", isMapped, null, List.of());
        Schema schema = SchemaTextFormat
                .read(SchemaTextFormat.write(List.of(), List.of(isMapped ? pin : pin.with(DeclarationTrait.INJECTED))));
        return new SecretTypeCheck(schema, builder, getClass().getClassLoader());
    }
}
