package io.quarkiverse.raftconfig.fleet.followers;

import io.quarkiverse.raftconfig.properties.state.PublishedState;

/**
 * The state of a follower, as it describes it to a new source. If the source has the same state in its history, it continues
 * there. Otherwise it sends a whole state.
 *
 * @param hash of the properties
 * @param newestKey the index of the newest idempotency key in the state; 0 for none
 */
public record ResumePoint(long revision, long hash, long newestKey) {
    public static ResumePoint of(PublishedState state) {
        return new ResumePoint(state.revision(), state.propertiesHash(), state.newestKey());
    }
}
