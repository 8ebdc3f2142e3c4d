package io.quarkiverse.raftconfig.follow;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A version of an application, as far as it reads properties: all its instances can use the same values.
 *
 * @param application its name
 * @param schema the fingerprint of what it declares
 */
public record Build(String application, String schema) implements Comparable<Build> {
    /**
     * Of a node that has not announced its application, because it starts or has an earlier version. It also stands for the
     * builds that a node has left out. Nobody can ask it.
     */
    public static final Build UNKNOWN = new Build("unknown", "");

    /** The most that a node announces. */
    static final int ANNOUNCED_MAX = 1_024;
    static final int TEXT_MAX = 255;

    private static final Comparator<Build> ORDER = Comparator.comparing(Build::application).thenComparing(Build::schema);

    @Override
    public int compareTo(Build other) {
        return ORDER.compare(this, other);
    }

    /** As {@link #limited}, with {@code own}, which is never left out. */
    public static SortedSet<Build> announced(SortedSet<Build> builds, Build own) {
        return limited(Stream.concat(Stream.of(own), builds.stream()));
    }

    /** At most {@link #ANNOUNCED_MAX}. If there are more, {@link #UNKNOWN} takes the place of the last ones. */
    static SortedSet<Build> limited(Stream<Build> builds) {
        List<Build> first = builds.distinct().limit(ANNOUNCED_MAX + 1L).toList();
        if (first.size() <= ANNOUNCED_MAX) {
            return new TreeSet<>(first);
        }
        NavigableSet<Build> kept = new TreeSet<>(first.subList(0, ANNOUNCED_MAX - 1));
        kept.add(UNKNOWN);
        return kept;
    }
}
