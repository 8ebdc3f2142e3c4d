/** The state machine: what a transaction does, and that every replica does the same. */
@NullMarked
package io.quarkiverse.raftconfig.properties.state;

import org.jspecify.annotations.NullMarked;
