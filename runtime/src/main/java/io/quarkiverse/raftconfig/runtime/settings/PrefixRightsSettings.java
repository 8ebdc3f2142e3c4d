package io.quarkiverse.raftconfig.runtime.settings;

import java.util.Iterator;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import io.quarkus.runtime.configuration.ConfigurationException;

/**
 * The settings {@code rights.prefixes."pricing.".read} and {@code write}: each name contains a prefix, so these names can't be
 * listed in advance. An environment variable leaves out the dot at the end of the prefix:
 * {@code QUARKUS_RAFT_CONFIG_RIGHTS_PREFIXES__PRICING__READ}.
 */
public final class PrefixRightsSettings {
    private static final String SETTINGS = "quarkus.raft-config.rights.prefixes.";
    /** As SmallRye Config names environment variables. */
    private static final String VARIABLES = "quarkus.raft.config.rights.prefixes.";
    private static final Pattern SETTING = Pattern.compile(Pattern.quote(SETTINGS) + "(?:\"[^\"]+\"|[^.\"]+)\\.(?:read|write)");
    private static final Pattern VARIABLE = Pattern.compile(Pattern.quote(VARIABLES) + ".+\\.(?:read|write)");

    private PrefixRightsSettings() {
    }

    /** The names of such settings among {@code names}, in the form that they have in a properties file. */
    public static Set<String> among(Iterator<String> names) {
        Set<String> found = new TreeSet<>();
        names.forEachRemaining(name -> {
            if (name.startsWith(SETTINGS)) {
                found.add(name);
            } else if (name.startsWith(VARIABLES)) {
                if (name.contains("\"..")) {
                    throw new ConfigurationException("The environment variable of " + name
                            + " has too many underscores. Leave out "
                            + "the dot at the end of the prefix: QUARKUS_RAFT_CONFIG_RIGHTS_PREFIXES__PRICING__READ is for pricing.x");
                }
                found.add(SETTINGS + name.substring(VARIABLES.length()));
            }
        });
        return found;
    }

    /** @param name without an index; of an environment variable, in lower case with dots only */
    static boolean isOne(String name) {
        return SETTING.matcher(name).matches() || VARIABLE.matcher(name).matches();
    }
}
