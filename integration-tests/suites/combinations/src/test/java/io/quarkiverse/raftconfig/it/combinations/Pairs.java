package io.quarkiverse.raftconfig.it.combinations;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Chooses few combinations that have all pairs of options: a covering array, by the greedy method. */
final class Pairs {
    private record Pair(Object first, Object second) {
    }

    private Pairs() {
    }

    /** Each pair that one of {@code candidates} has is in one of the result. The result is always the same. */
    static List<Combination> covering(List<Combination> candidates) {
        // Otherwise the first option of each dimension would win every tie.
        List<Combination> shuffled = new ArrayList<>(candidates);
        Collections.shuffle(shuffled, new Random(1));
        Map<Combination, List<Pair>> pairs = new LinkedHashMap<>();
        shuffled.forEach(it -> pairs.put(it, of(it)));
        Set<Pair> missing = new HashSet<>();
        pairs.values().forEach(missing::addAll);

        List<Combination> chosen = new ArrayList<>();
        while (!missing.isEmpty()) {
            var best = Collections.max(pairs.entrySet(),
                    Comparator.comparingLong(it -> it.getValue().stream().filter(missing::contains).count()));
            chosen.add(best.getKey());
            best.getValue().forEach(missing::remove);
        }
        return chosen;
    }

    private static List<Pair> of(Combination combination) {
        List<Object> options = combination.options();
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < options.size(); i++) {
            for (Object second : options.subList(i + 1, options.size())) {
                pairs.add(new Pair(options.get(i), second));
            }
        }
        return pairs;
    }
}
