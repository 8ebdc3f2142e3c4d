/**
 * Hosts the core: start reading at {@link CoreHost#feed}. Everything here lives on the loop, unless it says otherwise.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.node.host;

import org.jspecify.annotations.NullMarked;
