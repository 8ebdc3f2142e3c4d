/**
 * The stores of the Java API, and the reads and watches of both APIs. Start reading at {@link ConfigClient}, which passes
 * writes to the package {@code write}.
 */
@NullMarked
package io.quarkiverse.raftconfig.writes.client;

import org.jspecify.annotations.NullMarked;
