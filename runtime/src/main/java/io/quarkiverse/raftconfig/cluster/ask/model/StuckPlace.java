package io.quarkiverse.raftconfig.cluster.ask.model;

import java.util.List;

/**
 * A bean, setting or live value of a follower that does not use the values of a write.
 *
 * @param names of the stored properties whose values it does not use
 */
public record StuckPlace(String node, String application, FailedPlace failed, List<String> names) {
    public StuckPlace {
        names = names.stream().limit(Instances.LISTED_MAX).toList();
    }
}
