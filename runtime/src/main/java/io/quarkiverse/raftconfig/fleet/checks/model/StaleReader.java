package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.List;

/**
 * A bean, setting or live value of a follower that still uses older values after a write. A write that waits for its followers
 * reports these.
 *
 * @param names of the stored properties whose values it does not use
 */
public record StaleReader(String node, String application, FailedReader failed, List<String> names) {
    public StaleReader {
        names = names.stream().limit(BuildInstances.LISTED_MAX).toList();
    }
}
