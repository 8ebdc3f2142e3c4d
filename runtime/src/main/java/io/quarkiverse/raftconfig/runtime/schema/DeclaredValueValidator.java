package io.quarkiverse.raftconfig.runtime.schema;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;

import jakarta.validation.Validator;

import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.NameSimilarity;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.smallrye.config.SmallRyeConfig;

/**
 * Checks before a write whether the application could use a value: it must be valid at each place that declares its name.
 * {@code writes.rules.WriteValidator} rejects the write if not. Messages never contain the value. Thread-safe.
 */
public final class DeclaredValueValidator {
    private static final String VALIDATE_UNKNOWN = SmallRyeConfig.SMALLRYE_CONFIG_MAPPING_VALIDATE_UNKNOWN;

    private final Schema schema;
    private final CachedConverters asRead;
    private final CachedConverters withStrictBooleans;
    private final BiFunction<PropertyDeclaration, Object, List<CodedReason>> constraints;
    private final AllowedValues allowed;
    private final ConfigBuilderSettings builderSettings;
    private final boolean validatesUnknown;
    /** The places where a constraint has thrown an exception. Only their values are validated twice. */
    private final Set<PropertyDeclaration> throwing = ConcurrentHashMap.newKeySet();

    private record CachedConverters(ValueConversion conversion, Map<PropertyDeclaration, Optional<Converter<?>>> known) {
        CachedConverters(ValueConversion conversion) {
            this(conversion, new ConcurrentHashMap<>());
        }

        /** As {@link ValueConversion#of}. */
        @Nullable
        Converter<?> of(PropertyDeclaration declaration) {
            return known.computeIfAbsent(declaration, it -> Optional.ofNullable(conversion.of(it))).orElse(null);
        }
    }

    /**
     * @param config of the application: with its converters
     * @param builderSettings by which it was built
     * @param validator of the application
     * @param application loads the application's classes
     */
    public DeclaredValueValidator(Schema schema, SmallRyeConfig config, ConfigBuilderSettings builderSettings,
            Validator validator,
            ClassLoader application) {
        this(schema, config, builderSettings, new ConstraintChecker(validator, application)::broken, application);
    }

    /** @param constraints returns those of a place that a converted value breaks */
    DeclaredValueValidator(Schema schema, SmallRyeConfig config, ConfigBuilderSettings builderSettings,
            BiFunction<PropertyDeclaration, Object, List<CodedReason>> constraints, ClassLoader application) {
        this.schema = schema;
        this.asRead = new CachedConverters(new ValueConversion(config, application, false));
        this.withStrictBooleans = new CachedConverters(new ValueConversion(config, application, true));
        this.constraints = constraints;
        this.allowed = new AllowedValues(application);
        this.builderSettings = builderSettings;
        this.validatesUnknown = validatesUnknown(config);
    }

    /** A default value is ignored: reading a {@code @ConfigProperties} class sets one, but too late for mappings. */
    private static boolean validatesUnknown(SmallRyeConfig config) {
        return config.getConfigValue(VALIDATE_UNKNOWN).getConfigSourceOrdinal() == Integer.MIN_VALUE
                || config.getOptionalValue(VALIDATE_UNKNOWN, Boolean.class).orElse(true);
    }

    /**
     * What is wrong with {@code value}, the class that declares the property, and what is allowed; empty if the value is valid.
     */
    public List<CodedReason> problems(String name, String value) {
        List<CodedReason> problems = new ArrayList<>(problemsOfName(name));
        problems.addAll(problemsWhereDeclared(name, value));
        return problems;
    }

    /** Empty unless {@code name} is below the prefix of a mapping that does not have it. */
    public List<CodedReason> problemsOfName(String name) {
        return isMapOfGroups(name) ? List.of() : notMappedBy(name).stream().map(it -> unmapped(name, it)).toList();
    }

    /** Whether a mapping has {@code name} as a map of groups, lists or maps. The schema declares only the entries of these. */
    public boolean isMapOfGroups(String name) {
        return !notMappedBy(name).isEmpty() && schema.hasMappedEntries(name);
    }

    private List<MappingRoot> notMappedBy(String name) {
        return validatesUnknown && !builderSettings.ignores(name) ? schema.notMappedBy(name) : List.of();
    }

    /**
     * As {@link #problems}, if another application writes the value: names that nothing here declares are its own affair, and
     * hidden from this application.
     */
    public List<CodedReason> problemsWhereDeclared(String name, String value) {
        return withoutUnchecked(problems(name, value, place -> true, asRead));
    }

