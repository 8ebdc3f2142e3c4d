/** Properties, their history, their plans and their proposals. */
@NullMarked
package io.quarkiverse.raftconfig.api.properties;

import org.jspecify.annotations.NullMarked;
