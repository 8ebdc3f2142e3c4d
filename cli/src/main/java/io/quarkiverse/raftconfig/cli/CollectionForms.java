package io.quarkiverse.raftconfig.cli;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.SchemaView;
import io.quarkiverse.raftconfig.api.properties.UsageView;
import io.quarkiverse.raftconfig.api.properties.ValueView;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;

/**
 * Decides in which form an application reads each list and map: as one value, {@code tags=x,y}, or by element,
 * {@code tags[0]=x}. An instance reports its deployed values name by name, as if nothing were stored, so they include the form
 * that loses. As in SmallRye Config, the elements win unless the whole has a higher ordinal.
 */
final class CollectionForms {
    private static final Pattern ELEMENT = Pattern.compile("(.+)\\[\\d+]");
    /** For a stored value of which the instance has said that it wins. */
    private static final long STORED = Long.MAX_VALUE;

    /** Without those of a {@code @ConfigMapping}, which reads only the elements of a map. */
    private final List<String> injectedMaps;
    private final NavigableMap<String, Long> ranks = new TreeMap<>();

    CollectionForms(SchemaView schema) {
        List<String> mappings = schema.mappings().stream().map(it -> it.prefix())
                .map(prefix -> prefix.isEmpty() ? "" : prefix + ".").toList();
        injectedMaps = schema.declarations().stream().filter(it -> it.type().startsWith("java.util.Map"))
                .map(it -> it.name()).filter(name -> mappings.stream().noneMatch((name + ".")::startsWith)).toList();
    }

    /** The list or map of which {@code name} is an element; null if there is none. */
    @Nullable
    String wholeOf(String name) {
        Matcher element = ELEMENT.matcher(name);
        return element.matches() ? element.group(1)
                : injectedMaps.stream().filter(map -> name.startsWith(map + ".")).findFirst().orElse(null);
    }

    /** A prefix that covers both forms of everything that {@code prefix} covers. */
    String widen(String prefix) {
        String list = prefix.replaceFirst("\\[.*", "");
        String map = wholeOf(list);
        return map == null ? list : map;
    }

    /** @param ordinal of the source of the value */
    void addDeployed(String name, long ordinal) {
        // The whole of an injected map wins against its elements in any source.
        ranks.put(name, ordinal >= 0 && injectedMaps.contains(name) ? STORED - 1 : ordinal);
    }

    void addStored(String name, UsageView usage) {
        if (usage.effect().equals("unused")) {
            ranks.remove(name);
        } else {
            ranks.put(name, STORED);
        }
    }

    /**
     * The deployed names to leave out. A YAML file has each list in both forms, and one of them is enough.
     *
     * @param values by name
     * @param prefersElements which of two equal forms stays
     */
    Set<String> superseded(Map<String, Json> values, boolean prefersElements) {
        Set<String> superseded = new HashSet<>();
        ranks.forEach((whole, rank) -> {
            List<String> elements = elementsOf(whole);
            if (!elements.isEmpty()) {
                long highest = elements.stream().mapToLong(it -> ranks.getOrDefault(it, -1L)).max().orElseThrow();
                String joined = elements.stream().map(it -> text(values, it)).collect(Collectors.joining(","));
                boolean isRepeated = rank == highest && joined.equals(text(values, whole));
                superseded.addAll(rank > highest || (isRepeated && !prefersElements) ? elements : List.of(whole));
            }
        });
        superseded.removeIf(name -> ranks.getOrDefault(name, STORED) == STORED);
        return superseded;
    }

    /** Those of a list in the order of their indexes. */
    private List<String> elementsOf(String whole) {
        return ranks.subMap(whole, false, whole + Character.MAX_VALUE, false).keySet().stream()
                .filter(it -> whole.equals(wholeOf(it)))
                .sorted(Comparator.comparingInt(String::length)).toList();
    }

    private static String text(Map<String, Json> values, String name) {
        return ValueFormat.orEmpty(values.getOrDefault(name, Json.EMPTY).as(ValueView.class).value());
    }
}