    /**
     * As {@link #problemsWhereDeclared} for the places that declare a boolean, but a word that means neither true nor false is
     * a problem too. The application can read such a word, so this is only for values that the store has not accepted before.
     */
    public List<CodedReason> problemsOfBooleans(String name, String value) {
        return withoutUnchecked(problems(name, value, place -> place.type().hasBoolean(), withStrictBooleans));
    }

    /**
     * For a value in which {@link #problemsWhereDeclared} has found no problem: the places whose constraints could not judge
     * it. Like {@link #problemsOfBooleans}, this is only for values that the store has not accepted before.
     */
    public List<CodedReason> uncheckedConstraints(String name, String value) {
        return throwing.isEmpty() ? List.of() : problems(name, value, throwing::contains, asRead);
    }

    /** Whether one of {@code places} rejects {@code value}. Those that can't check it don't count. */
    public boolean isKnownToBeInvalid(String name, String value, Predicate<PropertyDeclaration> places) {
        return withoutUnchecked(problems(name, value, places, asRead)).stream()
                .anyMatch(it -> !it.is(ReasonCode.TYPE_NOT_LOADABLE));
    }

    private static List<CodedReason> withoutUnchecked(List<CodedReason> problems) {
        return problems.isEmpty() ? problems
                : problems.stream().filter(it -> !it.is(ReasonCode.CONSTRAINT_NOT_CHECKED)).toList();
    }

    private List<CodedReason> problems(String name, String value, Predicate<PropertyDeclaration> isChecked,
            CachedConverters converters) {
        Set<CodedReason> problems = new LinkedHashSet<>();
        for (PropertyDeclaration place : schema.declarationsOf(name)) {
            if (isChecked.test(place)) {
                problems.addAll(problems(place, value, converters));
            }
        }
        return List.copyOf(problems);
    }

    /** Null if {@code value} is a valid flag, or the build has no check for flags. */
    public @Nullable CodedReason problemOfFlag(String value) {
        return schema.flagCheck().flatMap(it -> problems(it, value, asRead).stream().findFirst()).orElse(null);
    }

    /** Whether the start fails with a name below a mapping that no mapping reads. */
    boolean validatesUnknown() {
        return validatesUnknown;
    }

    /** A description of the allowed values. */
    public String allowed(PropertyDeclaration declaration) {
        return allowed.of(declaration).text();
    }

    /** The same as data, as {@code GET /schema} shows it. */
    public Map<String, String> valueType(PropertyDeclaration declaration) {
        return allowed.of(declaration).data();
    }

    /** All allowed values, if there are only a few: those of an enum, or true and false. Otherwise empty. */
    public List<String> values(PropertyDeclaration declaration) {
        return allowed.values(declaration);
    }

    private CodedReason unmapped(String name, MappingRoot root) {
        String nearest = NameSimilarity.nearest(ParsedName.of(name).withoutProfile(),
                schema.declarations().stream().map(PropertyDeclaration::name),
                it -> true);
        return ReasonCode.UNMAPPED_NAME
                .of(root.prefix(), root.declaredIn(), nearest == null ? "" : " (did you mean " + nearest + "?)")
                .with("didYouMean", nearest);
    }

    private List<CodedReason> problems(PropertyDeclaration declaration, String value, CachedConverters converters) {
        Converter<?> converter;
        try {
            converter = converters.of(declaration);
        } catch (TypeNotPresentException e) {
            return List.of(ReasonCode.TYPE_NOT_LOADABLE.of(e.typeName(), declaration.declaredBy()));
        }
        if (converter == null) {
            return List.of();
        }
        Object converted;
        try {
            converted = ConversionLog.muting(() -> converter.convert(value));
        } catch (InvalidValue e) {
            return List.of(ReasonCode.INVALID_VALUE.of(String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            // A converter of the application may throw any exception, and its message may contain the value.
            return List.of(mismatch(ReasonCode.WRONG_TYPE, declaration));
        }
        if (converted == null) {
            return declaration.optional() ? List.of()
                    : List.of(mismatch(ReasonCode.VALUE_EMPTY, declaration));
        }
        List<CodedReason> broken = constraints.apply(declaration, converted);
        // A mapping fails at the start, so the check of the next start rejects its value.
        if (!declaration.mapped() && !broken.isEmpty() && broken.getFirst().is(ReasonCode.CONSTRAINT_NOT_CHECKED)) {
            throwing.add(declaration);
        }
        return broken;
    }

    private CodedReason mismatch(ReasonCode code, PropertyDeclaration declaration) {
        AllowedValues.Allowed expected = allowed.of(declaration);
        return code.of(expected.text(), declaration.declaredBy(), declaration.type()).withParts("expected", expected.data());
    }
}
