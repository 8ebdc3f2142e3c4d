package io.quarkiverse.raftconfig.rest.imports;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Problem;

/**
 * The parameter {@code application}: the file has the names as that application reads them, and the store has them as its own
 * properties. For {@code orders}:
 *
 * <pre>
 * file     a=1  %prod.a=2  %dev.a=3  b=4
 * store    %orders.a=2  %orders.b=4
 * </pre>
 *
 * If a request names only profiles, the store has the values as shared properties, {@code a=2} and {@code b=4}. That is for an
 * embedded store. If it names neither, the file has the names as they are stored.
 *
 * @param application null for shared properties
 * @param profiles whose values an import takes; the last one wins, as in {@code quarkus.profile}
 * @param namesProfiles whether the request has named these
 */
record ApplicationFile(@Nullable String application, List<String> profiles, boolean namesProfiles) {

    private static final List<String> DEFAULT_PROFILES = List.of("prod");
    private static final String PARENT = "quarkus.config.profile.parent";

    static ApplicationFile ofExport(ApiCall call) {
        String application = call.get("application");
        if (application != null && !PropertyName.isApplication(application)) {
            call.checks().addViolation("application", "must be " + PropertyName.APPLICATION_FORM);
        }
        return new ApplicationFile(application, DEFAULT_PROFILES, false);
    }

    static ApplicationFile ofImport(ApiCall call) {
        ApplicationFile file = ofExport(call);
        if (file.application != null && PropertyName.isStandardProfile(file.application)) {
            call.checks().addViolation("application", file.isOnlyProfileOf("all"));
        }
        String given = call.get("profile");
        if (given == null) {
            return file;
        }
        List<String> profiles = List.of(given.split(",", -1));
        if (given.length() > PropertyName.BYTES_MAX || !profiles.stream().allMatch(PropertyName::isProfile)) {
            call.checks().addViolation("profile", "must be names of profiles, separated by commas, such as prod,eu");
        }
        return new ApplicationFile(file.application, profiles, true);
    }

    /**
     * A profile of the request that may be mistyped, because the file has only others; null if there is none. The values
     * without a profile would replace those of the profile that was meant.
     *
     * @param names of the file
     * @param running the builds of the application. Their profiles are not mistyped, nor are those that all applications have
     */
    @Nullable
    String missingProfile(Set<String> names, List<ApplicationBuild> running) {
        Set<String> inFile = names.stream().flatMap(it -> Stream.ofNullable(ParsedName.of(it).profile()))
                .filter(it -> !it.equals(application)).collect(Collectors.toSet());
        return !namesProfiles || inFile.isEmpty() ? null
                : profiles.stream().filter(it -> !inFile.contains(it) && !it.equals(application))
                        .filter(it -> !PropertyName.isStandardProfile(it) && running.stream().noneMatch(build -> build.has(it)))
                        .findFirst().orElse(null);
    }

    /** The builds among {@code all} that read the properties of the application. */
    List<ApplicationBuild> running(Collection<ApplicationBuild> all) {
        return all.stream().filter(build -> application == null ? namesProfiles : build.profiles().contains(application))
                .toList();
    }

    /** @param running the builds that read the properties of the application */
    void requireOneApplication(List<ApplicationBuild> running) {
        Set<String> readers = running.stream().map(ApplicationBuild::application).collect(Collectors.toSet());
        if (application != null && readers.size() > 1 && !readers.contains(application)) {
            throw Problem.invalid("application", isOnlyProfileOf("several"));
        }
    }

    private String isOnlyProfileOf(String howMany) {
        return "must be the name of one application, but " + howMany + " applications read the profile " + application
                + ". To import the values of a profile for one application, use the parameter profile";
    }

    /** The same file, as {@code build} reads it. */
    ApplicationFile asReadBy(ApplicationBuild build) {
        List<String> active = new ArrayList<>(build.profiles());
        active.remove(application);
        Collections.reverse(active);
        return new ApplicationFile(application, active, true);
    }

    /** Whether the values of {@link #profiles} replace the others, so that no profile of the file is stored. */
    boolean resolvesProfiles() {
        return application != null || namesProfiles;
    }

    /** @param name or a prefix, as the file has it */
    String stored(String name) {
        return application == null ? name : ParsedName.withProfile(application, name);
    }

    /**
     * Whether the application would get a new own property {@code stored} in place of a shared one, or of a shared list.
     */
    boolean hidesSharedValue(String stored, ConfigTable table) {
        String root = ParsedName.of(ParsedName.of(stored).withoutProfile()).root();
        return application != null && table.get(stored).isEmpty()
                && Stream.concat(Stream.of(root), profiles.stream().map(it -> ParsedName.withProfile(it, root)))
                        .anyMatch(it -> table.get(it).isPresent() || table.after(it + "[", null).findAny().isPresent());
    }

    /** As {@link #stored(String)}, for a name that may have a profile in the file. */
    String storedInAnyProfile(String name) {
        return resolvesProfiles() ? stored(ParsedName.of(name).withoutProfile()) : name;
    }

    /**
     * The values of a file under the names with which they are stored. Those of other profiles are left out.
     *
     * @param values null for names without a value
     * @param isSecret true for stored names of secrets. Without a value for the profile, a secret must not get that for all
     */
    SortedMap<String, @Nullable String> stored(SortedMap<String, @Nullable String> values, Predicate<String> isSecret) {
        if (!resolvesProfiles()) {
            return new TreeMap<>(values);
        }
        SortedMap<String, @Nullable String> stored = new TreeMap<>();
        values.forEach((name, value) -> {
            String profile = ParsedName.of(name).profile();
            // An invalid name stays, so that the import reports it.
            if (profile == null || !PropertyName.isProfile(profile)) {
                stored.put(stored(name), value);
            }
        });
        List<String> active = new ArrayList<>();
        Set<String> earlier = new HashSet<>();
        profiles.forEach(profile -> active.addAll(withParents(profile, values, earlier)));
        if (application != null) {
            active.add(application);
        }
        for (String profile : active) {
            String prefix = ParsedName.withProfile(profile, "");
            values.subMap(prefix, prefix + Character.MAX_VALUE).forEach((inFile, value) -> {
                ParsedName name = ParsedName.of(inFile);
                String own = stored(name.withoutProfile());
                if (profile.equals(name.profile()) && (value != null || !stored.containsKey(own) || isSecret.test(own))) {
                    stored.put(own, value);
                }
            });
        }
        return stored;
    }

    /**
     * As in Quarkus, a profile also has the values of the parent that the file gives it. The parents come first.
     *
     * @param earlier profiles, which are not repeated as parents. It gets the new ones
     */
    private static Deque<String> withParents(String profile, Map<String, @Nullable String> values, Set<String> earlier) {
        Deque<String> line = new ArrayDeque<>(List.of(profile));
        earlier.add(profile);
        String parent = values.get(ParsedName.withProfile(profile, PARENT));
        while (parent != null && earlier.add(parent)) {
            line.addFirst(parent);
            parent = values.get(ParsedName.withProfile(parent, PARENT));
        }
        return line;
    }

    /** A property below {@link #stored(String)}, with the name that it has in the file. */
    Property inFile(Property stored) {
        return application == null ? stored : renamed(stored, stored.name().substring(stored("").length()));
    }

    static Property withoutProfile(Property stored) {
        return renamed(stored, ParsedName.of(stored.name()).withoutProfile());
    }

    private static Property renamed(Property stored, String name) {
        return new Property(name, stored.value(), stored.revision(), stored.createdRevision(), stored.version(),
                stored.modifiedBy(), stored.modifiedAt(), stored.comment());
    }
}
