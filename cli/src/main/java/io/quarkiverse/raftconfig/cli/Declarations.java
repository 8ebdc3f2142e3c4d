package io.quarkiverse.raftconfig.cli;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.api.applications.SchemaView;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.report.TypeFormat;

/** What the schema of an application says about names: which can be changed, their types, and when a change takes effect. */
final class Declarations {

    /** Each application applies these at once. Its schema does not have them. */
    private static final Pattern LOG_LEVEL = Pattern
            .compile("quarkus\\.log\\.((console|file|syslog|socket|category\\.(\"[^\"]+\"|[^\".]+))\\.)?level");
    private static final String MP_REST = "/mp-rest/";
    private static final String ANY_CATEGORY = "quarkus.log.category.\"*\".level";

    private final SortedMap<String, List<SchemaView.Declaration>> byName;
    /** The declared names with a {@code *}, the longest first. */
    private final List<Wild> patterns;

    private record Wild(String name, Pattern pattern) {
        /** The last {@code *} is the key of a map, which may have dots. */
        static Wild of(String name) {
            String quoted = Pattern.quote(name).replace("[*]", "\\E\\[\\d+]\\Q").replaceFirst("\\*\\\\E$", "\\\\E.+")
                    .replace("*", "\\E(\"[^\"]*\"|[^.\"\\[]+)\\Q");
            return new Wild(name, Pattern.compile(quoted));
        }

        boolean matches(String other) {
            return pattern.matcher(other).matches();
        }
    }

    Declarations(SchemaView schema) {
        byName = schema.declarations().stream()
                .collect(Collectors.groupingBy(SchemaView.Declaration::name, TreeMap::new, Collectors.toList()));
        patterns = byName.keySet().stream().filter(it -> it.contains("*"))
                .sorted(Comparator.comparingInt(String::length).reversed()).map(Wild::of).toList();
    }

    /** Adds {@code type}, {@code effect} and {@code partlyLive}. The effect that a stored property has already stays. */
    Json describe(Json property) {
        String name = property.text("name");
        if (LOG_LEVEL.matcher(name).matches()) {
            return property.with("type", "log level").with("effect", "live");
        }
        List<SchemaView.Declaration> places = placesOf(name);
        List<String> effects = places.stream().map(SchemaView.Declaration::effect).toList();
        String effect = property.has("effect") ? property.text("effect")
                : Stream.of("live", "restart", "unused").filter(effects::contains).findFirst().orElse("unknown");
        Json described = property.with("type", TypeFormat.of(places)).with("effect", effect);
        return effect.equals("live") && effects.contains("restart") ? described.with("partlyLive", true) : described;
    }

    private List<SchemaView.Declaration> placesOf(String name) {
        String declared = byName.containsKey(name) ? name
                : patterns.stream().filter(it -> it.matches(name)).map(Wild::name).findFirst().orElse(name);
        return byName.getOrDefault(declared, List.of());
    }

    /**
     * The further names that can be changed, sorted. Each list and map is there in one form, and a name with a {@code *} only
     * if no other name shows what it stands for.
     *
     * @param listed the names that have a value
     */
    List<String> besides(Collection<String> listed) {
        List<String> single = shownNames().filter(name -> !name.contains("*") && !listed.contains(name) && !isMap(name))
                .filter(name -> listed.stream().noneMatch(it -> it.startsWith(name + "["))).toList();
        List<String> all = Stream.concat(listed.stream(), single.stream()).toList();
        Stream<String> wild = patterns.stream()
                .filter(it -> !all.contains(it.name.replace("[*]", "").replace(".*", ""))
                        && all.stream().noneMatch(it::matches))
                .map(Wild::name).filter(this::isShown);
        return Stream.of(single.stream(), wild, Stream.of(ANY_CATEGORY)).flatMap(it -> it).sorted().toList();
    }

    private Stream<String> shownNames() {
        return byName.keySet().stream().filter(this::isShown);
    }

    /** A setting may have several names. */
    private boolean isShown(String name) {
        return placesOf(name).stream().anyMatch(it -> !it.otherName() && !isAlsoByKey(it));
    }

    /** A REST client has each setting of MicroProfile under its class, and under its key if it has one. */
    private boolean isAlsoByKey(SchemaView.Declaration place) {
        String[] parts = place.name().split(MP_REST, 2);
        return parts.length == 2 && place.declaredBy().startsWith(parts[0] + "#")
                && byName.values().stream().flatMap(List::stream).anyMatch(it -> it.declaredBy().equals(place.declaredBy())
                        && !it.otherName() && !it.name().equals(place.name()) && it.name().endsWith(MP_REST + parts[1]));
    }

    /** Its entries have a name of their own, which ends with {@code *}. */
    private boolean isMap(String name) {
        return byName.containsKey(name + ".*");
    }
}
