package io.quarkiverse.raftconfig.runtime.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import jakarta.validation.Validation;
import jakarta.validation.ValidatorFactory;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;

import org.eclipse.microprofile.config.spi.Converter;
import org.hibernate.validator.constraints.LuhnCheck;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** A value is held against each place that declares its name. */
class DeclaredValueValidatorTest {
    private static final String VALIDATE_UNKNOWN = SmallRyeConfig.SMALLRYE_CONFIG_MAPPING_VALIDATE_UNKNOWN;
    private static final String INTEGER = "java.lang.Integer";
    private static final SmallRyeConfig CONFIG = new SmallRyeConfigBuilder().addDefaultInterceptors()
            .addDiscoveredConverters().build();

    @Test
    void aReasonHasTheTypeAsDataButNotTheValue() {
        assertThat(values(injected("a", list(INTEGER), false)).problems("a", "1,canary")).singleElement().satisfies(reason -> {
            assertThat(reason.code()).isEqualTo("wrong-type");
            assertThat(reason.arguments()).containsEntry("expected.kind", "list")
                    .containsEntry("expected.element.kind", "integer")
                    .containsEntry("expected.element.max", "2147483647");
            assertThat(reason.toString()).doesNotContain("canary");
        });
    }

    @Test
    void aValueThatDoesNotConvertIsRefusedByWhoDeclaresIt() {
        DeclaredValueValidator values = values(injected("a", ValueType.of("int"), false));

        assertThat(values.problems("a", "42")).isEmpty();
        assertThat(values.problems("a", "forty-two")).map(CodedReason::message)
                .containsExactly("must be a whole number from -2147483648 to "
                        + "2147483647: " + Places.class.getName() + "#field declares int");
    }

    @Test
    void anEnumNamesItsConstants() {
        DeclaredValueValidator values = values(injected("a", ValueType.of(DayOfWeek.class.getName()), false));

        assertThat(values.problems("a", "monday")).isEmpty();
        assertThat(values.problems("a", "someday")).map(CodedReason::message).singleElement().asString()
                .contains("one of MONDAY, TUESDAY");
    }

    @Test
    void aNewBooleanIsAWordThatIsReadAsTrueOrItsOpposite() {
        DeclaredValueValidator values = values(injected("a", ValueType.of("boolean"), false));

        for (String word : List.of("true", "yes", "Y", "On", "1", "ja", "FALSE", "no", "n", " off ", "0", "nein", "NÃO")) {
            assertThat(values.problemsOfBooleans("a", word)).as(word).isEmpty();
        }
        for (String word : List.of("ture", "flase", "enabled", "2", "\"true\"")) {
            assertThat(values.problemsOfBooleans("%prod.a", word)).as(word).map(CodedReason::message)
                    .containsExactly("must be true or false: " + Places.class.getName() + "#field declares boolean");
            assertThat(values.problems("a", word)).as("stored: " + word).isEmpty();
        }
    }

    @Test
    void aWordThatIsOnlyCheckedIsNotLogged() {
        DeclaredValueValidator values = values(injected("a", ValueType.of("boolean"), false));
        try (Logged logged = Logged.by("io.smallrye.config")) {
            values.problems("a", "canary");
            values.problemsOfBooleans("a", "canary");
            new SmallRyeConfigBuilder().build().requireConverter(Boolean.class).convert("read by the application");

            assertThat(logged.messages()).singleElement().asString().contains("read by the application");
        }
    }

    @Test
    void aBooleanInAContainerIsCheckedLikeASingleOne() {
        ValueType one = ValueType.of(Boolean.class);
        for (ValueType type : List.of(list(Boolean.class.getName()), one.array(), ValueType.of("boolean").array(),
                ValueType.of(Set.class.getName(), one))) {
            assertThat(values(injected("a", type, false)).problemsOfBooleans("a", "on,off")).as("%s", type).isEmpty();
            assertThat(values(injected("a", type, false)).problemsOfBooleans("a", "on,of")).as("%s", type).hasSize(1);
        }
        ValueType map = ValueType.of(Map.class.getName(), ValueType.of(String.class), one);
        assertThat(values(injected("a", map, false)).problemsOfBooleans("a", "x=on;y=no")).isEmpty();
        assertThat(values(injected("a", map, false)).problemsOfBooleans("a", "x=on;y=ture")).hasSize(1);
        assertThat(values(injected("a", one, true)).problemsOfBooleans("a", "")).isEmpty();
        assertThat(values(injected("a", one, true)).problemsOfBooleans("a", "ture")).hasSize(1);
    }

