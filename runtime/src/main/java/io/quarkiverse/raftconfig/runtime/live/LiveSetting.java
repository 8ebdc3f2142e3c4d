package io.quarkiverse.raftconfig.runtime.live;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Properties that are given to an object that stays, such as the size of a pool.
 *
 * @param owner that object, for people: {@code the cache prices}
 * @param reader reads the application's configuration, and changes nothing. It runs at the start, and after each change of
 *        what it has read
 * @param applier gets each result that differs from the last one. It must not block
 */
public record LiveSetting<T>(String owner, Supplier<T> reader, Consumer<T> applier) {
}
