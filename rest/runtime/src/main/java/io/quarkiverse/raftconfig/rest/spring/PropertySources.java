package io.quarkiverse.raftconfig.rest.spring;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.rest.http.Json;

/**
 * The properties for one application, as a server of Spring Cloud Config groups them: a source for each profile, and one
 * for the names without a profile. An earlier source overrides the later ones.
 *
 * @param application has no meaning here, but clients expect it in the response
 * @param profiles the last one is the strongest
 * @param labels prefixes of names without their profile; one empty label for all names
 */
record PropertySources(String application, List<String> profiles, List<String> labels) {

    /** Clients without a profile name this one. */
    private static final String NO_PROFILE = "default";
    /** What names can begin with. Clients may have other profiles. */
    private static final Pattern PROFILE = Pattern.compile("[\\w-]+");
    /** Spring recognizes the source of a profile by a hyphen and the profile at the end. */
    private static final String NAME = "raft-config";

    /** Profiles and labels are separated by commas. */
    static PropertySources of(String application, String profiles, String label) {
        List<String> labels = split(label);
        return new PropertySources(application, split(profiles), labels.isEmpty() ? List.of(label) : labels);
    }

    private static List<String> split(String list) {
        return Stream.of(list.split(",")).map(String::strip).filter(it -> !it.isEmpty()).distinct().toList();
    }

    /** The prefixes of all properties that the response can have, as they are stored. */
    List<String> prefixes() {
        return layers().stream().flatMap(profile -> labels.stream().map(label -> stored(profile) + label)).toList();
    }

    /** The profile of each source, the weakest first. It is empty for the names without one. */
    private List<String> layers() {
        return Stream.concat(Stream.of(""),
                profiles.stream().filter(it -> !it.equals(NO_PROFILE) && PROFILE.matcher(it).matches())).toList();
    }

    private static String stored(String profile) {
        return profile.isEmpty() ? "" : ParsedName.withProfile(profile, "");
    }

    /**
     * The labels below which {@code table} has nothing. All profiles count, because Spring first asks without its own. A label
     * must end where a segment does, or {@code maintenance.open} would make {@code main} a label.
     */
    List<String> unknownLabels(ConfigTable table, Predicate<String> isVisible) {
        return labels.stream()
                .filter(label -> Stream.of(label, "%").flatMap(it -> table.below(it).properties().keySet().stream())
                        .filter(isVisible).noneMatch(name -> ParsedName.isBelow(label, ParsedName.of(name).withoutProfile())))
                .toList();
    }

    /**
     * @param table only what the client may see
     * @param keepsKeys as in {@link SpringListMerger#of}
     * @param memory likewise
     */
    ObjectNode view(ConfigTable table, ClientDialect dialect, boolean keepsKeys, LongConsumer memory) {
        ObjectNode view = Json.object().put("name", application);
        profiles.forEach(view.putArray("profiles")::add);
        String label = String.join(",", labels);
        view.put("label", label.isEmpty() ? null : label).put("version", String.valueOf(table.revision())).putNull("state");
        ArrayNode list = view.putArray("propertySources");
        List<String> layers = layers();
        List<SortedMap<String, String>> sources = dialect.lists(layers.stream().map(it -> values(stored(it), table)).toList(),
                keepsKeys, memory);
        for (int i = layers.size() - 1; i >= 0; i--) {
            ObjectNode source = list.addObject().put("name", i == 0 ? NAME : NAME + "-" + layers.get(i)).putObject("source");
            sources.get(i).forEach((name, value) -> source.put(dialect.name(name), dialect.value(value)));
        }
        return view;
    }

    /** The stored names of the values in {@link #view} that contain {@code text}. */
    List<String> namesWith(String text, ConfigTable table) {
        return layers().stream().map(PropertySources::stored).flatMap(profile -> values(profile, table).entrySet().stream()
                .filter(it -> it.getValue().contains(text)).map(it -> profile + it.getKey())).toList();
    }

    private SortedMap<String, String> values(String profile, ConfigTable table) {
        SortedMap<String, String> values = new TreeMap<>();
        labels.forEach(label -> table.below(profile + label).properties().forEach((stored, property) -> {
            if (!profile.isEmpty() || ParsedName.of(stored).profile() == null) {
                values.put(stored.substring(profile.length()), property.value());
            }
        }));
        return values;
    }
}
