/**
 * Takes each write through the same steps. Start reading at {@link Writer#write}.
 */
@NullMarked
package io.quarkiverse.raftconfig.writes.steps;

import org.jspecify.annotations.NullMarked;
