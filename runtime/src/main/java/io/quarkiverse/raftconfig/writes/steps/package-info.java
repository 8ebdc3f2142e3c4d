/**
 * Takes each write through the same steps. Start reading at the constructor of {@link Writer}, which lists them.
 */
@NullMarked
package io.quarkiverse.raftconfig.writes.steps;

import org.jspecify.annotations.NullMarked;
