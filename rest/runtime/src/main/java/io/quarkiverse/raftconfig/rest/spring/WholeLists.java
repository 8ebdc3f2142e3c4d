package io.quarkiverse.raftconfig.rest.spring;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

import io.quarkiverse.raftconfig.name.Name;
import io.quarkiverse.raftconfig.name.Name.Segment;

/**
 * Spring takes a list from the strongest source that has a part of it, and fails if an index is missing there. So each source
 * gets its lists whole, and numbered from 0. As in an imported file, a list with its first element is whole, and other elements
 * replace only themselves:
 *
 * <pre>
 * stored   hosts[0]=a  hosts[2]=c  hosts[3]=d     %prod.hosts[2]=x
 * sent     hosts[0]=a  hosts[1]=c  hosts[2]=d     hosts[0]=a  hosts[1]=x  hosts[2]=d
 * </pre>
 */
final class WholeLists {
    private static final Comparator<Segment> BY_NUMBER = Comparator.comparing((Segment it) -> it.text().length())
            .thenComparing(Segment::text);

    private WholeLists() {
    }

    /** @param sources the weakest first, with names without a profile */
    static List<SortedMap<String, String>> of(List<SortedMap<String, String>> sources) {
        List<SortedMap<String, String>> whole = new ArrayList<>();
        SortedMap<String, String> elements = new TreeMap<>();
        for (SortedMap<String, String> source : sources) {
            Set<String> replaced = new HashSet<>();
            Set<String> withElements = new HashSet<>();
            source.keySet().forEach(name -> {
                replaced.add(name);
                for (Segment index : Name.of(name).indexes()) {
                    withElements.add(index.before());
                    if (index.text().equals("0")) {
                        replaced.add(index.before());
                    }
                }
            });
            elements.keySet().removeIf(name -> withElements.contains(name)
                    || Name.of(name).listsAround().stream().anyMatch(replaced::contains));
            SortedMap<String, String> its = new TreeMap<>(source);
            elements.forEach((name, value) -> {
                if (withElements.contains(Name.of(name).listsAround().get(0))) {
                    its.putIfAbsent(name, value);
                }
            });
            source.forEach((name, value) -> {
                if (!Name.of(name).indexes().isEmpty()) {
                    elements.put(name, value);
                }
            });
            whole.add(withoutGaps(its));
        }
        return whole;
    }

    private static SortedMap<String, String> withoutGaps(SortedMap<String, String> source) {
        Map<String, SortedSet<Segment>> lists = new HashMap<>();
        source.keySet().forEach(name -> Name.of(name).indexes()
                .forEach(index -> lists.computeIfAbsent(index.before(), list -> new TreeSet<>(BY_NUMBER)).add(index)));
        Map<String, Integer> positions = new HashMap<>();
        for (SortedSet<Segment> list : lists.values()) {
            int position = 0;
            for (Segment index : list) {
                positions.put(index.upToHere(), position++);
            }
        }
        SortedMap<String, String> numbered = new TreeMap<>();
        source.forEach((name, value) -> {
            StringBuilder sent = new StringBuilder();
            int copied = 0;
            for (Segment index : Name.of(name).indexes()) {
                sent.append(name, copied, index.start()).append('[').append(positions.get(index.upToHere())).append(']');
                copied = index.end();
            }
            numbered.put(sent.append(name, copied, name.length()).toString(), value);
        });
        return numbered;
    }
}
