/**
 * The start and the stop of the node. Start reading at {@link StartSequence}: it builds all parts, in the order of the
 * start. A part gets only what it uses, and {@code ArchitectureTest} allows no cycle of classes here.
 */
@NullMarked
package io.quarkiverse.raftconfig.runtime.boot;

import org.jspecify.annotations.NullMarked;
