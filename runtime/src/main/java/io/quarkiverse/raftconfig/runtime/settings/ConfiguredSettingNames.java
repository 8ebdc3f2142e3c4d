package io.quarkiverse.raftconfig.runtime.settings;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.name.NameSimilarity;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.smallrye.config.ConfigMappings.ConfigClass;

/**
 * All names below {@code quarkus.raft-config} in the sources of the configuration, also those that are not settings. An
 * environment variable has the name that SmallRye Config gives it: lower case, with dots only.
 *
 * @param names with the profile in front, unless the profile is active
 */
public record ConfiguredSettingNames(SortedSet<String> names) {
    private static final String PREFIX = "quarkus.raft-config.";
    private static final String VARIABLE_PREFIX = "quarkus.raft.config.";
    /** Kubernetes sets such variables for each service whose name begins with quarkus-raft-config. */
    private static final Pattern SERVICE_VARIABLE = Pattern
            .compile("(quarkus\\.raft\\.config\\.(?:.+?\\.)??)(?:service\\.(?:host|port.*)|port(?:\\.\\d+\\..*)?)");

    private static final Pattern INDEX = Pattern.compile("(\\[(\\d+|\\*)]|\\.\\d+\\.?)$");

    static ConfiguredSettingNames among(Iterable<String> listed) {
        SortedSet<String> names = new TreeSet<>();
        for (String name : listed) {
            String plain = ParsedName.of(name).withoutProfile();
            if (plain.startsWith(PREFIX)) {
                names.add(name);
            } else if (plain.regionMatches(true, 0, PREFIX, 0, "quarkus".length())
                    && dotted(plain).startsWith(VARIABLE_PREFIX)) {
                names.add(dotted(plain));
            }
        }
        return new ConfiguredSettingNames(names);
    }

    /** Whether a profile that is not active has {@code setting}. Those of dev mode and tests don't count. */
    public boolean areForOtherProfile(String setting) {
        return names.stream().map(ParsedName::of)
                .filter(name -> name.profile() != null
                        && !List.of("dev", "test").containsAll(List.of(name.profile().split(","))))
                .anyMatch(name -> withoutIndex(name.withoutProfile()).equals(PREFIX + setting));
    }

    /** The names that are not settings, neither at run time nor at build time, each with the nearest setting. */
    public List<String> unknown() {
        Set<String> known = Stream.of(RaftConfigSettings.class, RaftConfigBuildTimeConfig.class)
                .flatMap(it -> ConfigClass.configClass(it).getProperties().keySet().stream())
                .map(ConfiguredSettingNames::withoutIndex).collect(Collectors.toSet());
        Set<String> variables = known.stream().map(ConfiguredSettingNames::dotted).collect(Collectors.toSet());
        return names.stream().filter(given -> {
            String name = withoutIndex(ParsedName.of(given).withoutProfile());
            return !known.contains(name) && !variables.contains(name) && !PrefixRightsSettings.isOne(name)
                    && !isOfService(name);
        }).map(name -> described(name, known)).toList();
    }

    private boolean isOfService(String name) {
        Matcher variable = SERVICE_VARIABLE.matcher(name);
        return variable.matches() && names.contains(variable.group(1) + "service.host");
    }

    private static String described(String name, Collection<String> known) {
        boolean isVariable = name.startsWith(VARIABLE_PREFIX);
        String plain = isVariable ? PREFIX + name.substring(VARIABLE_PREFIX.length()) : ParsedName.of(name).withoutProfile();
        String nearest = known.stream()
                .min(Comparator.<String> comparingInt(it -> NameSimilarity.between(plain, it, Integer.MAX_VALUE))
                        .thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
        return isVariable ? variable(name) + " (the nearest setting is " + variable(nearest) + ")"
                : name + " (the nearest setting is " + nearest + ")";
    }

    public static String variable(String name) {
        return dotted(name).replace('.', '_').toUpperCase(Locale.ROOT);
    }

    /** In lower case, with one dot in place of all other characters between letters and digits. */
    static String dotted(String name) {
        StringBuilder dotted = new StringBuilder(name.length());
        for (char c : name.toLowerCase(Locale.ROOT).toCharArray()) {
            if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) {
                dotted.append(c);
            } else if (dotted.isEmpty() || dotted.charAt(dotted.length() - 1) != '.') {
                dotted.append('.');
            }
        }
        return dotted.toString();
    }

    /** A list may be set by element. */
    private static String withoutIndex(String name) {
        // Most names end with a letter. Each start reads hundreds, before any of this code is compiled.
        return name.isEmpty() || Character.isLetter(name.charAt(name.length() - 1)) ? name
                : INDEX.matcher(name).replaceFirst("");
    }
}
