/**
 * What a write is. A {@link Write} has an intent, and a {@link WriteKind} whose {@link WritePolicy} lists its rules.
 */
@NullMarked
package io.quarkiverse.raftconfig.writes.model;

import org.jspecify.annotations.NullMarked;
