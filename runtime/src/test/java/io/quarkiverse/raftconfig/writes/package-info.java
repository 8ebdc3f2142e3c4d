/** The rules and steps of a write. */
@NullMarked
package io.quarkiverse.raftconfig.writes;

import org.jspecify.annotations.NullMarked;