    @Test
    void theApplicationsOwnConverterDecidesWhatIsABoolean() {
        SmallRyeConfig german = new SmallRyeConfigBuilder().withConverter(Boolean.class, 200, "ja"::equals).build();
        Schema schema = SchemaTextFormat
                .read(SchemaTextFormat.write(Set.of(), List.of(injected("a", ValueType.of("boolean"), false))));

        assertThat(values(schema, german).problemsOfBooleans("a", "falsch")).isEmpty();
    }

    @Test
    void emptyIsAValueOfOptionalOnesOnly() {
        ValueType number = ValueType.of("int");
        assertThat(values(injected("a", number, true)).problems("a", "")).isEmpty();
        assertThat(values(injected("a", number, false)).problems("a", "")).map(CodedReason::message).singleElement().asString()
                .contains("must not be empty");
    }

    @Test
    void collectionsAreCheckedElementByElement() {
        assertThat(values(injected("a", list(INTEGER), false)).problems("a", "1,2")).isEmpty();
        assertThat(values(injected("a", list(INTEGER), false)).problems("a", "1,b")).hasSize(1);
        assertThat(values(injected("a", ValueType.of("int").array(), false)).problems("a", "1,b")).hasSize(1);
        ValueType map = ValueType.of(Map.class.getName(), ValueType.of("java.lang.String"), ValueType.of(INTEGER));
        assertThat(values(injected("a", map, false)).problems("a", "x=1;y=2")).isEmpty();
        assertThat(values(injected("a", map, false)).problems("a", "x=1;y=b")).map(CodedReason::message).singleElement()
                .asString()
                .contains("key=value");
    }

    /** As SmallRye Config reads an injected map. */
    @Test
    void whateverFollowsTheNameOfAMapIsAKeyOfIt() {
        DeclaredValueValidator values = values(injected("rates.*", ValueType.of(INTEGER), false));
        for (String key : List.of("eu", "eu.gold", "\"a.b\".c[0]")) {
            assertThat(values.problems("rates." + key, "x")).as(key).hasSize(1);
        }
        assertThat(values.problems("rates", "x")).isEmpty();
    }

    @Test
    void whatNoConverterKnowsIsTaken() {
        assertThat(values(injected("a", ValueType.of(Unconvertible.class), false)).problems("a", "x")).isEmpty();
    }

    @Test
    void aValueIsRejectedIfItsCheckLacksAClass() {
        PropertyDeclaration converted = new PropertyDeclaration("a", ValueType.of("int"), false, false, Places.class.getName(),
                "field", false,
                "acme.IsGone", List.of());

        for (PropertyDeclaration place : List.of(injected("a", ValueType.of("acme.IsGone"), false), converted)) {
            assertThat(values(place).problems("a", "1")).map(CodedReason::message).singleElement().asString()
                    .contains("can't be checked", "acme.IsGone");
        }
    }

    @Test
    void aCheckAsksNoNameServer() {
        DeclaredValueValidator address = values(injected("a", ValueType.of("java.net.InetAddress"), false));
        for (String value : List.of("no.such.host.invalid", "db_1", "db.acme.com.", "3scale", "10.0.0.1", "::1",
                " localhost ")) {
            assertThat(address.problems("a", value)).as(value).isEmpty();
        }
        for (String value : List.of("10.0.0.256", "10.0.0.256.", "two words", "a..b", "https://acme.com", "")) {
            assertThat(address.problems("a", value)).as(value).map(CodedReason::message).singleElement().asString()
                    .contains("an IP address or a host");
        }
        DeclaredValueValidator socket = values(injected("a", ValueType.of("java.net.InetSocketAddress"), false));
        assertThat(socket.problems("a", "no.such.host.invalid:80")).isEmpty();
        assertThat(socket.problems("a", "no.such.host.invalid:http")).hasSize(1);
    }

    @Test
    void theConverterOfThePlaceCounts() {
        PropertyDeclaration place = new PropertyDeclaration("a", ValueType.of("int"), false, false, Places.class.getName(),
                "field", false,
                Dozens.class.getName(), List.of());

        assertThat(values(place).problems("a", "a dozen")).isEmpty();
        assertThat(values(place).problems("a", "12")).map(CodedReason::message).singleElement().asString()
                .contains(Dozens.class.getName());
    }

