package io.quarkiverse.raftconfig.fleet.checks;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;

/**
 * Builds by their profiles. A store has hundreds of builds, and most writes concern those of one application, so they must not
 * look at all of them. Immutable.
 */
final class BuildIndex {

    private final Set<ApplicationBuild> all = new TreeSet<>();
    private final Map<String, List<ApplicationBuild>> byProfile = new HashMap<>();
    /** They may read any name. */
    private final List<ApplicationBuild> withUnknownProfiles = new ArrayList<>();
    private final Set<String> applications = new HashSet<>();

    BuildIndex(Stream<ApplicationBuild> builds) {
        builds.forEach(all::add);
        for (ApplicationBuild build : all) {
            applications.add(build.application());
            build.profiles().forEach(profile -> byProfile.computeIfAbsent(profile, it -> new ArrayList<>()).add(build));
            if (build.profiles().isEmpty()) {
                withUnknownProfiles.add(build);
            }
        }
    }

    Set<ApplicationBuild> all() {
        return Collections.unmodifiableSet(all);
    }

    /** Those that list {@code profile}. */
    List<ApplicationBuild> listing(String profile) {
        return byProfile.getOrDefault(profile, List.of());
    }

    /** Adds to {@code readers} each build that {@link ApplicationBuild#mayRead may read} the names with {@code profile}. */
    void addReaders(@Nullable String profile, Set<ApplicationBuild> readers) {
        if (profile == null) {
            readers.addAll(all);
        } else {
            readers.addAll(listing(profile));
            readers.addAll(withUnknownProfiles);
        }
    }

    /** @param name of an application, or one of its profiles */
    boolean has(String name) {
        return applications.contains(name) || listing(name).stream().anyMatch(build -> build.has(name));
    }
}
