package io.quarkiverse.raftconfig.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Month;
import java.time.Year;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.validation.Validator;
import jakarta.validation.constraints.Max;

import org.eclipse.microprofile.config.inject.ConfigProperties;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.config.spi.Converter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.FixedSettings;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.SchemaTextFormat;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.quarkus.builder.BuildContext;
import io.quarkus.deployment.builditem.GeneratedResourceBuildItem;
import io.quarkus.deployment.builditem.nativeimage.NativeImageResourceBuildItem;
import io.quarkus.deployment.builditem.nativeimage.ReflectiveClassBuildItem;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.WithConverter;
import io.smallrye.config.WithDefault;

/** What the checks find by name on a JVM is registered for a native executable. This test needs no GraalVM. */
class NativeImageProcessorTest {

    private static final String REGISTERED = "registered.txt";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .addBuildChainCustomizer(chain -> chain.addBuildStep(NativeImageProcessorTest::listRegistered)
                    .consumes(ReflectiveClassBuildItem.class).consumes(NativeImageResourceBuildItem.class)
                    .produces(GeneratedResourceBuildItem.class).build());

    @Inject
    Fields fields;

    @Inject
    SmallRyeConfig config;

    @Inject
    Validator validator;

    private static void listRegistered(BuildContext build) {
        String lines = build.consumeMulti(ReflectiveClassBuildItem.class).stream()
                .flatMap(item -> item.getClassNames().stream().flatMap(name -> Stream.of(
                        item.isMethods() && item.isConstructors() ? name : "", item.isFields() ? "fields of " + name : "")))
                .collect(Collectors.joining("\n"));
        lines += build.consumeMulti(NativeImageResourceBuildItem.class).stream().flatMap(it -> it.getResources().stream())
                .collect(Collectors.joining("\n", "\n", ""));
        build.produce(new GeneratedResourceBuildItem(REGISTERED, lines.getBytes(StandardCharsets.UTF_8)));
    }

    private static List<String> registered() throws IOException {
        try (InputStream in = Objects.requireNonNull(Fields.class.getClassLoader().getResourceAsStream(REGISTERED))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    @Test
    void eachClassThatACheckLoadsIsRegistered() throws IOException {
        // given a class loader that records what it is asked for
        Set<String> loaded = new TreeSet<>();
        ClassLoader application = new ClassLoader(Fields.class.getClassLoader()) {
            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                loaded.add(name);
                return super.loadClass(name);
            }
        };
        Schema schema = Schema.of(application);
        DeclaredValueValidator values = new DeclaredValueValidator(schema, config, ConfigBuilderSettings.PLAIN, validator,
                application);

        // when each declared property is described, and gets a number
        for (PropertyDeclaration declaration : schema.declarations()) {
            values.allowed(declaration);
            values.problemsWhereDeclared(declaration.name().replace("[*]", "[0]").replace("*", "key"), "11");
        }

        // then
        assertThat(loaded).containsAll(names(Fields.class, DayOfWeek.class, Month.class, Year.class, YearMonth.class,
                Hex.class, Fee.class, Limits.class));
        assertThat(registered()).containsAll(loaded);
    }

    @Test
    void theMembersThatTheValidatorNeedsAreRegistered() throws Exception {
        assertThat(registered()).contains("fields of " + Fields.class.getName(), "fields of " + Limits.class.getName())
                .containsAll(names(Shop.class, Named.class, Listed.class, Fee.class,
                        QuarkusCompat.CURRENT.implementation(Shop.class), QuarkusCompat.CURRENT.implementation(Fee.class)));
    }

    @Test
    void theTypesOfLiveValuesAndArraysAreRegistered() throws IOException {
        assertThat(registered()).containsAll(names(Optional.class, Set.class)).contains("java.time.Month[]");
    }

    @Test
    void theSchemaIsRegistered() throws IOException {
        assertThat(registered()).contains(SchemaTextFormat.RESOURCE, FixedSettings.RESOURCE);
    }

    private static List<String> names(Class<?>... classes) {
        return Stream.of(classes).map(Class::getName).toList();
    }

    @Singleton
    public static class Fields {
        @ConfigProperty(name = "seats", defaultValue = "1")
        @Max(10)
        int seats;

        @ConfigProperty(name = "closed")
        LiveValue<Optional<Set<DayOfWeek>>> closed;

        @ConfigProperty(name = "months", defaultValue = "MAY")
        Month[] months;

        @ConfigProperty(name = "since", defaultValue = "2000")
        Supplier<Year> since;

        @Inject
        Shop shop;

        @Inject
        @ConfigProperties
        Limits limits;
    }

    @ConfigProperties(prefix = "limits")
    public static class Limits {
        @Max(10)
        public int most = 5;
    }

    public interface Listed {
        /** Two interfaces above the mapping. */
        Optional<String> exchange();
    }

    public interface Named extends Listed {
        /** Inherited. */
        Optional<String> name();
    }

    @ConfigMapping(prefix = "shop")
    public interface Shop extends Named {
        /** The type of its keys has a method that converts. */
        Map<YearMonth, String> offers();

        /** With a converter of its own. */
        @WithConverter(Hex.class)
        @WithDefault("ff")
        int color();

        /** Groups. */
        Map<String, Fee> fees();
    }

    public interface Fee {
        /** With a constraint. */
        @Max(10)
        int percent();
    }

    public static class Hex implements Converter<Integer> {
        @Override
        public Integer convert(String value) {
            return Integer.valueOf(value, 16);
        }
    }
}
