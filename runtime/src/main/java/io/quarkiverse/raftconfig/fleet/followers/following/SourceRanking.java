package io.quarkiverse.raftconfig.fleet.followers.following;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The order in which one follower prefers its possible sources, by their numeric addresses. Each follower has a random order of
 * its own, and keeps it. So all sources have about the same number of followers, and one that has restarted gets its followers
 * back, although no node knows how many the others have.
 */
final class SourceRanking {
    private final RandomGenerator random;
    /** The best one first. An address that has disappeared keeps its place until another one takes it. */
    private final List<String> order = new ArrayList<>();
    /** Until the other addresses are known, the first source stays the best one. */
    private boolean isComplete;

    /** @param first the present source, which was chosen at random */
    SourceRanking(String first, RandomGenerator random) {
        this.random = random;
        order.add(first);
    }

    /** Takes the addresses that exist now, and returns them with the best one first. */
    List<String> update(List<String> present) {
        for (String address : present) {
            if (!order.contains(address)) {
                add(address, present);
            }
        }
        isComplete |= order.size() > 1;
        return order.stream().filter(present::contains).toList();
    }

    /** A pod has another address after its restart, so a new address takes the place of one that has disappeared. */
    private void add(String address, List<String> present) {
        int[] vacant = IntStream.range(0, order.size()).filter(place -> !present.contains(order.get(place))).toArray();
        if (vacant.length > 0) {
            order.set(vacant[random.nextInt(vacant.length)], address);
        } else {
            order.add(random.nextInt(isComplete ? 0 : 1, order.size() + 1), address);
        }
    }

    boolean prefers(String one, String other) {
        return order.contains(one) && (!order.contains(other) || order.indexOf(one) < order.indexOf(other));
    }
}
