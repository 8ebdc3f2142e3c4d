/**
 * The start and the stop of the node. {@link NodeStart} creates it before any bean exists, and {@link EmbeddedNode} then goes
 * through each {@link StartPhase}.
 */
@NullMarked
package io.quarkiverse.raftconfig.runtime.boot;

import org.jspecify.annotations.NullMarked;
