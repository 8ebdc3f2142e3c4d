/**
 * The stores of the Java API, and the reads and watches of both APIs. Start reading at {@link ConfigClient}, which passes
 * writes to {@code writes.steps.Writer}.
 */
@NullMarked
package io.quarkiverse.raftconfig.writes.client;

import org.jspecify.annotations.NullMarked;
