package io.quarkiverse.raftconfig.cluster.ports;

import java.util.List;

/**
 * A bean, setting or live value does not use the present values of some properties, because it has failed with them.
 *
 * @param place reveals no name of a property besides {@code names}
 * @param reason without a value
 * @param names of the properties
 */
public record RejectedValues(String place, String reason, List<String> names) {
}
