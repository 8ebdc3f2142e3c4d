package io.quarkiverse.raftconfig.runtime.source;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.smallrye.config.ConfigValidator;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.ConfigValueConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * The resolved values of another configuration, as a source of a new one. Each value keeps its ordinal, because SmallRye Config
 * chooses by it between {@code hosts=a,b} and {@code hosts[0]=a} of different sources.
 */
public final class ResolvedSource implements ConfigValueConfigSource {
    private final Set<String> names = new HashSet<>();
    private final Function<String, @Nullable ConfigValue> values;

    /** @param values looks up a value in the other configuration; also called for names that are not listed */
    public ResolvedSource(Iterable<String> names, Function<String, @Nullable ConfigValue> values) {
        names.forEach(this.names::add);
        this.values = values;
    }

    /**
     * Builds a configuration with this source only, and without converters of the application. SmallRye Config only creates
     * mappings when it builds one.
     *
     * @param application loads the application's classes
     * @param validator checks the constraints of mappings
     */
    public SmallRyeConfigBuilder builder(ClassLoader application, ConfigValidator validator) {
        return new SmallRyeConfigBuilder().forClassLoader(application).withSources(this)
                .withValidator(validator).withValidateUnknown(false);
    }

    /** The builder decides whether the new configuration rejects unknown names, not the other configuration. */
    @Override
    public @Nullable ConfigValue getConfigValue(String name) {
        ConfigValue value = name.equals(SmallRyeConfig.SMALLRYE_CONFIG_MAPPING_VALIDATE_UNKNOWN) ? null : values.apply(name);
        // An expression that refers to nothing is an error, also where a mapping has a default.
        return value == null || (value.getValue() == null && !value.hasProblems()) ? null : value;
    }

    @Override
    public Map<String, ConfigValue> getConfigValueProperties() {
        Map<String, ConfigValue> properties = new HashMap<>();
        names.forEach(name -> properties.computeIfAbsent(name, this::getConfigValue));
        return properties;
    }

    @Override
    public Set<String> getPropertyNames() {
        return names;
    }

    @Override
    public String getName() {
        return RaftConfigSource.NAME + " (resolved values)";
    }

    @Override
    public int getOrdinal() {
        return Integer.MAX_VALUE;
    }
}