    @Test
    void constraintsOfAFieldHold() {
        PropertyDeclaration place = new PropertyDeclaration("a", ValueType.of("int"), false, false, Places.class.getName(),
                "field", false,
                null, List.of("@Max(value=10)"));

        assertThat(values(place).problems("a", "10")).isEmpty();
        assertThat(values(place).problems("a", "11")).map(CodedReason::message).singleElement().asString()
                .contains("less than or equal to 10").contains("@Max(value=10)").contains(Places.class.getName() + "#field");
    }

    @Test
    void constraintsOfAMappingHoldForWhatIsInAContainerToo() {
        assertThat(values(mapped("a", ValueType.of("java.lang.String"), "code")).problems("a", "AB")).isEmpty();
        assertThat(values(mapped("a", ValueType.of("java.lang.String"), "code")).problems("a", "ab")).map(CodedReason::message)
                .singleElement().asString().contains("[A-Z]+");
        // a whole list, and one element, to which the size of the list says nothing
        assertThat(values(mapped("a", list(INTEGER), "several")).problems("a", "1")).map(CodedReason::message).singleElement()
                .asString()
                .contains("@Size(min=2)");
        assertThat(values(mapped("a", list(INTEGER), "several")).problems("a", "1,0")).map(CodedReason::message).singleElement()
                .asString()
                .contains("@Min(value=1)");
        assertThat(values(mapped("a", ValueType.of(INTEGER), "several")).problems("a", "1")).isEmpty();
        assertThat(values(mapped("a", ValueType.of(INTEGER), "several")).problems("a", "0")).map(CodedReason::message)
                .singleElement().asString()
                .contains("@Min(value=1)");
        assertThat(values(mapped("a", ValueType.of(INTEGER), "byName")).problems("a", "0")).hasSize(1);
        assertThat(values(mapped("a", ValueType.of(INTEGER), "perhaps")).problems("a", "0")).hasSize(1);
        assertThat(values(mapped("a", ValueType.of(INTEGER), "perhaps")).problems("a", "1")).isEmpty();
    }

    @Test
    void onlyAMessageThatTheApplicationHasWrittenIsMarkedAsItsOwn() {
        CodedReason own = values(mapped("a", ValueType.of(INTEGER), "explained")).problems("a", "11").getFirst();
        CodedReason standard = values(mapped("a", ValueType.of(INTEGER), "perhaps")).problems("a", "0").getFirst();

        assertThat(own.arguments()).containsEntry("explanation", "Too much").containsEntry("ownMessage", "true");
        assertThat(standard.arguments()).doesNotContainKey("ownMessage");
    }

    @Test
    void noAnswerHoldsTheValue() {
        // given a message that would show it
        PropertyDeclaration place = mapped("a", ValueType.of("java.lang.String"), "told");

        // then the rule is told without it
        assertThat(values(place).problems("a", "canary")).map(CodedReason::message).singleElement().asString()
                .startsWith("@Size(max=1)")
                .doesNotContain("canary");
    }

    @Test
    void aMessageOfAnotherLibraryIsNotTold() {
        // given a message that shows the value, though the constraint's own text does not ask for it
        PropertyDeclaration place = mapped("a", ValueType.of("java.lang.String"), "card");

        // then the rule alone is told
        assertThat(values(place).problems("a", "4111111111111112")).map(CodedReason::message).singleElement().asString()
                .startsWith("@LuhnCheck")
                .doesNotContain("4111111111111112");
    }

    @Test
    void noCheckLoadsAClass() {
        // given a place for classes, and one for several
        for (String type : List.of("java.lang.Class", "java.lang.Class[]", "java.lang.Class[][]")) {
            DeclaredValueValidator values = values(injected("a", ValueType.of(type), false));

            // when a value names one, then it must be there, and is not initialized
            assertThat(values.problems("a", "no.such.Type")).as(type).hasSize(1);
            assertThat(values.problems("a", Loud.class.getName())).as(type).isEmpty();
        }
        assertThat(System.getProperty(Loud.HEARD)).isNull();
    }

