package io.quarkiverse.raftconfig.cluster.ask.model;

import java.util.List;

/**
 * A bean, setting or live value of a follower that does not use the values of a write.
 *
 * @param names of the stored properties whose values it does not use
 */
public record StaleReader(String node, String application, FailedReader failed, List<String> names) {
    public StaleReader {
        names = names.stream().limit(BuildInstances.LISTED_MAX).toList();
    }
}
