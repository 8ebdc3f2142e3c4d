package io.quarkiverse.raftconfig.runtime.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.runtime.source.ResolvedSource;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.runtime.configuration.MemorySize;
import io.quarkus.runtime.configuration.MemorySizeConverter;
import io.quarkus.runtime.configuration.QuarkusConfigBuilderCustomizer;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * Reads the settings while the application's configuration is still being created. {@link SettingsValidator} checks them,
 * before the node opens any file or port.
 */
public final class SettingsReader {
    private SettingsReader() {
    }

    /**
     * @param context reads all config sources except those that other factories create
     * @throws ConfigurationException if a setting can't be used; it names each, and what is allowed
     */
    public static ValidatedSettings read(ConfigSourceContext context, LaunchMode launchMode) {
        AdminPasswordSetting.requireReadable(context, launchMode);
        Set<String> listed = listed(context);
        var settings = mapped(context, RaftConfigSettings.class, "quarkus.raft-config", withElements(context, listed, names()));
        return new SettingsValidator(settings, context, launchMode, new SettingProblems())
                .validated(seen(context, listed), ConfiguredSettingNames.among(listed));
    }

    /**
     * For a process that starts no node, and so may lack the secrets and files for one. The result only says which stored
     * properties the application reads.
     *
     * @throws ConfigurationException if a setting has the wrong type
     */
    public static ValidatedSettings readWithoutNode(ConfigSourceContext context) {
        Set<String> listed = listed(context);
        var settings = mapped(context, RaftConfigSettings.class, "quarkus.raft-config", withElements(context, listed, names()));
        return new ValidatedSettings(LaunchMode.NORMAL, null, new TreeMap<>(), null, null, TlsSettings.onlyToken(settings),
                null,
                settings, Map.of(), ConfiguredSettingNames.among(listed), TimeLimits.PRODUCTION);
    }

    /** The names that the config sources list. Each call asks all of them. */
    static Set<String> listed(ConfigSourceContext context) {
        Set<String> listed = new HashSet<>();
        context.iterateNames().forEachRemaining(listed::add);
        return listed;
    }

    /** The names of all settings. Environment variables are found by these names, but not listed by them. */
    public static Set<String> names() {
        return ConfigClass.configClass(RaftConfigSettings.class).getProperties().keySet();
    }

    private static Map<String, String> seen(ConfigSourceContext context, Set<String> listed) {
        Map<String, String> seen = new TreeMap<>();
        Stream.concat(names().stream(), PrefixRightsSettings.among(listed.iterator()).stream()).forEach(name -> {
            String value = value(context, name);
            if (value != null) {
                seen.put(name, value);
            }
        });
        return seen;
    }

    /** @param names of the settings that are there, as the mapping has them */
    static <T> T mapped(ConfigSourceContext context, Class<T> type, String prefix, Set<String> names) {
        List<String> profiles = new ArrayList<>(context.getProfiles());
        Collections.reverse(profiles);
        try {
            SmallRyeConfig config = new SmallRyeConfigBuilder()
                    .forClassLoader(type.getClassLoader())
                    .addDiscoveredConverters()
                    .withConverter(MemorySize.class, Integer.MAX_VALUE, SettingsReader::size)
                    .withCustomizers(new QuarkusConfigBuilderCustomizer())
                    .withProfiles(profiles)
                    // An expression may refer to a source that is not there yet.
                    .withSources(new ResolvedSource(names,
                            it -> it.equals(AdminPasswordSetting.NAME) || value(context, it) == null ? null
                                    : context.getValue(it)))
                    .withMapping(type, prefix)
                    .build();
            return config.getConfigMapping(type, prefix);
        } catch (ConfigValidationException e) {
            String problems = IntStream.range(0, e.getProblemCount()).mapToObj(i -> "\n  - " + e.getProblem(i).getMessage())
                    .collect(Collectors.joining());
            throw new ConfigurationException("The settings of " + prefix + " can't be read:" + problems
                    + "\nCorrect these settings, or remove them to use the defaults.", e);
        }
    }

    /** Not every version of Quarkus says which sizes are allowed. */
    private static MemorySize size(String value) {
        try {
            return new MemorySizeConverter().convert(value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("expected a size " + SettingProblems.SIZES, e);
        }
    }

    /**
     * The names among {@code listed} that may belong to {@code settings}, and those of the elements of lists.
     *
     * @param settings as a mapping has them: a list as {@code members} and as {@code members[*]}
     */
    static Set<String> withElements(ConfigSourceContext context, Set<String> listed, Set<String> settings) {
        Set<String> names = new HashSet<>();
        for (String name : listed) {
            // A mapping compares each name with all of its settings. Environment variables have an underscore after QUARKUS.
            if (name.regionMatches(true, 0, "quarkus", 0, 7)
                    && (name.regionMatches(true, 8, "raft", 0, 4) || name.regionMatches(true, 8, "tls", 0, 3))) {
                names.add(name);
            }
        }
        // An environment variable for one element, ..._MEMBERS_0_, is not listed by the name of that element.
        settings.stream().filter(it -> it.endsWith("[*]")).map(it -> it.replace("[*]", "")).forEach(list -> {
            for (int i = 0; value(context, list + "[" + i + "]") != null; i++) {
                names.add(list + "[" + i + "]");
            }
        });
        names.addAll(PrefixRightsSettings.among(listed.iterator()));
        return names;
    }

    public static @Nullable String value(ConfigSourceContext context, String name) {
        ConfigValue value = context.getValue(name);
        return value == null ? null : value.getValue();
    }

    public static boolean isTrue(ConfigSourceContext context, String name, boolean defaultValue) {
        String value = value(context, name);
        return value == null ? defaultValue : Boolean.parseBoolean(value);
    }
}