    /** Its initialization can be noticed. */
    static final class Loud {
        /** A constant, which does not need the class. */
        static final String HEARD = "raft-config.test.loud";

        static {
            System.setProperty(HEARD, "true");
        }
    }

    @Test
    void whatAMappingDoesNotKnowWouldStopTheStart() {
        // given a mapping with one property
        PropertyDeclaration code = mapped("m.code", ValueType.of("java.lang.String"), "code");
        PropertyDeclaration beside = injected("m.beside", ValueType.of("int"), false);
        Schema schema = SchemaTextFormat.read(SchemaTextFormat.write(List.of(new MappingRoot("m", Places.class.getName())),
                List.of(code, beside)));

        // then another name below it is refused, unless the application does not look for such
        DeclaredValueValidator strict = values(schema, CONFIG);
        assertThat(strict.problems("m.code", "AB")).isEmpty();
        assertThat(strict.problems("mm.other", "x")).isEmpty();
        for (String unknown : List.of("m.other", "%dev.m.other", "m.beside", "m", "m[0]")) {
            assertThat(strict.problems(unknown, "1")).map(CodedReason::message).singleElement().asString()
                    .contains(Places.class.getName());
        }
        DeclaredValueValidator lenient = values(schema, new SmallRyeConfigBuilder().addDefaultInterceptors()
                .withSources(new PropertiesConfigSource(Map.of(VALIDATE_UNKNOWN, "false"), "set", 100)).build());
        assertThat(lenient.problems("m.other", "x")).isEmpty();
        DeclaredValueValidator byDefault = values(schema, new SmallRyeConfigBuilder().withValidateUnknown(false)
                .addDefaultInterceptors().build());
        assertThat(byDefault.problems("m.other", "x")).isNotEmpty();
    }

    @Test
    void aValueThatCannotBeCheckedIsNotKnownToBeInvalid() {
        DeclaredValueValidator values = values(injected("absent", ValueType.of("no.such.Type"), false),
                injected("number", ValueType.of("int"), false));

        assertThat(values.problems("absent", "x")).hasSize(1);
        assertThat(values.isKnownToBeInvalid("absent", "x", _ -> true)).isFalse();
        assertThat(values.isKnownToBeInvalid("number", "x", _ -> true)).isTrue();
    }

    private static DeclaredValueValidator values(PropertyDeclaration... declarations) {
        return values(SchemaTextFormat.read(SchemaTextFormat.write(Set.of(), Arrays.asList(declarations))), CONFIG);
    }

    private static DeclaredValueValidator values(Schema schema, SmallRyeConfig config) {
        return new DeclaredValueValidator(schema, config, ConfigBuilderSettings.PLAIN, VALIDATION.getValidator(),
                DeclaredValueValidatorTest.class.getClassLoader());
    }

    private static final ValidatorFactory VALIDATION = Validation.buildDefaultValidatorFactory();

    private static PropertyDeclaration injected(String name, ValueType type, boolean optional) {
        return new PropertyDeclaration(name, type, optional, false, Places.class.getName(), "field", false, null, List.of());
    }

    private static PropertyDeclaration mapped(String name, ValueType type, String method) {
        return new PropertyDeclaration(name, type, false, false, Mapped.class.getName(), method + "()", true, null,
                List.of("some"));
    }

    private static ValueType list(String element) {
        return ValueType.of(List.class.getName(), ValueType.of(element));
    }

    /** Declares. */
    public static final class Places {
        @Max(10)
        int field;
    }

    /** Declares more. */
    public interface Mapped {
        @Pattern(regexp = "[A-Z]+")
        String code();

        @Size(min = 2)
        List<@Min(1) Integer> several();

        Map<String, @Min(1) Integer> byName();

        Optional<@Min(1) Integer> perhaps();

        @Size(max = 1, message = "not ${validatedValue}")
        String told();

        @Max(value = 10, message = "Too much")
        int explained();

        @LuhnCheck
        String card();
    }

    /** Nothing makes one out of text. */
    public static final class Unconvertible {
        private Unconvertible() {
        }
    }

    /** Takes one word only. */
    public static final class Dozens implements Converter<Integer> {
        private static final long serialVersionUID = 1L;

        @Override
        public Integer convert(String value) {
            if (value.equals("a dozen")) {
                return 12;
            }
            throw new IllegalArgumentException(value);
        }
    }
}
