package io.quarkiverse.raftconfig.rest.spring;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.ParsedName.Segment;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;

/**
 * Completes the lists of each property source for Spring. Spring takes a list from the strongest source that has a part of it,
 * and fails if an index is missing there. So each source gets its lists whole, and numbered from 0. As in an imported file, a
 * list with its first element is whole, and other elements replace only themselves:
 *
 * <pre>
 * stored   hosts[0]=a  hosts[2]=c  hosts[3]=d     %prod.hosts[2]=x
 * sent     hosts[0]=a  hosts[1]=c  hosts[2]=d     hosts[0]=a  hosts[1]=x  hosts[2]=d
 * </pre>
 */
final class SpringListMerger {
    private static final Comparator<Segment> BY_NUMBER = Comparator.comparingInt((Segment it) -> it.text().length())
            .thenComparing(Segment::text);

    private SpringListMerger() {
    }

    /**
     * @param sources the weakest first, with names without a profile
     * @param keepsKeys whether numbers without a 0 among them stay as they are: they may be the keys of a map, such as
     *        {@code pages[404]}, which the released address has always sent so
     * @param memory gets the bytes of heap for each element that is added, and throws if there is no room for them
     */
    static List<SortedMap<String, String>> of(List<SortedMap<String, String>> sources, boolean keepsKeys, LongConsumer memory) {
        Map<String, String> weaker = new HashMap<>();
        List<SortedMap<String, String>> whole = new ArrayList<>();
        SortedMap<String, String> elements = new TreeMap<>();
        for (SortedMap<String, String> source : sources) {
            if (source.isEmpty()) {
                // A request can name a thousand profiles.
                whole.add(source);
                continue;
            }
            Set<String> replaced = new HashSet<>();
            Set<String> withElements = new HashSet<>();
            source.keySet().forEach(name -> {
                replaced.add(name);
                for (Segment index : ParsedName.of(name).indexes()) {
                    withElements.add(index.before());
                    if (index.text().equals("0")) {
                        replaced.add(index.before());
                    }
                }
            });
            // A weaker source may have the list as one value with commas.
            withElements.stream().filter(it -> weaker.containsKey(it) && !replaced.contains(it)).forEach(list -> {
                String[] parts = Objects.requireNonNull(weaker.remove(list)).split(",", -1);
                IntStream.range(0, parts.length).forEach(i -> {
                    memory.accept(MemoryEstimates.ofShown(list, parts[i]));
                    elements.put(list + "[" + i + "]", parts[i].strip());
                });
            });
            weaker.keySet().removeAll(withElements);
            weaker.putAll(source);
            elements.keySet().removeIf(name -> withElements.contains(name)
                    || ParsedName.of(name).listsAround().stream().anyMatch(replaced::contains));
            SortedMap<String, String> completed = new TreeMap<>(source);
            elements.forEach((name, value) -> {
                if (withElements.contains(ParsedName.of(name).listsAround().getFirst())) {
                    memory.accept(MemoryEstimates.ofShown(name, value));
                    completed.putIfAbsent(name, value);
                }
            });
            source.forEach((name, value) -> {
                if (!ParsedName.of(name).indexes().isEmpty()) {
                    elements.put(name, value);
                }
            });
            whole.add(withoutGaps(completed, keepsKeys));
        }
        return whole;
    }

    private static SortedMap<String, String> withoutGaps(SortedMap<String, String> source, boolean keepsKeys) {
        Map<String, SortedSet<Segment>> lists = new HashMap<>();
        source.keySet().forEach(name -> ParsedName.of(name).indexes()
                .forEach(index -> lists.computeIfAbsent(index.before(), list -> new TreeSet<>(BY_NUMBER)).add(index)));
        Map<String, String> positions = new HashMap<>();
        for (SortedSet<Segment> list : lists.values()) {
            boolean isKept = keepsKeys && !list.first().text().equals("0");
            int position = 0;
            for (Segment index : list) {
                positions.put(index.upToHere(), isKept ? index.text() : String.valueOf(position++));
            }
        }
        SortedMap<String, String> numbered = new TreeMap<>();
        source.forEach((name, value) -> {
            StringBuilder sent = new StringBuilder();
            int copied = 0;
            for (Segment index : ParsedName.of(name).indexes()) {
                sent.append(name, copied, index.start()).append('[').append(positions.get(index.upToHere())).append(']');
                copied = index.end();
            }
            numbered.put(sent.append(name, copied, name.length()).toString(), value);
        });
        return numbered;
    }
}
