/** The requests that change properties, and their responses. Start reading at {@code WriteView}. */
@NullMarked
package io.quarkiverse.raftconfig.api.writes;

import org.jspecify.annotations.NullMarked;
