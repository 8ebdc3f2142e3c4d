package io.quarkiverse.raftconfig.it.starts;

import java.util.Map;

/**
 * One write.
 *
 * @param part the key of what it can change in {@link Observations}. Writes of different parts don't affect each other
 */
record Sample(String part, Map<String, String> values) {
}
