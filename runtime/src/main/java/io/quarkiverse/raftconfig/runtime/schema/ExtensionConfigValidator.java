package io.quarkiverse.raftconfig.runtime.schema;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Repeats the validation that another extension does at its start, besides building its mappings. An implementation calls the
 * code of that extension, so that {@link NextStartSimulator} gets the real result. Beans of this type are found at the first
 * write.
 */
public interface ExtensionConfigValidator {

    /** One that gets the annotated methods for its {@link #steps} from its extension, which must have started for that. */
    interface OfMethods extends ExtensionConfigValidator {
        /** For the check of a release, which starts no extension. Finds the methods by reflection. */
        List<Step> stepsBeforeStart(Set<Class<?>> beanClasses);

        /** Also the inherited ones. None if one has a type that the application lacks, as in some beans of extensions. */
        static Stream<Method> methodsOf(Class<?> bean) {
            try {
                return Stream.<Class<?>> iterate(bean, it -> it != null && it != Object.class, Class::getSuperclass)
                        .flatMap(it -> Stream.of(it.getDeclaredMethods())).filter(it -> !it.isSynthetic()).toList().stream();
            } catch (NoClassDefFoundError e) {
                return Stream.empty();
            }
        }
    }

    /** The parts of its start that read properties by name. */
    default List<Step> steps() {
        return List.of();
    }

    /** Its rules for the values of its mappings. */
    default List<MappingRule<?>> rules() {
        return List.of();
    }

    /** Its rules for single values, which it parses after its mappings are built. */
    default List<ValueRule> values() {
        return List.of();
    }

    /**
     * The settings with which that extension alone would do what it does now, where we give it other values than it would read.
     * They go into the file with which the application leaves the store.
     */
    default List<Replacement> replacements() {
        return List.of();
    }

    /** @param valueOf the property whose value the setting {@code name} must have; null if it must have none */
    record Replacement(String name, @Nullable String valueOf) {
    }

    /**
     * @param names a regular expression for the names without a profile
     * @param expected what it accepts, for people
     * @param accepts gets the value with its passwords replaced, and may throw instead of returning false. It connects nowhere
     * @param checksEmptyValues false if an empty value counts as none, as it usually does
     */
    record ValueRule(Pattern names, String expected, Predicate<String> accepts, boolean checksEmptyValues) {

        public ValueRule(String names, String expected, Predicate<String> accepts) {
            this(Pattern.compile(names), expected, accepts, false);
        }

        public ValueRule alsoForEmptyValues() {
            return new ValueRule(names, expected, accepts, true);
        }
    }

    /**
     * @param owner what reads the properties, for people
     * @param expected what it accepts, for people
     * @param work reads the application's configuration, and throws if the start would fail. It changes nothing, and can run
     *        on any thread. Which names it reads is recorded
     * @param classNames true for the properties whose values {@code work} would load as classes. It does not get stored values
     *        of these: a write of a property must not be able to run code
     * @param preventsStart false if the start goes on when {@code work} fails
     */
    record Step(String owner, String expected, Runnable work, Predicate<String> classNames, boolean preventsStart) {
        public Step(String owner, String expected, Runnable work, Predicate<String> classNames) {
            this(owner, expected, work, classNames, true);
        }

        public Step failingAfterStart() {
            return new Step(owner, expected, work, classNames, false);
        }
    }

    /**
     * @param expected what it accepts, for people
     * @param check throws if the start would fail with this instance of the mapping
     */
    record MappingRule<T>(Class<T> mapping, String expected, Consumer<T> check) {
    }
}
