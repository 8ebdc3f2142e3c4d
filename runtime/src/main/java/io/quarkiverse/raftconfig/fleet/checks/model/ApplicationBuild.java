package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * A version of an application, as far as it reads properties: all its instances can use the same values.
 *
 * @param application its name
 * @param schema the fingerprint of what it declares
 * @param profiles whose stored properties it reads; empty if they are unknown
 */
public record ApplicationBuild(String application, String schema,
        List<String> profiles) implements Comparable<ApplicationBuild> {

    /**
     * Of a node that has not announced its application, because it starts. It also stands for the
     * builds that a node has left out. Nobody can ask it.
     */
    public static final ApplicationBuild UNKNOWN = new ApplicationBuild("unknown", "");

    /** The most that a node announces. */
    public static final int ANNOUNCED_MAX = 1_024;
    public static final int TEXT_MAX = 255;

    private static final Comparator<ApplicationBuild> ORDER = Comparator.comparing(ApplicationBuild::application)
            .thenComparing(ApplicationBuild::schema)
            .thenComparing(ApplicationBuild::profiles,
                    (one, other) -> Arrays.compare(one.toArray(String[]::new), other.toArray(String[]::new)));
    private static final int ID_LENGTH = 12;

    public ApplicationBuild {
        // They are sent in one text with the fingerprint. A build with longer ones is asked about all names.
        profiles = schema.length() + String.join(",", profiles).length() < TEXT_MAX ? List.copyOf(profiles) : List.of();
    }

    public ApplicationBuild(String application, String schema) {
        this(application, schema, List.of());
    }

    /**
     * As {@link #UNKNOWN}, for an instance whose token covers these profiles. The names of other applications don't concern it.
     */
    public static ApplicationBuild starting(List<String> profiles) {
        return new ApplicationBuild(UNKNOWN.application, "", profiles);
    }

    /** Whether it is {@link #UNKNOWN} or {@link #starting}. */
    public boolean isUnknown() {
        return application.equals(UNKNOWN.application) && schema.isEmpty();
    }

    /** Distinguishes the builds of one application for people, such as {@code 3fa9c1d2e07b-prod}. */
    public String id() {
        return Stream.concat(Stream.of(schema.substring(0, Math.min(schema.length(), ID_LENGTH))),
                profiles.stream().filter(profile -> !profile.equals(application))).collect(Collectors.joining("-"));
    }

    /** @param profile of a stored name; null for none */
    public boolean mayRead(@Nullable String profile) {
        return profile == null || profiles.isEmpty() || profiles.contains(profile);
    }

    /** @param names as they are stored */
    public boolean mayReadOneOf(List<String> names) {
        return names.stream().anyMatch(name -> mayRead(ParsedName.of(name).profile()));
    }

    /** Whether it has {@code profile}. If its profiles are unknown, its name counts as one. */
    public boolean has(String profile) {
        return (profiles.isEmpty() || isUnknown()) ? application.equals(profile) : profiles.contains(profile);
    }

    @Override
    public int compareTo(ApplicationBuild other) {
        return ORDER.compare(this, other);
    }

    /** As {@link #limited}, with {@code own}, which is never left out. */
    public static SortedSet<ApplicationBuild> announced(SortedSet<ApplicationBuild> builds, ApplicationBuild own) {
        return limited(Stream.concat(Stream.of(own), builds.stream()));
    }

    /** At most {@link #ANNOUNCED_MAX}. If there are more, {@link #UNKNOWN} takes the place of the last ones. */
    public static SortedSet<ApplicationBuild> limited(Stream<ApplicationBuild> builds) {
        List<ApplicationBuild> first = builds.distinct().limit(ANNOUNCED_MAX + 1L).toList();
        if (first.size() <= ANNOUNCED_MAX) {
            return new TreeSet<>(first);
        }
        NavigableSet<ApplicationBuild> kept = new TreeSet<>(first.subList(0, ANNOUNCED_MAX - 1));
        kept.add(UNKNOWN);
        return kept;
    }
}
