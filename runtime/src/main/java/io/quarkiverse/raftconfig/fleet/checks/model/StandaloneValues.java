package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * What a file must have so that an application gets the same values without the extension. It has no value of a property. The
 * keys of all maps are names as the application reads them.
 *
 * @param profile the strongest one of the application. All lines have it, so that dev mode and tests keep their own values
 * @param ordinal of the store, so that the file wins and loses against the same sources
 * @param stored the name of the stored property that the application gets
 * @param variables for the secrets among {@code stored}, the environment variable to which the file refers
 * @param settings the text of further lines, with which Quarkus does what the extension has done
 * @param differences what would differ in spite of the file, for people
 */
public record StandaloneValues(String profile, int ordinal, SortedMap<String, String> stored,
        SortedMap<String, String> variables, SortedMap<String, String> settings, SortedMap<String, String> differences) {

    public StandaloneValues {
        stored = copyOf(stored);
        variables = copyOf(variables);
        settings = copyOf(settings);
        differences = copyOf(differences);
    }

    private static SortedMap<String, String> copyOf(SortedMap<String, String> map) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }

    public StandaloneValues withDifferences(SortedMap<String, String> found) {
        return new StandaloneValues(profile, ordinal, stored, variables, settings, found);
    }

    /**
     * The properties of the file, with their profile.
     *
     * @param textOfStored gets the name of a stored property that is not a secret, and returns its value with escaped dollars
     */
    public SortedMap<String, String> lines(UnaryOperator<String> textOfStored) {
        SortedMap<String, String> lines = new TreeMap<>();
        stored.forEach((name, storedName) -> lines.put(ParsedName.withProfile(profile, name),
                variables.containsKey(name) ? referenceTo(variables.get(name)) : textOfStored.apply(storedName)));
        settings.forEach((name, text) -> lines.put(ParsedName.withProfile(profile, name), text));
        return lines;
    }

    /** The expression for the value of {@code name}. */
    public static String referenceTo(String name) {
        return "${" + name + "}";
    }
}
