/**
 * The extension {@code quarkus-raft-config-embedded}. It only brings dependencies and defaults, and has no code at run time.
 */
@NullMarked
package io.quarkiverse.raftconfig.embedded.deployment;

import org.jspecify.annotations.NullMarked;
