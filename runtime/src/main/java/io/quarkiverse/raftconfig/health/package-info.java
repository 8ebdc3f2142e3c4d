/**
 * The health checks of a node. Their data are identifiers and numbers, never an address, or the name or value of a property.
 */
@NullMarked
package io.quarkiverse.raftconfig.health;

import org.jspecify.annotations.NullMarked;
