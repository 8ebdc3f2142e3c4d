package io.quarkiverse.raftconfig.rest.access;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;

/**
 * What a caller gets from {@link ApplicationRoles}.
 *
 * @param byName the right for each application
 * @param sharedProfiles whose values the caller may read, besides those without a profile
 */
record ApplicationRights(SortedMap<String, Right> byName, SortedSet<String> sharedProfiles) {

    static final ApplicationRights NONE = new ApplicationRights(Collections.emptySortedMap(), Collections.emptySortedSet());

    boolean have(Right right, String application) {
        return byName.getOrDefault(application, Right.NONE).compareTo(right) >= 0;
    }

    /** @param start a name, or the beginning of names */
    boolean isReadableShared(String start) {
        return !byName.isEmpty() && (!start.startsWith("%")
                || sharedProfiles.stream().anyMatch(profile -> start.startsWith(ParsedName.withProfile(profile, ""))));
    }
}
